"""Read the digests in the simulator's timeline."""

import re
from collections.abc import Sequence
from datetime import date
from typing import Any

PREPARATION = {"papers", "agenda", "call-for-items", "declarations", "apologies-cover", "chair-cover", "stand-down"}
ENTRY = re.compile(r"(\S+): (\S+) for the \w+, due (\d{4}-\d\d-\d\d)")


def list_reminders_of_past_meetings(
    lines: Sequence[dict[str, Any]], meetings: Sequence[date], not_held_by: date = date.min
) -> list[tuple[date, str]]:
    """Return the digest entries that still raise a meeting's preparation, or its start, once it is over.

    `lines` are the timeline's messages. A meeting that is not among the `meetings` that were held is rightly chased
    under the key "begin" until `not_held_by`, when the secretary says so.
    """
    entries = [(line["at"], entry) for line in lines if line["kind"] == "digest" for entry in line["why"]["duties"]]
    assert len({at[:7] for at, _ in entries}) > len(meetings), "the digests are dated"
    parsed = [(date.fromisoformat(at[:10]), *ENTRY.match(entry).groups()) for at, entry in entries]
    cluster = [(day, name, date.fromisoformat(due)) for day, body, name, due in parsed if body == "cluster"]
    assert {name for _, name, _ in cluster} >= {"papers", "call-for-items"}, "the reminders that the terms set"
    late = [(day, name) for day, _, name, due in parsed if name == "items-asked" and day.isoformat() > due]
    late += [(day, name) for day, name, due in cluster if name == "begin" and due in meetings and day > due]
    late += [
        (day, name)
        for day, _, name, due in parsed
        if name == "begin" and due not in map(str, meetings) and day > not_held_by
    ]
    return late + [
        (day, name)
        for day, name, due in cluster
        if name in PREPARATION and any(due <= meeting < day for meeting in meetings)
    ]

"""Find who made each change that a restore lost, and whom it was about. They are told only the type of change."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from bot.services.restore.lost_events import OWN_LINES, find_own_line
from storage.facts import AppointmentState, PersonKind

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from storage.snapshot import Snapshot

_PERSON_KEYS = ("person", "of", "given_by", "owner", "outgoing")
_SEAT_KEYS = ("of_seat", "of_seats", "grantor")
_RECORDS = (
    ("absence", "absences", ("person",)),
    ("action", "actionpoints", ("owner",)),
    ("appointment", "appointments", ("person",)),
    ("change", "addresschanges", ("person",)),
    ("conflict", "conflicts", ("declared_by",)),
    ("conflict", "item_conflicts", ("declared_by",)),
    ("handover", "handovers", ("person", "outgoing")),
    ("interest", "interests", ("person",)),
    ("mandate", "mandates", ("person", "given_by")),
    ("nomination", "nominations", ("person", "nominated_by")),
    ("proposal", "proposals", ("proposed_by",)),
    ("proxy", "proxies", ("holder_person", "lodged_by")),
)
"""Each key by which an event names a record, with that record's table and the columns that say whom it is about."""


def map_lost_changes(
    team: str, body: str, events: Iterable[Mapping[str, Any]], replaced: Snapshot
) -> dict[str, list[str]]:
    """Return the types of change that each person lost, in the order of `OWN_LINES`."""
    current = replaced.rows("appointments", "place", "person", team=team, body=body, state=AppointmentState.CURRENT)
    holders = {row["place"]: row["person"] for row in current}
    lines: dict[str, set[str]] = defaultdict(set)
    for event in events:
        if line := find_own_line(event):
            for person in (event["actor"]["user"], *_list_subjects(team, event["data"], holders, replaced)):
                lines[person].add(line)
    kinds = {row["id"]: row["kind"] for row in replaced.rows("people", "id", "kind", team=team)}
    return {
        person: [line for line in OWN_LINES if line in lines[person]]
        for person in sorted(lines)
        if (person in kinds or person in holders.values())
        and kinds.get(person) not in (PersonKind.DEACTIVATED, PersonKind.BOT)
    }


def _list_subjects(team: str, data: Mapping[str, Any], holders: Mapping[str, str], replaced: Snapshot) -> list[str]:
    """Return whom an event is about. A seat may have changed hands, so it is used only if no one is named."""
    named = _read_ids(data, *_PERSON_KEYS)
    for key, table, columns in _RECORDS:
        for ident in _read_ids(data, key):
            for row in replaced.rows(table, *columns, team=team, id=ident):
                named += filter(None, row.values())
    return named or [holders[seat] for seat in _read_ids(data, *_SEAT_KEYS) if seat in holders]


def _read_ids(data: Mapping[str, Any], *keys: str) -> list[str]:
    values: list[Any] = []
    for value in map(data.get, keys):
        values += value if isinstance(value, list) else [value]
    return [value for value in values if value and isinstance(value, str)]

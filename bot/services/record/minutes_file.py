"""A secretary's own file of minutes, which takes the place of Quorate's text.

The bytes are an upload. The event that stores a meeting's minutes names it and gives its hash, so no table says which
file is current.
"""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.services.people.at_meeting import retell_at, tell_at
from bot.services.people.on_decision import SECRETARIAT
from storage.message_keys import get_subject

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction

FILE_QUESTION = "minutes-file-question"
"""The kind of message that asks whether to replace the file or keep it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesFile:
    """`items` and `decisions` were open when `by` confirmed what the file leaves out, so it may describe them."""

    upload: str
    form: str
    sha256: str
    by: str
    items: tuple[str, ...]
    decisions: tuple[str, ...]
    interests: tuple[str, ...] = ()
    """For a public copy, the interests whose details it may give."""
    is_note_changed: bool = False
    """Quorate's note has changed since the file was uploaded or kept."""


def parse_file(data: Mapping[str, Any] | None) -> MinutesFile | None:
    if data is None:
        return None
    lists: dict[str, Any] = {name: tuple(data[name]) for name in ("items", "decisions", "interests")}
    return MinutesFile(**{**data, **lists})


def find_stored_data(tx: Transaction, body: str, meeting: str) -> Mapping[str, Any] | None:
    """Return the data of the latest event that stored a meeting's minutes."""
    events = (event.bytes for event in reversed(tx.stored_minutes_events(body)) if meeting.encode() in event.bytes)
    versions = (json.loads(event)["data"] for event in events)
    return next((data for data in versions if data["meeting"] == meeting), None)


def ask_about_file(tx: Transaction, meeting: MeetingFacts, file: MinutesFile) -> None:
    """Ask the secretariat, or else the person who uploaded the file, to replace it or keep it.

    Earlier questions are marked as replaced, or else each of them would ask again.
    """
    question, people = tx.new_id(), tx.officers(meeting.body.id, SECRETARIAT) or (file.by,)
    for earlier in tx.summarise_messages(meeting.body.id, people, (FILE_QUESTION,)):
        if earlier.data.get("meeting") == meeting.meeting.id and not earlier.data.get("is_replaced"):
            retell_at(tx, FILE_QUESTION, meeting, earlier.to, get_subject(earlier.key), is_replaced=True)
    for person in people:
        tell_at(tx, FILE_QUESTION, meeting, person, question)


def report_confidential_item(tx: Transaction, meeting: MeetingFacts, item: str) -> None:
    """Ask about the meeting's file if it may describe an item that has just been made confidential."""
    data = find_stored_data(tx, meeting.body.id, meeting.meeting.id) or {}
    file = parse_file(data.get("file"))
    if file is not None and item in file.items and tx.upload(file.upload) is not None:
        ask_about_file(tx, meeting, file)

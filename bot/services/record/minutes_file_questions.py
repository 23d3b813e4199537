"""Ask a secretary whether their own file of minutes still stands after the record has changed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.people.meeting_messages import retell_at, tell_at
from bot.services.people.on_decision import SECRETARIAT
from bot.services.record.minutes_file import FILE_QUESTION, MinutesFile, find_stored_data, parse_file
from storage.message_keys import get_subject

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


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

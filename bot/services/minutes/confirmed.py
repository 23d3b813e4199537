"""Tell whoever is to send the draft minutes that the last of a meeting's results has been confirmed."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from bot.services.people.at_meeting import load_meeting
from bot.services.people.on_decision import SECRETARIAT
from bot.services.record.meeting_entries import is_waiting, list_entries
from bot.services.record.outcomes import awaits_second_person, ended
from storage.facts import MinutesState, SittingState
from storage.message_keys import make_key, name_confirmed_minutes

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction

KIND = "minutes-ready"
WAIT = timedelta(minutes=30)
"""Until this long after the close, the secretary may still be working on the first request, and needs no second."""


def tell_if_all_confirmed(tx: Transaction, ident: str) -> None:
    """Call this after a confirmation. Each secretary is told once for each time that the meeting is closed."""
    meeting = load_meeting(tx, ident, lock=False)
    if meeting is None or meeting.sitting.state is not SittingState.CLOSED:
        return
    if meeting.sitting.minutes is not MinutesState.NONE or meeting.sitting.has_approved_minutes:
        return
    decisions = filter(None, (tx.decision(row.decision) for row in tx.tabled_at(ident)))
    motions = [motion for motion in decisions if awaits_second_person(motion.outcome)]
    entries = list_entries(tx, meeting.meeting)
    if not (motions or entries) or any(is_waiting(tx, entry) for entry in entries):
        return
    if any(awaits_second_person(ended(tx, motion)) for motion in motions):
        return
    due_at, data = (meeting.sitting.closed_at or tx.now()) + WAIT, {"meeting": ident, "is_confirmed": True}
    held_until = due_at if due_at > tx.now() else None
    for person in tx.officers(meeting.body.id, SECRETARIAT):
        if person != tx.act.person:
            key = _make_key(meeting, person)
            tx.post(KIND, body=meeting.body.id, to=person, key=key, data=data, not_before=held_until)


def drop_held_news(tx: Transaction, meeting: MeetingFacts) -> None:
    """The draft has been sent, so no one needs to be prompted."""
    tx.discard_held_messages([_make_key(meeting, person) for person in tx.officers(meeting.body.id, SECRETARIAT)])


def _make_key(meeting: MeetingFacts, person: str) -> str:
    return make_key(KIND, name_confirmed_minutes(meeting.meeting.id, meeting.sitting.reopened_at), person)

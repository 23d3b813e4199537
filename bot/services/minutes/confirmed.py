"""Tell whoever is to send the draft minutes that the last of a meeting's results has been confirmed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.people.at_meeting import load_meeting, tell_at
from bot.services.people.on_decision import SECRETARIAT
from bot.services.record.meeting_entries import is_waiting, list_entries
from bot.services.record.outcomes import awaits_second_person, ended
from storage.facts import MinutesState, SittingState
from storage.message_keys import name_confirmed_minutes

if TYPE_CHECKING:
    from storage.transaction import Transaction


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
    about = name_confirmed_minutes(ident, meeting.sitting.reopened_at)
    for person in tx.officers(meeting.body.id, SECRETARIAT):
        if person != tx.act.person:
            tell_at(tx, "minutes-ready", meeting, person, about, is_confirmed=True)

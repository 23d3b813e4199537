"""Bring apologies and cover up to date when a meeting moves into or out of a member's absence."""

from __future__ import annotations

from dataclasses import replace

from bot.services.alternates.absence_messages import follow_apologies, follow_move
from bot.services.alternates.settling_cover import settle_cover, tell_of_meeting
from bot.services.common.cover import list_meeting_cover
from bot.services.meetings.apologies import sent_apologies
from bot.services.meetings.attendance import note
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_notices import send_missed_agenda
from storage.facts import MandateKind, Meeting, PresenceState
from storage.facts.absences import Absence
from storage.transaction import Transaction


def lapse_apologies(tx: Transaction, meeting: MeetingFacts) -> None:
    """Take back the apologies that only an absence sent, if the meeting's new date is outside it."""
    moved = meeting.meeting
    follow_move(tx, moved)
    absences = [absence for absence in tx.absences(moved.body) if moved.id in absence.meeting_ids]
    still_away = {absence.person for absence in absences if absence.includes(moved.held_at)}
    has_own_apologies = {choice.member for choice in tx.cover_choices([moved.id])}
    for absence in absences:
        if absence.includes(moved.held_at):
            continue
        _unlist(tx, absence, moved)
        member, seats = absence.person, meeting.seats_of(absence.person)
        if seats and member not in still_away | has_own_apologies and sent_apologies(tx, meeting, member):
            note(tx, meeting, seats[0], member, PresenceState.EXPECTED, tx.now())


def _unlist(tx: Transaction, absence: Absence, meeting: Meeting) -> None:
    remaining = ",".join(ident for ident in absence.meeting_ids if ident != meeting.id)
    tx.set_absence_meetings(absence.id, remaining)
    follow_apologies(tx, replace(absence, meetings=remaining))


def follow_deputies(tx: Transaction, meeting: MeetingFacts, before: Meeting) -> None:
    """Tell the deputies whose period no longer includes a meeting, and send its agenda to those whose period does."""
    earlier = list_meeting_cover(tx, before, MandateKind.ALTERNATE)
    settle_cover(tx, meeting.body.id)
    current = list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE)
    for cover in earlier:
        if cover.begins_at and all(other.id != cover.id for other in current):
            tell_of_meeting(tx, meeting.body, cover, meeting.meeting)
    for cover in current:
        send_missed_agenda(tx, meeting, cover.person)

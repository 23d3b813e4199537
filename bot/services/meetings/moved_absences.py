"""Bring apologies and cover up to date when a meeting moves into or out of a member's absence."""

from __future__ import annotations

from bot.services.alternates.absence_messages import follow_move, set_apologies_sent
from bot.services.alternates.settling_cover import settle_cover, tell_of_meeting
from bot.services.common.cover import list_meeting_cover
from bot.services.meetings.apologies import sent_apologies
from bot.services.meetings.attendance import note
from bot.services.people.away import find_away
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_notices import send_missed_agenda
from storage.facts import MandateKind, Meeting, PresenceState
from storage.transaction import Transaction


def move_apologies(tx: Transaction, meeting: MeetingFacts, before: Meeting) -> None:
    """Take back the apologies of an absence that a meeting has left, and send those of one that it has entered."""
    moved = meeting.meeting
    follow_move(tx, moved)
    has_own_apologies = {choice.member for choice in tx.cover_choices([moved.id])}
    for absence in tx.absences(moved.body):
        if moved.id in absence.meeting_ids and not absence.includes(moved.held_at):
            set_apologies_sent(tx, absence, moved.id, is_sent=False)
            if absence.person not in has_own_apologies and sent_apologies(tx, meeting, absence.person):
                _reply(tx, meeting, absence.person, PresenceState.EXPECTED)
    away = find_away(tx, moved.body, moved)
    for absence in tx.absences(moved.body):
        is_entered = absence.ends_at and absence.includes(moved.held_at) and not absence.includes(before.held_at)
        if is_entered and absence.person in away and not sent_apologies(tx, meeting, absence.person):
            set_apologies_sent(tx, absence, moved.id, is_sent=True)
            _reply(tx, meeting, absence.person, PresenceState.APOLOGIES)


def _reply(tx: Transaction, meeting: MeetingFacts, member: str, state: PresenceState) -> None:
    for seat in meeting.seats_of(member)[:1]:
        note(tx, meeting, seat, member, state, tx.now())


def follow_deputies(tx: Transaction, meeting: MeetingFacts, before: Meeting) -> None:
    """Tell each deputy whose period a meeting has left or entered, and send its agenda to any who lack it."""
    earlier = {cover.id: cover for cover in list_meeting_cover(tx, before, MandateKind.ALTERNATE)}
    settle_cover(tx, meeting.body.id)  # The cover is compared before and after.
    current = {cover.id: cover for cover in list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE)}
    for ident, cover in (earlier | current).items():
        if cover.begins_at and (ident in earlier) != (ident in current):
            tell_of_meeting(tx, meeting.body, cover, meeting.meeting)
    for cover in current.values():
        send_missed_agenda(tx, meeting, cover.person)

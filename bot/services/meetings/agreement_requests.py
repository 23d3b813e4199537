"""Pass requests to agree an agenda or a cancellation to those who can answer, after a change of member or deputy."""

from __future__ import annotations

from collections.abc import Collection

from bot.rules.conduct.meetings import sets_agenda, stands_down
from bot.services.agenda.agenda import agenda_waits_for
from bot.services.agenda.agreement import (
    ask_setter,
    asked_about,
    get_change_time,
    has_unagreed_changes,
    proposed,
    setters,
)
from bot.services.common.cover import MEETING_LENGTH
from bot.services.meetings.standing_down import agreed_to_stand_down, ask_to_stand_down
from bot.services.people.at_meeting import load_meeting
from bot.services.people.chairs_deputy import find_excused_setters, list_agreeing_seats
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_messages import tell_at
from storage.facts import Agreement, Appointment, Consent, PlaceKind, SittingState
from storage.message_keys import make_key, name_agenda
from storage.transaction import Transaction


def forward_agreement_requests(tx: Transaction, changed: Appointment, *, has_successor: bool = False) -> None:
    """Update the requests already sent, and ask whoever is now awaited. A successor is asked on taking the seat."""
    if changed.kind is PlaceKind.SEAT and not has_successor:
        holders = {post.person for post in tx.appointments(changed.body) if post.place == changed.place}
        ask_those_awaited(tx, changed.body, holders)


def ask_those_awaited(tx: Transaction, body: str, earlier: Collection[str]) -> None:
    """Send the requests about coming meetings to anyone who lacks them. `earlier` may have been asked instead."""
    for sitting in tx.sittings_at_hand(body):
        is_open = sitting.state in (SittingState.CALLED, SittingState.SITTING)
        if not is_open or (meeting := load_meeting(tx, sitting.meeting, lock=False)) is None:
            continue
        if meeting.meeting.held_at + MEETING_LENGTH <= tx.now():
            continue
        asked = _list_asked_about_agenda(tx, meeting, earlier)
        if has_unagreed_changes(tx, meeting) or (asked and sitting.agenda_agreed_at is None):
            _ask_about_agenda(tx, meeting, asked)
        if sitting.state is SittingState.CALLED and (agreed := agreed_to_stand_down(tx, meeting)):
            ask_to_stand_down(tx, meeting, (seat for seat in stands_down(meeting.terms) if seat not in agreed))


def _list_asked_about_agenda(tx: Transaction, meeting: MeetingFacts, people: Collection[str]) -> set[str]:
    """Return who has a request to agree the agenda, among those who set it and these people."""
    asked = set()
    for about in asked_about(tx, meeting):
        for person in sorted({*people, *setters(tx, meeting)}):
            if tx.posted_at(make_key("agenda-asked", about, person)) is not None:
                asked.add(person)
    return asked


def _ask_about_agenda(tx: Transaction, meeting: MeetingFacts, already_asked: set[str]) -> None:
    """If a vacancy or absence leaves no one awaited, those who agreed are asked to confirm, which sends the agenda.

    That request is keyed by the last agreement, because an edit of the one that they answered would notify no one.
    """
    missing, late = agenda_waits_for(tx, meeting), [item for item in proposed(tx, meeting) if item.late]
    must_confirm = not missing and bool(sets_agenda(meeting.terms))
    changed_at = max(map(get_change_time, tx.items(meeting.meeting.id)))
    agreed_at = [row.at for row in tx.all(Agreement, meeting=meeting.meeting.id) if row.about is Consent.AGENDA]
    asked_at = max([changed_at, *agreed_at]) if must_confirm else changed_at
    excused = set(map(meeting.in_post.get, find_excused_setters(tx, meeting)))
    for person in setters(tx, meeting):
        if person in excused or (missing and set(missing).isdisjoint(list_agreeing_seats(tx, meeting, person))):
            continue
        if late and not must_confirm:
            ask_setter(tx, meeting, late[-1].id, person)
        elif must_confirm or person not in already_asked:
            tell_at(tx, "agenda-asked", meeting, person, name_agenda(meeting.meeting.id, asked_at))

"""The order in which people take the chair of a meeting."""

from __future__ import annotations

from collections.abc import Iterable

from bot.rules.schema.basics import Office
from bot.rules.terms.offices import map_offices
from bot.services.common.cover import list_current_cover
from bot.services.people.attendance import load_attendance_list
from bot.services.people.away import find_away
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.occasion import list_named_deputies
from bot.services.people.presiding import rank_officers
from storage.transaction import Transaction


def rank_chairs(meeting: MeetingFacts, people: Iterable[tuple[str, str]]) -> list[tuple[str, str]]:
    """Return each (seat, person) among these who takes the chair without being chosen by the meeting, in order."""
    places, presiding = list(people), meeting.sitting.presiding
    members = {seat: person for seat, person in places if person == meeting.holders.get(seat)}
    nominated = presiding if presiding in meeting.put_there else ""
    return rank_officers(meeting.terms, members, places, nominated, meeting.officers)


def find_alternate_chairs(meeting: MeetingFacts) -> set[str]:
    """Return the seats of the members who take turns to chair."""
    offices = meeting.terms.offices.get(Office.ALTERNATE_CHAIR, ())
    return {seat for office, seat in meeting.officers.items() if office in offices}


def has_equal_chairs(meeting: MeetingFacts, people: Iterable[tuple[str, str]]) -> bool:
    """Return whether the first two in line for the chair are both alternate Chairs, or both their deputies."""
    first = rank_chairs(meeting, people)[:2]
    capacities = {person == meeting.holders.get(seat) for seat, person in first}
    return len(find_alternate_chairs(meeting).intersection(seat for seat, _ in first)) > 1 and len(capacities) == 1


def find_late_officer(tx: Transaction, meeting: MeetingFacts) -> str:
    """Return the seat of an officer who ranks above the person in the chair, and was added since they took it."""
    chairings, presiding = tx.chairings(meeting.meeting.id), meeting.sitting.presiding
    officers = [meeting.officers.get(office) for office in map_offices(meeting.terms).values()]
    for seat, person in rank_chairs(meeting, meeting.there.items()) if chairings else ():
        if seat == presiding:
            break
        arrival = tx.presence_of(meeting.meeting.id, seat, person)
        is_officer = seat in officers and meeting.holders.get(seat) == person
        if not is_officer or arrival is None:
            continue
        was_overlooked = arrival.correction is not None and all(entry.seat != seat for entry in chairings)
        if arrival.at > chairings[-1].at or was_overlooked:
            return seat
    return ""


def find_absentees(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the people who have sent apologies for a meeting, or are away for it."""
    apologies = set(load_attendance_list(tx, meeting.meeting.id, meeting.holders).apologies.values())
    return apologies | find_away(tx, meeting.body.id, meeting.meeting)


def list_expected_chairs(tx: Transaction, meeting: MeetingFacts) -> list[tuple[str, str]]:
    """Return each (seat, person) who is expected at a meeting and could chair it, while their role or cover lasts."""
    absent = find_absentees(tx, meeting)
    members = [(seat, person) for seat, person in meeting.holders.items() if person and meeting.rights_of(person)]
    current = {(cover.seat, cover.person) for cover in list_current_cover(tx, meeting.body.id)}
    deputies = (deputy for deputy in list_named_deputies(tx, meeting) if deputy in current)
    return rank_chairs(meeting, (place for place in (*members, *deputies) if place[1] not in absent))

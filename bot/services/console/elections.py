"""Find the elections that "Run meeting" must mention, because they decide who takes the chair. Read-only."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.rules.terms.offices import find_office_seat, map_offices
from bot.services.agenda.appointment_motions import find_elected_office
from bot.services.people.elected_officers import list_elected
from bot.services.people.officer_seats import map_opening_officers

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.read_models.items import PutBrief
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Incoming:
    """Someone who is to be Chair or Vice-Chair, but is not yet listed as such."""

    office: str
    person: str
    acts: bool
    """They act in the office at this meeting, because an earlier one elected them and they are a member."""
    is_agreed: bool


def list_incoming(tx: Transaction, meeting: MeetingFacts) -> tuple[Incoming, ...]:
    """List the changes of office that are outstanding when a meeting is about to start."""
    terms, elected = meeting.terms, list_elected(tx, meeting.terms, meeting.meeting)
    opening = map_opening_officers(terms, meeting.holders, elected)
    changes = {
        find_office_seat(terms, request.place): (request.person, False)
        for request in tx.handovers(meeting.body.id)
        if not (request.leaves or request.decision)
    }
    changes |= {election.office: (election.person, election.is_agreed) for election in elected}
    incoming = []
    for office, seat in map_offices(terms).items():
        person, is_agreed = changes.get(seat, ("", False))
        if person and person != meeting.holders.get(seat):
            acts = opening.get(seat) == person
            incoming.append(Incoming(office=office, person=person, acts=acts, is_agreed=is_agreed))
    return tuple(incoming)


def may_carry(outcome: Outcome | None) -> bool:
    return outcome is not None and (outcome.result is Result.CARRIED or Waiting.CONFIRMATION in outcome.waiting_for)


def list_unrecorded_elections(brief: MeetingBrief) -> list[tuple[str, AgendaItem, PutBrief]]:
    """Return (office, item, motion) for each motion that seems to have elected an officer, and has no appointment."""
    recorded = {election.office for election in brief.elected if not election.is_earlier}
    motions = ((entry.item, put) for entry in brief.items if not entry.is_withheld for put in entry.put)
    found = ((find_elected_office(brief.terms, put.decision.text, item.title), item, put) for item, put in motions)
    return [
        (office, item, put)
        for office, item, put in found
        if office and office not in recorded and may_carry(put.outcome)
    ]


def find_unrecorded_election(brief: MeetingBrief, tie: Decision, voter: str) -> Decision | None:
    """Return a motion with no appointment that seems to have elected whoever should have this tie's casting vote."""
    is_chair = voter == brief.holders.get(next(iter(brief.officers), ""))
    place = next((entry.item.place for entry in brief.items for put in entry.put if put.decision.id == tie.id), 0)
    for office, item, put in list_unrecorded_elections(brief):
        is_earlier = put.decision.opened_at < tie.opened_at
        if brief.is_recorded_afterwards and item.place != place:
            is_earlier = item.place < place
        matters = office == brief.terms.chair or not is_chair
        if matters and is_earlier:
            return put.decision
    return None

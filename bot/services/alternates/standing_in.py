"""Let the Chair name another member to chair one meeting. That member keeps their own seat."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.messages import retire_request
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.people.at_meeting import after_votes, load_meeting, unfit_at
from bot.services.people.chair_order import find_absentees
from bot.services.people.meeting_messages import retell_at
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.sitting_changes import change
from storage.facts import Act, SittingState
from storage.facts.around_meetings import Chairing
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class NameStandIn:
    """`person` must be a member of the body."""

    act: Act
    meeting: str
    person: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class StandInNamed:
    meeting: str
    seat: str
    person: str


def name_stand_in(tx: Transaction, command: NameStandIn) -> StandInNamed | Refusal:
    """Name a member to chair one meeting, replacing anyone who was named before."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    seat = next(iter(meeting.seats_of(command.person)), "")
    finding = unfit_at(tx, "standing-in", meeting, command.act.person) or _check_stand_in(
        tx, meeting, seat, command.person
    )
    if finding is not None:
        return refuse_at(tx, "standing-in", finding, meeting)

    before = meeting.stand_in
    tx.add(
        Chairing(
            team=meeting.meeting.team,
            id=tx.new_id(),
            meeting=meeting.meeting.id,
            seat=seat,
            said_by=command.act.person,
            at=after_votes(tx, meeting.meeting.id, tx.now()),
        )
    )
    if meeting.sitting.state is SittingState.CALLED or seat in meeting.there:
        meeting = change(tx, meeting, presiding=seat)
    tx.log(meeting.body.id, "slack:meeting:stand-in-named", {"meeting": meeting.meeting.id, "of_seat": seat})

    if seat != before:
        retire_request(tx, "stand-in-named", meeting.meeting.id, command.person)
    for affected in dict.fromkeys((before, seat)):
        if (person := meeting.holders.get(affected)) is not None:
            retell_at(tx, "stand-in-named", meeting, person, seat=affected)
    return StandInNamed(meeting=meeting.meeting.id, seat=seat, person=command.person)


def _check_stand_in(tx: Transaction, meeting: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Return why this person cannot take the chair at this meeting, or None."""
    if meeting.terms.stand_in is None:
        return not_met(meeting.terms, "no-stand-in", "membership")
    if not seat or seat == meeting.terms.chair:
        return not_met(meeting.terms, "stand-in-is-a-member", "stand-in", person=person)
    away = person in find_absentees(tx, meeting)
    return not_met(meeting.terms, "stand-in-is-away", "stand-in", person=person) if away else None

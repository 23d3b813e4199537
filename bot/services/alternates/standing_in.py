"""The chair names another member to take the chair at one meeting: they stand in for the chair, and keep their seat."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.people.at_meeting import (
    after_votes,
    change,
    load_meeting,
    members,
    refresh_panel,
    refuse_at,
    retell_at,
    unfit_at,
)
from storage.facts import Act, PresenceState, SittingState
from storage.facts.around_meetings import Chairing
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class NameStandIn:
    """`person`: a member of the body."""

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
    """Put a member in the chair for one meeting; whoever was named before is needed no more."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    seat = next(iter(house.seats_of(command.person)), "")
    finding = unfit_at(tx, "standing-in", house, command.act.person) or _cannot(tx, house, seat, command.person)
    if finding is not None:
        return refuse_at(tx, "standing-in", finding, house)

    before = house.stand_in
    tx.add_chairing(
        Chairing(
            team=house.meeting.team,
            id=tx.new_id(),
            meeting=house.meeting.id,
            seat=seat,
            said_by=command.act.person,
            at=after_votes(tx, house.meeting.id, tx.now()),
        )
    )
    if house.sitting.state is SittingState.CALLED or seat in house.there:
        house = change(tx, house, presiding=seat)
    tx.log(house.body.id, "slack:meeting:stand-in-named", {"meeting": house.meeting.id, "of_seat": seat})

    for one in dict.fromkeys((before, seat)):
        if (person := house.holders.get(one)) is not None:
            retell_at(tx, "stand-in-named", house, person, seat=one)
    for person in members(house):
        for kind in ("absent-asked", "chair-absent"):
            tx.redraw(key=f"{kind}:{house.meeting.id}:{person}")
    if house.sitting.state is SittingState.SITTING:
        refresh_panel(tx, house)
    return StandInNamed(meeting=house.meeting.id, seat=seat, person=command.person)


def _cannot(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Why this person cannot take the chair at this meeting, or None."""
    if house.terms.stand_in is None:
        return not_met(house.terms, "no-stand-in", "membership")
    if not seat or seat == house.terms.chair:
        return not_met(house.terms, "stand-in-is-a-member", "stand-in", person=person)
    away = any(one.seat == seat and one.state is PresenceState.APOLOGIES for one in tx.presences(house.meeting.id))
    return not_met(house.terms, "stand-in-is-away", "stand-in", person=person) if away else None

"""Find the partner organisations with no voting member at a meeting, and their written positions."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.people.at_meeting import named_for
from bot.services.people.stays import find_attenders
from storage.facts import SittingState
from storage.facts.around_meetings import ViewShared

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AbsentPartner:
    """An absent partner. `positions` are its members' written views on one item, or all if `item` is empty."""

    organisation: str
    positions: tuple[ViewShared, ...]

    def on(self, item: str) -> tuple[ViewShared, ...]:
        """Return the partner's written positions that apply to an agenda item."""
        return tuple(view for view in self.positions if view.item in ("", item))


def absent_partners(tx: Transaction, house: MeetingFacts) -> tuple[AbsentPartner, ...]:
    """List the partners with no voting member present, if the terms say that no one else can commit them.

    The list is empty before the meeting starts. For a closed meeting, it has those that never attended.
    """
    if house.terms.absence is None or house.sitting.state not in (SittingState.SITTING, SittingState.CLOSED):
        return ()
    there = set(house.there)
    if house.sitting.state is SittingState.CLOSED:
        there |= {seat for seat, _ in find_attenders(tx, house.meeting.id)}
    views = tx.all(ViewShared, meeting=house.meeting.id)
    partners = []
    for organisation in house.terms.organisations:
        seats = {seat.id for seat in house.terms.seats if seat.votes and organisation in seat.organisations}
        if seats and seats.isdisjoint(there):
            positions = tuple(view for view in views if view.seat in seats)
            partners.append(AbsentPartner(organisation=organisation, positions=positions))
    return tuple(partners)


def partner_of(tx: Transaction, house: MeetingFacts, person: str) -> AbsentPartner | None:
    """Return the absent partner that a person represents. None if any partner that they represent is present."""
    seats = {*house.seats_of(person), *named_for(tx, house, person)}
    theirs = {name for seat in seats for name in house.terms.seat(seat).organisations}
    absent = {partner.organisation: partner for partner in absent_partners(tx, house)}
    if not theirs or not theirs <= absent.keys():
        return None
    return absent[min(theirs)]

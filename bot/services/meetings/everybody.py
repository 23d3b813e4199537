"""One tap for all at a meeting: that everybody has come, and that nobody has anything to declare."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.declarations import declarations_item, silent_seats
from bot.services.agenda.items import note_outcome
from bot.services.common.refusals import refuse_unknown
from bot.services.meetings.attendance import Noted, note, noted
from bot.services.meetings.running import ItemSettled, SettleItem, not_yet, settle_item
from bot.services.people.at_meeting import lasts, load_meeting, refresh_panel, refuse_at, unfit_at
from storage.facts import Act, ItemState, MandateKind, OfferState, PresenceState
from storage.facts.around_meetings import NothingDeclared
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.common.fields import FieldErrors
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteEverybody:
    """Whoever is not there after all is taken out of the list."""

    act: Act
    meeting: str


@dataclass(frozen=True, slots=True, kw_only=True)
class NobodyDeclares:
    """Everybody who is there was asked, and nobody has anything to declare but who has said so."""

    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class NobodyDeclared:
    """`seats`: how many were silent until now."""

    meeting: str
    seats: int


def note_everybody(tx: Transaction, command: NoteEverybody) -> Noted | Refusal:
    """Note everybody who belongs to the body as being there, but for those of whom more is known."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "attendance", house, command.act.person)
    if finding is not None:
        return refuse_at(tx, "attendance", finding, house)

    now = tx.now()
    for seat, person, state in [*_not_noted(tx, house)]:
        note(tx, house, seat, person, state, now)
    return noted(tx, house)


def _not_noted(tx: Transaction, house: MeetingFacts) -> Iterator[tuple[str, str, PresenceState]]:
    """Seats and places of which nobody has said yet how it is, and whoever notes it, who is there as well.

    Whoever sent apologies, has left, or named a deputy for this meeting or these days is known not to be there.
    """
    known = {name for one in tx.presences(house.meeting.id) if _is_known(one.state) for name in (one.seat, one.person)}
    given = tx.mandates(house.body.id, MandateKind.ALTERNATE)
    named = [one for one in given if one.state is OfferState.ACCEPTED and (one.meeting or one.ends_at)]
    sent = {one.seat for one in named if lasts(one, house.meeting.held_at, house.meeting.id)}
    for seat in house.terms.seats:
        person = house.holders.get(seat.id)
        if person is not None and seat.id not in {*known, *sent}:
            yield seat.id, person, PresenceState.PRESENT
    places = {place: who for place, who in tx.attendees(house.body.id).items() if known.isdisjoint((place, who))}
    for place, who in places.items():
        yield place, who, PresenceState.ATTENDING
    if tx.act.person not in {*known, *house.holders.values(), *places.values()}:
        yield "", tx.act.person, PresenceState.ATTENDING


def _is_known(state: PresenceState) -> bool:
    """Whether it says more than that somebody means to come."""
    return state is not PresenceState.EXPECTED


def nobody_declares(tx: Transaction, command: NobodyDeclares) -> NobodyDeclared | Refusal | FieldErrors:
    """Record for each member who is there, and was silent, that there is nothing to declare; that item is done then.

    Whoever finds later that there is something declares it on its item.
    """
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding: Finding | None = unfit_at(tx, "item", house, command.act.person) or not_yet(tx, house)
    if finding is not None:
        return refuse_at(tx, "item", finding, house)

    silent = [seat for seat in silent_seats(tx, house) if seat in house.there]
    for seat in silent:
        fact = NothingDeclared(
            team=tx.team, id=tx.new_id(), meeting=house.meeting.id, seat=seat, person=house.there[seat], at=tx.now()
        )
        tx.add_nothing_declared(fact)
    tx.log(house.body.id, "slack:meeting:nobody-declares", {"meeting": house.meeting.id, "of_seats": silent})
    item = declarations_item(tx, house)
    if item is not None and item.id == house.sitting.item:
        settled = settle_item(tx, SettleItem(act=command.act, item=item.id, outcome=ItemState.DONE, note=item.note))
        if not isinstance(settled, ItemSettled):
            return settled
    elif item is not None and item.state is ItemState.ACCEPTED:
        note_outcome(tx, house, item, ItemState.DONE, item.note)
    refresh_panel(tx, house)
    return NobodyDeclared(meeting=house.meeting.id, seats=len(silent))

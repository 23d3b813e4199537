"""What somebody is to a decision: holder of a seat, its alternate, chair, signatory, in attendance, or a stranger."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import may_act
from bot.rules.conduct.actors import ATTENDEE
from bot.rules.conduct.votes import may_cast
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Capacity, Channel
from bot.services.common.permissions import not_met
from bot.services.common.roles import Role
from bot.services.people.room import room_of
from bot.services.people.seats import judged_as_of, seated_under, signing_under, sitting_still
from bot.services.people.unconfirmed_alternates import only_attends, unsent
from storage.facts import DecisionState, OfferState

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision, Elector
    from storage.transaction import Transaction

SECRETARIAT = "secretariat"
ROLE_SECRETARIAT = "role:secretariat"
ROLE_SIGNATORY = "role:signatory"
ROLE_NOBODY = "role:none"


@dataclass(frozen=True, slots=True, kw_only=True)
class Right:
    """For which seat somebody votes, and whether as its holder or as its alternate."""

    seat: str
    capacity: Capacity


def right_to_vote(tx: Transaction, decision: Decision, terms: Terms, person: str, seat: str | None) -> Right | Finding:
    """The seat that a person votes for, by the electorate frozen at the opening or an accepted nomination.

    `seat`: which one is meant, for somebody who holds several. A Finding says why there is none.
    """
    held = seats_of(tx, decision, person)
    seats = held or acting_for(tx, decision, person)
    capacity = Capacity.SELF if held else Capacity.ALTERNATE
    if not seats:
        return _without(tx, decision, terms, person)
    voting = tuple(name for name in seats if terms.seat(name).votes)
    meant = seat if seat is not None else (*voting, *seats)[0]
    if meant not in seats:
        if held and meant in tx.elector_seats(decision.id, person):
            return not_met(terms, "several-seats", "membership", seats=(*held, meant))
        return not_met(terms, "not-your-seat", "membership", seat=meant)
    return Right(seat=meant, capacity=capacity)


def seat_held(tx: Transaction, decision: Decision, terms: Terms, person: str) -> str | Finding:
    """The seat that somebody holds in person, not as an alternate; a voting one first. A Finding says why none."""
    held = seats_of(tx, decision, person)
    voting = tuple(name for name in held if terms.seat(name).votes)
    return next(iter((*voting, *held)), None) or _without(tx, decision, terms, person)


def seats_of(tx: Transaction, decision: Decision, person: str) -> tuple[str, ...]:
    """The seats of the frozen electorate in which somebody sits now: whoever held one at the opening, or a successor.

    A seat that was vacant at the opening stays so for this decision (readings, 19 and 20); newer terms take none away.
    """
    frozen = tx.elector_seats(decision.id, person)
    if decision.state is not DecisionState.OPEN or _gone_home(tx, decision):
        return frozen
    now = {seat for body, seat in tx.seats_of(person) if body == decision.body}
    if now == set(frozen) and len(frozen) == 1:
        return frozen
    electorate = tx.electorate(decision.id)
    doubled = doubled_seats(tx.terms_on(decision), electorate)
    known = {elector.seat for elector in electorate if elector.person is not None} - doubled
    sitting = sitting_still(tx, decision.body, known)
    held = (seat for seat in known if sitting[seat] == person)
    return tuple(sorted(held, key=lambda seat: (seat not in frozen, seat)))


def doubled_seats(terms: Terms, electorate: Iterable[Elector]) -> frozenset[str]:
    """Seats whose holder sits in another as well, and counts there: one person counts once (readings, 27).

    The seat that counts is one that votes, then one with an office, then the first in the terms.
    """
    order = [seat.id for seat in sorted(terms.seats, key=lambda seat: (not seat.votes, seat.office is None))]
    sitting = {elector.seat: elector.person for elector in electorate if elector.person is not None}
    counted: set[str] = set()
    doubled = set()
    for seat in (*(name for name in order if name in sitting),):
        if sitting[seat] in counted:
            doubled.add(seat)
        counted.add(str(sitting[seat]))
    return frozenset(doubled)


def decides_alone(terms: Terms, decision: Decision, electorate: Iterable[Elector]) -> str | None:
    """The seat in which an urgent decision was taken: of several, the one to whose office the terms give the power."""
    if decision.channel is not Channel.URGENT:
        return None
    may = {actor.value for actor in terms.channels[decision.channel].opened_by}
    power = {seat for office, seats in terms.offices.items() if office.value in may for seat in seats}
    held = [elector.seat for elector in electorate if elector.person == decision.opened_by]
    return min(held, key=lambda seat: seat not in power, default=None)


def sitting_in(tx: Transaction, decision: Decision, electorate: tuple[Elector, ...]) -> dict[str, str | None]:
    """By seat of the electorate: who sits there now; once it has closed, who sat there when it was opened.

    Nobody in a seat that was vacant at the opening, nor in one whose holder counts in another.
    """
    doubled = doubled_seats(tx.terms_on(decision), electorate)
    frozen = {e.seat: None if e.seat in doubled else e.person for e in electorate}
    if decision.state is not DecisionState.OPEN or _gone_home(tx, decision):
        return frozen
    now = sitting_still(tx, decision.body, frozen)
    return {seat: now[seat] if person is not None else None for seat, person in frozen.items()}


def _gone_home(tx: Transaction, decision: Decision) -> bool:
    """Whether it was put to a meeting that is over by now: no successor was there."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    meeting = tx.meeting(tabled.meeting) if tabled is not None else None
    return meeting is not None and judged_as_of(meeting, now := tx.now()) < now


def _without(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding:
    """Why somebody has no seat here: it is another's now, or there never was one."""
    left = tx.elector_seats(decision.id, person)
    if left:
        return not_met(terms, "seat-left", "membership", seat=left[0])
    return stranger(tx, decision, terms, person)


def stranger(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding:
    """Why somebody without a seat has no vote here, with the clause on who does."""
    by = ATTENDEE if _invited(tx, decision, person) else actor_without_seat(tx, decision.body, person)
    finding = may_cast(terms, by=by, channel=decision.channel)
    return not_met(terms, "not-a-voting-member", "membership") if finding.met else finding


def _invited(tx: Transaction, decision: Decision, person: str) -> bool:
    """Whether somebody was invited to the meeting to which the decision was put."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    return tabled is not None and any(one.person == person for one in tx.invitations(tabled.meeting))


def actor_without_seat(tx: Transaction, body: str, person: str) -> str:
    """By which name the rules know somebody who holds no seat: a place in attendance, the secretariat, or nobody."""
    place = next((name for name, holder in tx.attendees(body).items() if holder == person), None)
    if place is not None:
        return place
    return ROLE_SECRETARIAT if person in tx.officers(body, SECRETARIAT) else ROLE_NOBODY


def acting_for(tx: Transaction, decision: Decision, person: str) -> tuple[str, ...]:
    """The seats in which somebody acts as an accepted alternate on this decision."""
    return tuple(
        n.seat for n in tx.nominations(decision=decision.id) if n.person == person and n.state is OfferState.ACCEPTED
    )


def without_authority(tx: Transaction, decision: Decision, terms: Terms, right: Right, person: str) -> Finding | None:
    """Why an alternate attends and does not vote, where the terms ask for authority and the member gave none."""
    if right.capacity is Capacity.SELF:
        return None
    accepted = (n for n in tx.nominations(decision=decision.id) if n.state is OfferState.ACCEPTED)
    authority = next((n.authority for n in accepted if (n.seat, n.person) == (right.seat, person)), None)
    room = room_of(tx, decision)
    if room is not None and only_attends(tx, room.meeting, right.seat, person):
        authority = False
    finding = may_act(terms, seat=right.seat, authority=authority)
    return None if finding.met else finding


def not_confirmed(tx: Transaction, decision: Decision, terms: Terms, right: Right, person: str) -> Finding | None:
    """Why an alternate at a meeting votes, and says nothing else that binds: their member has not confirmed them."""
    room = room_of(tx, decision) if right.capacity is Capacity.ALTERNATE else None
    if room is None or (right.seat, person) not in unsent(tx, room.meeting):
        return None
    return not_met(terms, "not-confirmed", "alternates", seat=right.seat)


def offices(tx: Transaction, decision: Decision, terms: Terms, person: str) -> frozenset[Role]:
    """The offices that somebody holds now in the body, and whether they opened the decision."""
    holders = seated_under(tx, decision.body, terms)
    is_so = {
        Role.CHAIR: terms.chair is not None and holders.get(terms.chair) == person,
        Role.VICE_CHAIR: terms.vice_chair is not None and holders.get(terms.vice_chair) == person,
        Role.SECRETARIAT: person in tx.officers(decision.body, SECRETARIAT),
        Role.SIGNATORY: person in signing_under(tx, decision.body, terms),
        Role.OPENER: decision.opened_by == person,
    }
    return frozenset(role for role, holds in is_so.items() if holds)

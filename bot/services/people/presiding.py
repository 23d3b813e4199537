"""Who presides: over a decision, at its meeting, over a conflict that somebody declared."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel, Ruling
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.recusals import Recusals, recusals, recusals_on
from bot.services.people.room import room_of
from bot.services.people.seats import seated_under
from bot.services.people.unconfirmed_alternates import unsent
from storage.facts import DecisionState, OfferState

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.people.room import Room
    from storage.facts import Conflict, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Presiding:
    """Who presides over a conflict: the person, and as what. `person` None: nobody is left who may."""

    person: str | None
    as_what: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Presider:
    """The seat in which somebody presides, and who sits there now."""

    seat: str
    person: str


def presider(tx: Transaction, decision: Decision, terms: Terms) -> Presider | None:
    """Whoever presides at its meeting; else, of the seats that may, the first in post that no ruling bars.

    Once it has closed, first of all whom no ruling could bar any more: a casting vote is given once.
    """
    conflicts = tx.conflicts(decision.id)
    unruled = [one for one in conflicts if one.ruling is None] if decision.state is DecisionState.CLOSED else []
    supposed = (*conflicts, *(replace(one, ruling=Ruling.WITHDRAW) for one in unruled))
    free = _free(tx, decision, terms, recusals(supposed)) if unruled else None
    return free or _free(tx, decision, terms, recusals(conflicts))


def _free(tx: Transaction, decision: Decision, terms: Terms, ruled: Recusals) -> Presider | None:
    holders = seated_under(tx, decision.body, terms)
    there = presides_there(tx, decision)
    barred = ruled.barred({**holders, **dict([there] if there else [])})
    if there is not None and there[0] not in barred:
        return Presider(seat=there[0], person=there[1])
    for seat in terms.may_preside:
        person = holders.get(seat)
        if person is not None and seat not in barred:
            return Presider(seat=seat, person=person)
    return None


def in_the_chair(tx: Transaction, meeting: str) -> tuple[str, str] | None:
    """The seat and the person of whoever presides over a meeting, or did when it closed."""
    sitting = tx.sitting(meeting)
    there = tx.present_seats(meeting, until=sitting.closed_at) if sitting is not None else {}
    return None if sitting is None or sitting.presiding not in there else (sitting.presiding, there[sitting.presiding])


def presides_there(tx: Transaction, decision: Decision) -> tuple[str, str] | None:
    """The seat and the person of whoever presides at the meeting to which a decision was put; None elsewhere.

    Once it has closed, of whoever presided then: nobody is put in the chair afterwards to break a tie.
    """
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    sitting = tx.sitting(tabled.meeting) if tabled is not None else None
    if tabled is None or sitting is None:
        return None
    closed = decision.closed_at
    seat = (sitting.presiding if closed is None else tx.presided(tabled.meeting, closed)) or tabled.presiding
    if (hand_over := tx.item_chairs(tabled.meeting, closed).get(tabled.item)) is not None:
        seat = hand_over.seat
    person = tx.present_seats(tabled.meeting, until=closed or sitting.closed_at).get(seat)
    return None if person is None else (seat, person)


def presiding_over(tx: Transaction, decision: Decision, terms: Terms, conflict: Conflict) -> Presiding:
    """Who rules on a declared conflict: the chair, or where it is the chair's own, the next who is free of it.

    Whoever was asked keeps the right to, while they may and are there. In this order: whoever presides at its meeting,
    chair, vice-chair (or alternate chair), the chair's alternate on this decision, the secretariat; members who are
    there before those who are not. Nobody who declared this conflict, holds its seat or acts in it, or is recused
    themselves, and nobody who acts for a member who has not said that they sent them: what is ruled takes votes away.
    """
    holders, ruled = seated_under(tx, decision.body, terms), recusals_on(tx, decision.id)
    room = room_of(tx, decision)
    doubted = unsent(tx, room.meeting) if room is not None else frozenset()
    accepted = [n for n in tx.nominations(decision=decision.id) if n.state is OfferState.ACCEPTED]
    barred = ruled.seats | {conflict.seat}
    never = ruled.people | {conflict.declared_by} | {holders.get(seat) for seat in barred}
    never |= {n.person for n in accepted if n.seat == conflict.seat}
    candidates: list[tuple[str | None, str]] = [
        (holders.get(seat), _office_of(terms, seat)) for seat in terms.may_preside if seat not in barred
    ]
    there = presides_there(tx, decision)
    if there is not None and there[0] not in barred and there not in doubted:
        candidates.insert(0, (there[1], _office_of(terms, there[0])))
    sent = (n for n in accepted if (n.seat, n.person) not in doubted)
    candidates += [(n.person, "alternate") for n in sent if n.seat == terms.chair and n.seat not in barred]
    if room is not None:
        candidates.sort(key=lambda one: one[0] not in room.there.values())
    candidates += [(person, "secretariat") for person in tx.officers(decision.body, SECRETARIAT)]
    able = [Presiding(person=who, as_what=role) for who, role in candidates if who is not None and who not in never]
    kept = next((one for one in able if one.person == conflict.asked), None)
    if kept is None or _has_left(room, kept):
        return next(iter(able), Presiding(person=None))
    return kept


def _has_left(room: Room | None, asked: Presiding) -> bool:
    """Whether a member who was asked to rule at a meeting is there no more."""
    return room is not None and asked.as_what != SECRETARIAT and asked.person not in room.there.values()


def _office_of(terms: Terms, seat: str) -> str:
    office = terms.seat(seat).office
    return office.value if office is not None else ""

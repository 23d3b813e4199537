"""Whether those who are at a meeting are enough: for a quorum, and to carry a matter by a vote."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.missed import exclude_lapsed
from bot.rules.decision.quorum import Quorum, resolve_rules
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Alternate, Ballot, Capacity, Channel, Choice, Proxy, Record
from bot.rules.terms.by_class import as_for
from bot.services.agenda.next_attempts import attempt_now
from bot.services.people.at_meeting import lasts
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.on_decision import doubled_seats
from bot.services.people.unconfirmed_alternates import unsent
from bot.services.record.rules_input import build_record, load_facts
from storage.facts import Elector, MandateKind, OfferState

if TYPE_CHECKING:
    from bot.rules.facts.findings import Fact
    from bot.rules.terms.parts import Terms
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def quorum_at(terms: Terms, house: MeetingFacts, *, decision_class: str = "", record: Record | None = None) -> Quorum:
    """Whether those who are there now are a quorum to decide; `record`: on one decision, with its recusals."""
    kind = terms.decision_class(decision_class or next(iter(terms.classes)))
    if record is None:
        record = record_here(house, kind.id)
    terms = as_for(terms, kind.id)
    sets = build_sets(terms, build_roll(terms, record))
    return resolve_rules(terms, kind, record, sets).quorum


def record_here(
    house: MeetingFacts, decision_class: str, recused: frozenset[str] = frozenset(), attempt: int = 1
) -> Record:
    """The room as the rules are told of it, before anything is decided; `recused`: seats, on the item in hand."""
    acting = [seat for seat, who in house.there.items() if seat in house.holders and house.holders[seat] != who]
    seated = [Elector(seat=seat, person=person) for seat, person in house.holders.items()]
    doubled = doubled_seats(house.terms, seated).difference(acting)
    here = Record(
        decision_class=decision_class,
        channel=Channel.MEETING,
        attempt=attempt,
        had_quorum=decision_class in house.begun,
        vacant=frozenset(seat for seat, person in house.holders.items() if person is None) | doubled,
        doubled=doubled,
        present=frozenset(seat for seat in house.there if seat in house.holders and seat not in acting),
        alternates=tuple(Alternate(seat=seat) for seat in acting),
        recused=recused,
        presiding=house.stand_in or None,
        stands_in=bool(house.stand_in),
    )
    return exclude_lapsed(here, house.lapses)


def inquorate(tx: Transaction, house: MeetingFacts, item: AgendaItem, decision_class: str) -> Finding | None:
    """Why those who are there and not recused on the item are no quorum, or None; and whether the recusals are why."""
    enough = quorum_on_item(tx, house, item, decision_class)
    lacking = _lacking(enough)
    if lacking is None:
        return None
    recused = recused_on(tx, house, item.id).intersection(house.there)
    if not recused or quorum_at(house.terms, house, decision_class=decision_class).met is False:
        return lacking
    facts: dict[str, Fact] = {"present": enough.present, "needed": enough.needed or 0, "seats": tuple(sorted(recused))}
    return Finding(
        code="inquorate-on-item", clause=lacking.clause, met=False, facts=facts, reading=house.terms.conflicts.reading
    )


def inquorate_there(house: MeetingFacts) -> Finding | None:
    """Why those who are there are no quorum, or None."""
    return _lacking(quorum_at(house.terms, house))


def without_unsent(tx: Transaction, house: MeetingFacts) -> MeetingFacts:
    """The meeting without those who act for members who have not said that they sent them."""
    doubted = unsent(tx, house.meeting.id)
    return replace(house, there={seat: who for seat, who in house.there.items() if (seat, who) not in doubted})


def _lacking(quorum: Quorum) -> Finding | None:
    return next((one for one in reversed(quorum.findings) if one.met is False), None) if quorum.met is False else None


def recused_on(tx: Transaction, house: MeetingFacts, item: str) -> frozenset[str]:
    """Seats that a ruling keeps from voting on an agenda item: the latest ruling on each of their declarations."""
    return frozenset(
        one.seat for one in tx.item_conflicts(house.meeting.id, item) if one.ruling is not None and one.ruling.recuses
    )


def quorum_on_item(tx: Transaction, house: MeetingFacts, item: AgendaItem, decision_class: str = "") -> Quorum:
    """The quorum among those who are there and not recused on the item."""
    kind = decision_class or next(iter(house.terms.classes))
    record = record_here(house, kind, recused_on(tx, house, item.id), attempt_now(tx, house, item, kind))
    return quorum_at(house.terms, house, decision_class=kind, record=record)


def quorum_on(tx: Transaction, house: MeetingFacts, decision: Decision) -> Quorum:
    """The quorum on one open decision: by its own terms, its recusals and whoever has voted counted in."""
    record = build_record(load_facts(tx, decision))
    return quorum_at(tx.terms_on(decision), house, decision_class=decision.judged_as, record=record)


@dataclass(frozen=True, slots=True, kw_only=True)
class TooFew:
    """`votes`: as many as can be cast here; `needed`: as many must be for it."""

    decision_class: str
    votes: int
    needed: int


def out_of_reach(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> tuple[TooFew, ...]:
    """The classes of decisions that no vote on this item can carry, as the room is now."""
    recused, lodged = recused_on(tx, house, item.id), _lodged(tx, house)
    here = (replace(record_here(house, name, recused), proxies=lodged) for name in house.terms.classes)
    return tuple(one for one in (too_few(house.terms, record) for record in here) if one is not None)


def out_of_reach_now(tx: Transaction, decision: Decision) -> TooFew | None:
    """Why the room as it is cannot carry an open vote, or None. It looks at no choice, so it betrays none."""
    return too_few(tx.terms_on(decision), build_record(load_facts(tx, decision)))


def too_few(terms: Terms, record: Record) -> TooFew | None:
    """None where they can carry it, and where they are no quorum, which is said elsewhere."""
    outcome = decide(terms, _all_for(record))
    if not outcome.quorate or outcome.needed is None or outcome.votes_for >= outcome.needed:
        return None
    return TooFew(decision_class=record.decision_class, votes=outcome.votes_for, needed=outcome.needed)


def _all_for(record: Record) -> Record:
    """The record as if everybody who is there, and every proxy, were for it."""
    acting = {one.seat for one in record.alternates}
    seats = {*record.present, *acting, *(one.seat for one in record.ballots)}
    ballots = tuple(
        Ballot(seat=seat, choice=Choice.FOR, capacity=Capacity.ALTERNATE if seat in acting else Capacity.SELF)
        for seat in sorted(seats)
    )
    proxies = tuple(replace(one, instruction=Choice.FOR) for one in record.proxies)
    return replace(record, ballots=ballots, proxies=proxies, unruled=frozenset(), objections=None, closes_at=None)


def _lodged(tx: Transaction, house: MeetingFacts) -> tuple[Proxy, ...]:
    """Proxies of those who are away that a decision opened now would take over."""
    lasting = (
        one
        for one in tx.mandates(house.body.id, MandateKind.PROXY)
        if one.state is OfferState.ACCEPTED and lasts(one, tx.now(), house.meeting.id) and one.seat not in house.there
    )
    return tuple(Proxy(grantor=one.seat, holder=one.holder or "", instruction=Choice.FOR) for one in lasting)

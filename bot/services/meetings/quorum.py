"""Whether those who are at a meeting are enough: for a quorum, and to carry a matter by a vote."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.quorum import Quorum, resolve_rules
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Ballot, Capacity, Choice, Record
from bot.rules.terms.by_class import as_for
from bot.services.agenda.next_attempts import attempt_now
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.unconfirmed_alternates import unsent
from bot.services.record.roll import assemble_roll, take_roll
from bot.services.record.rules_input import build_record, load_facts

if TYPE_CHECKING:
    from bot.rules.facts.findings import Fact
    from bot.rules.terms.parts import Terms
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def quorum_at(terms: Terms, house: MeetingFacts, *, decision_class: str = "", record: Record | None = None) -> Quorum:
    """Whether those who are there now are a quorum to decide; `record`: on one decision, with its recusals."""
    kind = terms.decision_class(decision_class or next(iter(terms.classes)))
    if record is None:
        record = assemble_roll(house).to_record(kind.id)
    terms = as_for(terms, kind.id)
    sets = build_sets(terms, build_roll(terms, record))
    return resolve_rules(terms, kind, record, sets).quorum


def inquorate(tx: Transaction, house: MeetingFacts, item: AgendaItem, decision_class: str) -> Finding | None:
    """Why those who are there and not recused on the item are no quorum, or None; and whether the recusals are why."""
    enough = quorum_on_item(tx, house, item, decision_class)
    lacking = _lacking(enough)
    if lacking is None:
        return None
    recused = take_roll(tx, house, item).ruled_out.intersection(house.there)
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


def quorum_on_item(tx: Transaction, house: MeetingFacts, item: AgendaItem, decision_class: str = "") -> Quorum:
    """The quorum among those who are there and not recused on the item."""
    kind = decision_class or next(iter(house.terms.classes))
    record = take_roll(tx, house, item).to_record(kind, attempt_now(tx, house, item, kind))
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
    roll = take_roll(tx, house, item)
    shortfalls = (too_few(house.terms, roll.to_record(name)) for name in house.terms.classes)
    return tuple(shortfall for shortfall in shortfalls if shortfall is not None)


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

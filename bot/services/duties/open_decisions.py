"""What is owed on open decisions: votes, answers to the question of consensus, rulings, answers to offers."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Unpack

from bot.services.duties.body_that_day import on_decision
from bot.services.duties.duty import NO_DAY
from bot.services.people.presiding import presider, presiding_over
from bot.services.people.seats import seated_under
from bot.services.record.awaited_rulings import to_rule
from bot.services.record.owing_votes import act_owed, list_other_deputies, owing, unused_proxies
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState, OfferState

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.rules.days.ladder import Ladder
    from bot.rules.terms.parts import Terms
    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction


def on_open(here: BodyThatDay) -> Iterator[Duty]:
    """What is owed before each open decision closes; once its deadline has come, nothing is."""
    for decision in here.tx.unsettled(here.body.id):
        over = decision.closes_at is not None and decision.closes_at <= here.now
        if over or decision.state is not DecisionState.OPEN:
            continue
        terms = here.tx.terms_on(decision)
        is_chased = here.aside and here.with_overdue and _has_overdue_answer(here, decision)
        if here.aside and not is_chased and here.aside not in _concerned(here.tx, terms, decision):
            continue
        facts = load_facts(here.tx, decision)
        yield from _votes(here, terms, facts)
        yield from _rulings(here, terms, facts)
        yield from _offers(here, terms, facts)


def _has_overdue_answer(here: BodyThatDay, decision: Decision) -> bool:
    """Return whether a ruling, or the answer to an offer, is overdue. Nothing else can be while a vote is open."""
    tx = here.tx
    asked = [conflict.declared_at for conflict in tx.conflicts(decision.id) if conflict.ruling is None]
    asked += [offer.nominated_at for offer in tx.nominations(decision=decision.id) if offer.state is OfferState.OFFERED]
    asked += [offer.lodged_at for offer in tx.proxies(decision.id) if offer.state is OfferState.OFFERED]
    return bool(asked) and here.end(here.within(min(asked))) <= here.now


def _concerned(tx: Transaction, terms: Terms, decision: Decision) -> Iterator[str | None]:
    """Everybody who could owe something on it without holding a seat today."""
    yield from seated_under(tx, decision.body, terms).values()
    yield from (one.person for one in tx.electorate(decision.id))
    yield from (one.person for one in tx.nominations(decision=decision.id))
    yield from (one.holder_person for one in tx.proxies(decision.id))
    if (tabled := tx.tabled(decision.id)) is not None:
        yield from (one.person for one in tx.presences(tabled.meeting))
    yield from (presiding_over(tx, decision, terms, one).person for one in tx.conflicts(decision.id) if not one.ruling)


def _votes(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    """One of each seat. Whoever presides owes the step to a vote, where somebody stands in the way of agreement."""
    decision = facts.decision
    closes = decision.closes_at or NO_DAY
    name = "consent" if facts.consenting else "vote"
    said = terms.consensus if facts.consenting else terms.ballots
    clause = "" if said is None else said.clause
    on, act = here.last_day(closes), act_owed(terms, facts)
    fields: DutyFields = {**on_decision(decision), "since": decision.opened_at, "due": closes, "subject": decision.id}
    fields |= {"clause": clause, "ladder": _ladder(here, terms, facts)}
    deputies = list_other_deputies(terms, facts)
    owners = dict(reversed(deputies)) | dict(owing(terms, facts))  # A deputy owes it if the member is ruled out.
    for seat, person in owners.items():
        fields["helpers"] = tuple(deputy for for_seat, deputy in deputies if for_seat == seat and deputy != person)
        yield here.owed(name, f"{decision.id}:{seat}", on, (person,), act, **fields)
    if facts.objecting and (presiding := presider(here.tx, decision, terms)) is not None:
        yield _made(here, facts, "move-to-vote", (presiding.person,), closes, clause=clause, subject=decision.id)


def _ladder(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Ladder:
    """Where the channel's own slot says when voters are reminded, that; else the body's ladder."""
    days = tuple(one.days_before for one in terms.channels[facts.decision.channel].reminders)
    return replace(here.terms.ladder, before=days) if days else here.terms.ladder


def _rulings(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    for one in facts.conflicts:
        if one.ruling is None:
            person = presiding_over(here.tx, facts.decision, terms, one).person
            by = _by(here, facts, one.declared_at)
            owners = () if person is None else (person,)
            owed = _made(here, facts, "rule-on-conflict", owners, by, about=one.id, clause=terms.conflicts.clause)
            yield replace(owed, since=one.declared_at, to_rule=to_rule(here.tx, facts, one.id))


def _offers(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    """Nominations and proxies that wait for an answer, and free proxies that wait for a choice."""
    alternates = "" if terms.alternates is None else terms.alternates.clause
    proxies = "" if terms.proxies is None else terms.proxies.clause
    for one in facts.nominations:
        if one.state is OfferState.OFFERED:
            by = _by(here, facts, one.nominated_at)
            yield _made(here, facts, "answer-nomination", (one.person,), by, about=one.id, clause=alternates)
    for proxy in facts.proxies:
        if proxy.state is OfferState.OFFERED:
            by, asked = _by(here, facts, proxy.lodged_at), (proxy.holder_person,)
            yield _made(here, facts, "answer-proxy", asked, by, about=proxy.id, clause=proxies)
    for proxy in unused_proxies(facts):
        by, asked = facts.decision.closes_at or NO_DAY, (proxy.holder_person,)
        yield _made(here, facts, "vote-proxy", asked, by, about=proxy.id, clause=proxies)


def _by(here: BodyThatDay, facts: DecisionFacts, asked: datetime) -> datetime:
    """By when something is to be answered: as soon as such things usually are, and before the decision closes."""
    usual = here.end(here.within(asked))
    return usual if facts.decision.closes_at is None else min(usual, facts.decision.closes_at)


def _made(
    here: BodyThatDay,
    facts: DecisionFacts,
    act: str,
    owners: tuple[str, ...],
    due: datetime,
    /,
    *,
    about: str = "",
    **more: Unpack[DutyFields],
) -> Duty:
    """What is due at a moment; it is called as the act that settles it. `about`: the seat or offer in its key."""
    decision = facts.decision
    key = f"{decision.id}:{about}" if about else decision.id
    fields: DutyFields = {**on_decision(decision), "since": decision.opened_at, "due": due, "subject": about, **more}
    return here.owed(act, key, here.last_day(due), owners, act, **fields)

"""Duties on open decisions: voting, responding to a call for consensus, ruling and answering offers."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Unpack

from bot.services.duties.body_that_day import on_decision
from bot.services.duties.duty import IS_URGENT, NO_DAY
from bot.services.matters.interests import awaits_answer
from bot.services.people.attendance import load_attendance_list
from bot.services.people.presiding import list_vote_rulers, presider
from bot.services.people.recusals import list_unanswered
from bot.services.people.seats import seated_under
from bot.services.record.awaited_rulings import to_rule
from bot.services.record.owing_votes import act_owed, list_other_deputies, owing, unused_proxies
from bot.services.record.rules_input import load_facts
from bot.services.record.urgency import is_urgent
from bot.services.record.voteless import find_instructed_seats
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
    """Yield the duties on each open decision whose deadline has not passed."""
    for decision in here.tx.unsettled(here.body.id):
        over = decision.closes_at is not None and decision.closes_at <= here.now
        if over or decision.state is not DecisionState.OPEN:
            continue
        terms = here.tx.terms_on(decision)
        is_chased = here.aside and here.with_overdue and _has_overdue_answer(here, decision)
        if here.aside and not is_chased and here.aside not in _list_involved(here.tx, terms, decision):
            continue
        facts = load_facts(here.tx, decision)
        yield from _list_vote_duties(here, terms, facts)
        yield from _list_ruling_duties(here, terms, facts)
        yield from _list_offer_duties(here, terms, facts)


def _has_overdue_answer(here: BodyThatDay, decision: Decision) -> bool:
    """Return whether a ruling, or the answer to an offer, is overdue. Nothing else can be while a vote is open."""
    tx = here.tx
    asked = [conflict.declared_at for conflict in list_unanswered(tx, decision.id) if conflict.ruling is None]
    asked += [offer.nominated_at for offer in tx.nominations(decision=decision.id) if offer.state is OfferState.OFFERED]
    asked += [offer.lodged_at for offer in tx.proxies(decision.id) if offer.state is OfferState.OFFERED]
    return bool(asked) and here.end(here.within(min(asked))) <= here.now


def _list_involved(tx: Transaction, terms: Terms, decision: Decision) -> Iterator[str | None]:
    """Yield everyone who could have a duty on the decision without currently holding a seat."""
    yield from seated_under(tx, decision.body, terms).values()
    yield from (elector.person for elector in tx.electorate(decision.id))
    yield from (nomination.person for nomination in tx.nominations(decision=decision.id))
    yield from (proxy.holder_person for proxy in tx.proxies(decision.id))
    if (tabled := tx.tabled(decision.id)) is not None:
        yield from load_attendance_list(tx, tabled.meeting).listed.values()
    for conflict in list_unanswered(tx, decision.id):
        yield from list_vote_rulers(tx, decision, conflict)


def _list_vote_duties(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    """Yield each seat's duty to vote or respond, and the Chair's duty to call a vote if someone objects."""
    decision = facts.decision
    closes = decision.closes_at or NO_DAY
    name = "consent" if facts.consenting else "vote"
    rule = terms.consensus if facts.consenting else terms.ballots
    clause = "" if rule is None else rule.clause
    on, act = here.last_day(closes), act_owed(terms, facts)
    fields: DutyFields = {**on_decision(decision), "since": decision.opened_at, "due": closes, "subject": decision.id}
    fields |= {"clause": clause, "ladder": _get_ladder(here, terms, facts)}
    if is_urgent(terms, decision):
        fields["words"] = {**here.terms.words, IS_URGENT: "yes"}
    deputies = list_other_deputies(terms, facts)
    owners = dict(reversed(deputies)) | dict(owing(terms, facts))  # A deputy owes it if the member is ruled out.
    for seat, person in owners.items():
        fields["helpers"] = tuple(deputy for for_seat, deputy in deputies if for_seat == seat and deputy != person)
        yield here.owed(name, f"{decision.id}:{seat}", on, (person,), act, **fields)
    is_blocked = facts.objecting and facts.objecting - find_instructed_seats(terms, facts)
    if is_blocked and (presiding := presider(here.tx, decision, terms)) is not None:
        yield _build_duty(here, facts, "move-to-vote", (presiding.person,), closes, clause=clause, subject=decision.id)


def _get_ladder(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Ladder:
    """Return the reminder schedule for voters: the channel's own if it has one, or else the body's."""
    days = tuple(reminder.days_before for reminder in terms.channels[facts.decision.channel].reminders)
    return replace(here.terms.ladder, before=days) if days else here.terms.ladder


def _list_ruling_duties(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    for conflict in facts.conflicts:
        if awaits_answer(conflict) and (owners := list_vote_rulers(here.tx, facts.decision, conflict)):
            closes = facts.decision.closes_at or NO_DAY
            by = closes if conflict.ruling else _answer_deadline(here, facts, conflict.declared_at)
            duty = _build_duty(
                here, facts, "rule-on-conflict", owners, by, about=conflict.id, clause=terms.conflicts.clause
            )
            yield replace(duty, since=conflict.declared_at, to_rule=to_rule(here.tx, facts, conflict.id))


def _list_offer_duties(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    """Yield the duties to answer nominations and proxy offers, and to cast uninstructed proxy votes."""
    alternates = "" if terms.alternates is None else terms.alternates.clause
    proxies = "" if terms.proxies is None else terms.proxies.clause
    for offer in facts.nominations:
        if offer.state is OfferState.OFFERED:
            by = _answer_deadline(here, facts, offer.nominated_at)
            yield _build_duty(here, facts, "answer-nomination", (offer.person,), by, about=offer.id, clause=alternates)
    for proxy in facts.proxies:
        if proxy.state is OfferState.OFFERED:
            by, owners = _answer_deadline(here, facts, proxy.lodged_at), (proxy.holder_person,)
            yield _build_duty(here, facts, "answer-proxy", owners, by, about=proxy.id, clause=proxies)
    for proxy in unused_proxies(facts):
        by, owners = facts.decision.closes_at or NO_DAY, (proxy.holder_person,)
        yield _build_duty(here, facts, "vote-proxy", owners, by, about=proxy.id, clause=proxies)


def _answer_deadline(here: BodyThatDay, facts: DecisionFacts, asked: datetime) -> datetime:
    """Return the deadline for an answer: the default period, or the decision's close if that is sooner."""
    usual = here.end(here.within(asked))
    return usual if facts.decision.closes_at is None else min(usual, facts.decision.closes_at)


def _build_duty(
    here: BodyThatDay,
    facts: DecisionFacts,
    act: str,
    owners: tuple[str, ...],
    due: datetime,
    /,
    *,
    about: str = "",
    **extra: Unpack[DutyFields],
) -> Duty:
    """Build a duty that is due at an exact time and named after `act`.

    `about` is the seat or offer ID to include in its key.
    """
    decision = facts.decision
    key = f"{decision.id}:{about}" if about else decision.id
    fields: DutyFields = {**on_decision(decision), "since": decision.opened_at, "due": due, "subject": about, **extra}
    return here.owed(act, key, here.last_day(due), owners, act, **fields)

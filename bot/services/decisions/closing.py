"""The deadline closes a decision, once: what the terms make of the record is announced and never changes."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.rules.facts.record import Capacity, Channel
from bot.rules.forecast.early import may_close_early
from bot.services.common.crowds import is_crowd
from bot.services.common.messages import (
    announce,
    get_body,
    is_decided_alone,
    notify,
    refresh_card,
    send_confidential_copies,
)
from bot.services.decisions.casting_vote import ask_presider
from bot.services.decisions.reopening import redraw_earlier
from bot.services.decisions.retired_messages import retire
from bot.services.decisions.signature import ask_signatories
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.unconfirmed_alternates import doubted
from bot.services.record.awaited_rulings import ask_to_rule
from bot.services.record.facts import DecisionFacts
from bot.services.record.missed_told import tell_missed
from bot.services.record.rules_input import build_record, load_facts, serialize_record
from storage.facts import Act, Decision, DecisionState
from storage.queries.inbox import answerable

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.transaction import Transaction

JUST_AFTER = timedelta(microseconds=1)
"""A ballot counts that was handed in before the close, so an early close comes after the last one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseDecision:
    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseEarly:
    act: Act
    decision: str


@answerable
@dataclass(frozen=True, slots=True, kw_only=True)
class Closed:
    """What was announced; the full outcome stands with the decision."""

    decision: str
    ref: str
    result: Result
    waiting_for: tuple[Waiting, ...]
    quorate: bool | None
    votes_for: int
    votes_against: int
    abstentions: int
    closed_at: str


@answerable
@dataclass(frozen=True, slots=True, kw_only=True)
class NotDue:
    """Nothing was to be closed: not there, closed or withdrawn before, or its deadline lies ahead."""

    decision: str
    state: str
    closes_at: str


def close_decision(tx: Transaction, command: CloseDecision) -> Closed | NotDue:
    """Close a decision whose deadline has come, as of its deadline, however late the program is."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return NotDue(decision=command.decision, state="missing", closes_at="")
    now = tx.now()
    closes = decision.closes_at
    if decision.state is not DecisionState.OPEN or closes is None or now < closes:
        return NotDue(decision=decision.id, state=decision.state.value, closes_at=closes.isoformat() if closes else "")
    return close_and_announce(tx, decision, now)


def may_close_now(tx: Transaction, command: CloseEarly) -> bool:
    """Whether the terms let an open decision close before its deadline, as things stand. Writes nothing."""
    decision = tx.decision(command.decision)
    return decision is not None and _early(tx, decision, tx.now()) is not None


def close_early(tx: Transaction, command: CloseEarly) -> Closed | NotDue:
    """Close a decision before its deadline, where the terms let it: all have answered, or nothing can change it."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return NotDue(decision=command.decision, state="missing", closes_at="")
    now = tx.now()
    found = _early(tx, decision, now)
    if found is None:
        closes = decision.closes_at
        return NotDue(decision=decision.id, state=decision.state.value, closes_at=closes.isoformat() if closes else "")
    at, finding = found
    return close_and_announce(tx, decision, now, early=at, why=finding)


def _early(tx: Transaction, decision: Decision, now: datetime) -> tuple[datetime, Finding] | None:
    """As of when an open decision may close early, after the last ballot, and why; None where it may not."""
    terms = tx.terms_on(decision)
    if decision.state is not DecisionState.OPEN or terms.channels[decision.channel].early_close is None:
        return None
    if decision.closes_at is not None and now >= decision.closes_at:
        return None
    facts = load_facts(tx, decision)
    at = max([now, *(ballot.cast_at + JUST_AFTER for ballot in facts.ballots)])
    finding = check_early_close(terms, facts, at)
    return (at, finding) if finding.met else None


def check_early_close(terms: Terms, facts: DecisionFacts, at: datetime) -> Finding:
    """What the terms say about closing at a moment before the deadline. It looks at the votes: show it to nobody.

    Once somebody said that it commits money, and took that back, others have the time that is left to say so.
    """
    pending = [conflict.seat for conflict in facts.conflicts if conflict.ruling is None]
    record = build_record(facts, at_close=True)
    if facts.decision.money_class is not None:
        record = replace(record, opened_as=facts.decision.decision_class)
    return may_close_early(terms, record, at, pending=pending)


def close_and_announce(
    tx: Transaction, decision: Decision, now: datetime, *, early: datetime | None = None, why: Finding | None = None
) -> Closed:
    """Decide a locked, open decision as of its deadline, and owe everybody the news. Only for one that is due.

    `early`: as of when instead, where the terms let it close before, and `why`.
    """
    closed_at = early or decision.closes_at or now
    terms = tx.terms_on(decision)
    facts = load_facts(tx, replace(decision, closed_at=closed_at))
    record = build_record(facts, at_close=True)
    outcome = decide(terms, record, at=closed_at)
    tx.update_decision(decision.id, state=DecisionState.CLOSED, closed_at=closed_at, processed_at=now, outcome=outcome)
    reason = {} if why is None else {"early": why.facts["why"], "clause": why.clause}
    logged = {**_on_record(facts, outcome), "record": tx.text(serialize_record(record)), **reason}
    tx.log(decision.body, "clock:decision:closed", logged, decision=decision.id)
    tx.checkpoint(decision.body, closes=decision.id)
    alone = is_decided_alone(tx, decision)
    if not alone:
        announce(tx, "result", decision)
    refresh_card(tx, decision)
    send_confidential_copies(tx, decision)
    retire(tx, facts)
    redraw_earlier(tx, decision)
    facts = replace(facts, decision=replace(facts.decision, state=DecisionState.CLOSED))
    asked = ask_to_rule(tx, facts)
    for person in sorted(set() if alone else find_result_recipients(tx, facts, outcome) - asked):
        notify(tx, "result-notice", decision, person, decision.id)
    if decision.channel is Channel.REMOTE:
        tell_missed(tx, get_body(tx, decision), closed_at, after=decision.id, votes=True)
    ask_signatories(tx, facts)
    ask_presider(tx, facts.decision, terms, outcome)
    for one in doubted(facts.sendings):
        tx.redraw(key=f"alternate-noted:{one.id}:{one.member}")  # the question says what hangs on it
    return Closed(
        decision=decision.id,
        ref=decision.ref,
        result=outcome.result,
        waiting_for=tuple(sorted(outcome.waiting_for)),
        quorate=outcome.quorate,
        votes_for=outcome.votes_for,
        votes_against=outcome.votes_against,
        abstentions=outcome.abstentions,
        closed_at=closed_at.isoformat(),
    )


def _on_record(facts: DecisionFacts, outcome: Outcome) -> dict[str, object]:
    """What the audit log keeps of a close: the result, its numbers, and which ballots stood."""
    return {
        "ref": facts.decision.ref,
        "result": outcome.result.value,
        "waiting_for": sorted(outcome.waiting_for),
        "for": outcome.votes_for,
        "against": outcome.votes_against,
        "abstain": outcome.abstentions,
        "present": outcome.present,
        "quorum": outcome.quorum,
        "needed": outcome.needed,
        "base": outcome.base,
        "ballots": sorted(ballot.id for ballot in facts.ballots),
        "closed_at": facts.decision.closed_at.isoformat() if facts.decision.closed_at else None,
    }


def find_result_recipients(tx: Transaction, facts: DecisionFacts, outcome: Outcome) -> set[str]:
    """Who hears of the result in person: whoever opened it, the secretariat, those who acted in a seat of another's.

    So does everybody whose vote was handed in and not counted, and whoever could vote between meetings: at a meeting
    people hear it there, and very many read it in the channel. Whoever is asked to rule on it hears of it with that
    question.
    """
    people = {facts.decision.opened_by, *tx.officers(facts.decision.body, SECRETARIAT)}
    if facts.decision.channel is Channel.REMOTE:
        terms = tx.terms_on(facts.decision)
        voters = {person for seat, person in facts.holders.items() if person and terms.seat(seat).votes}
        people |= set() if is_crowd(voters) else voters
    people |= {b.cast_by for b in facts.ballots if b.capacity is Capacity.ALTERNATE or b.seat in outcome.refused}
    people |= {p.lodged_by for p in facts.proxies_in_force if p.grantor in outcome.refused}
    return people

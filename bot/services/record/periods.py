"""The periods around a vote: discussion before it, an extension, and another body's veto after it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.conduct.periods import discussion
from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.facts.findings import Finding
from bot.services.common.outside_copies import select_outside
from bot.services.record.urgency import is_urgent
from storage.facts import DecisionState
from storage.facts.between import SentUp

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Periods:
    discussed_until: datetime | None = None
    """The end of the discussion period, or None if it is not being discussed."""
    extended: bool = False
    """Its deadline was extended because there was no quorum."""
    extended_by: str | None = None
    """Who extended its deadline by hand, if anyone did."""
    extended_at: datetime | None = None
    veto_until: datetime | None = None
    unopposed: bool = False
    """The time for a veto has passed."""
    sent_above: bool = False
    is_urgent: bool = False
    """It is an urgent vote, and is still open."""
    downtime_minutes: int = 0
    """For a closed vote, how long Quorate was unavailable, if that was much of the time for voting."""
    is_downtime_in_slack: bool = False
    """The downtime is certain only for its voters in Slack. Others use the web, which may have kept working."""
    closes_early: bool = False
    """It is open, and closes before its deadline if everyone votes."""
    is_closing: bool = False
    """Everyone has voted, and it closes after the wait. Only a brief with an outlook says so."""


NO_PERIODS = Periods()


def periods_of(tx: Transaction, decision: Decision, outcome: Outcome | None, now: datetime) -> Periods:
    """Return the state of a decision's discussion period, extension, veto period and referral to the parent."""
    above = outcome is not None and is_referred_to_parent(outcome)
    downtime_minutes = _count_downtime_minutes(decision)
    return Periods(
        discussed_until=decision.votes_from if decision.discussed_at(now) else None,
        extended=decision.extended_at is not None,
        extended_by=decision.chair_extended_by,
        extended_at=decision.chair_extended_at,
        veto_until=decision.veto_until,
        unopposed=decision.unopposed_at is not None,
        is_urgent=decision.state is DecisionState.OPEN and is_urgent(tx.terms_on(decision), decision),
        downtime_minutes=downtime_minutes,
        is_downtime_in_slack=bool(downtime_minutes) and _has_slack_and_web_voters(tx, decision),
        sent_above=above and any(sent.id == decision.id for sent in tx.all(SentUp, body=decision.body)),
    )


def _count_downtime_minutes(decision: Decision) -> int:
    """Return a closed vote's downtime if it took at least a quarter of the voting period, or else 0."""
    if not decision.downtime_seconds or decision.closed_at is None:
        return 0
    period = decision.closed_at - (decision.votes_from or decision.opened_at)
    return decision.downtime_seconds // 60 if decision.downtime_seconds >= period.total_seconds() / 4 else 0


def _has_slack_and_web_voters(tx: Transaction, decision: Decision) -> bool:
    """Return whether a member uses Slack, while a member or someone who voted for one uses the web."""
    members = {elector.person for elector in tx.electorate(decision.id) if elector.person}
    on_web = select_outside(tx, members | {ballot.cast_by for ballot in tx.ballots(decision.id)})
    return bool(on_web) and not members.issubset(on_web)


def still_discussed(tx: Transaction, terms: Terms, decision: Decision) -> Finding | None:
    """Return a finding if it is too early to vote because the discussion period is running, and otherwise None."""
    if decision.votes_from is None or not decision.discussed_at(tx.now()):
        return None
    rule = discussion(terms, terms.decision_class(decision.decision_class), decision.channel)
    facts = {"ref": decision.ref, "earliest": decision.votes_from.isoformat()}
    return Finding(code="still-discussed", clause=rule.clause if rule else "", met=False, facts=facts, reading="state")

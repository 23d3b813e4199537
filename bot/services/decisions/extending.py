"""Let the Chair extend a vote between meetings once, while someone has yet to vote. The votes are kept."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import UTC, timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.periods import latest_close, open_for
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.services.common.fields import FieldErrors, parse_deadline
from bot.services.common.looking import find_visible_decision
from bot.services.common.permissions import check_timing
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.decisions.vote_reminders import list_vote_reminders, queue_vote_reminders
from bot.services.people.presiding import list_vote_managers
from bot.services.record.ratification_meetings import passed_by
from bot.services.record.rules_input import load_facts
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

EXTENDED = "slack:decision:extended"
MORE_TIME = "more-time"
"""The reminder slot in which those who have yet to vote are told."""
MAX_EXTENSION = timedelta(days=7)


@dataclass(frozen=True, slots=True, kw_only=True)
class ExtendVote:
    """`date` and `time` are the new deadline as it was entered, in the vote's time zone."""

    act: Act
    decision: str
    date: str
    time: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VoteExtended:
    """`passed_meeting` is the start of the meeting that would have ratified it, if voting now ends after that."""

    decision: str
    ref: str
    closes_at: str
    zone: str
    passed_meeting: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExtensionQuery:
    act: Act
    decision: str
    channel: str = ""


def extend_vote(tx: Transaction, command: ExtendVote) -> VoteExtended | Refusal | FieldErrors:
    """Move the deadline. The exclusive lock means that either this or the close comes first, and never both."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms, person = tx.terms_on(decision), command.act.person
    if (finding := check_may_extend(tx, load_facts(tx, decision), terms, person)) is not None:
        return refuse(tx, "extension", finding, decision)
    closes_at = _read_deadline(command, decision, terms)
    if isinstance(closes_at, Finding):
        return FieldErrors(errors={"date": closes_at})

    extended = replace(decision, closes_at=closes_at, chair_extended_by=person, chair_extended_at=tx.now())
    tx.update_decision(decision.id, closes_at=closes_at, chair_extended_by=person, chair_extended_at=tx.now())
    entry = {"ref": decision.ref, "by": person, "was": _get_deadline(decision).isoformat()}
    tx.log(decision.body, EXTENDED, {**entry, "closes_at": closes_at.isoformat()}, decision=decision.id)
    queue_vote_reminders(tx, load_facts(tx, extended), terms, MORE_TIME)
    passed = passed_by(tx, terms, decision, extended).get("passed", "")
    return VoteExtended(
        decision=decision.id,
        ref=decision.ref,
        closes_at=closes_at.isoformat(),
        zone=decision.zone,
        passed_meeting=passed,
    )


def find_extension_limit(tx: Transaction, query: ExtensionQuery) -> datetime | Finding:
    """Return the latest deadline that the user can choose, or why they can't extend the vote. Read-only."""
    decision = find_visible_decision(tx, query.decision, query.act.person, query.channel)
    if decision is None:
        return refuse_unknown("no-such-decision").finding
    terms = tx.terms_on(decision)
    return check_may_extend(tx, load_facts(tx, decision), terms, query.act.person) or _compute_limit(decision, terms)


def check_may_extend(tx: Transaction, facts: DecisionFacts, terms: Terms, person: str) -> Finding | None:
    """Return why this person can't extend the vote now, or None. Only a maximum period comes from the terms."""
    decision = facts.decision
    if (finding := check_timing("extension", decision, tx.now())) is not None:
        return finding
    if decision.channel is not Channel.REMOTE or decision.closes_at is None:
        return Finding(code="no-deadline-to-extend", met=False, reading="state")
    if person not in list_vote_managers(tx, decision):
        return Finding(code="not-extending", met=False, reading="state")
    if decision.chair_extended_by is not None:
        return Finding(code="extended-already", met=False, reading="state")
    if not list_vote_reminders(terms, facts):
        return Finding(code="no-vote-outstanding", met=False, reading="state")
    if _compute_limit(decision, terms) <= decision.closes_at:
        period = open_for(terms, terms.decision_class(decision.judged_as), decision.channel)
        clause = period.clause or terms.channels[decision.channel].clause
        return Finding(code="open-for-the-maximum", clause=clause, met=False, reading=period.reading)
    return None


def _get_deadline(decision: Decision) -> datetime:
    return decision.closes_at or decision.opened_at


def _compute_limit(decision: Decision, terms: Terms) -> datetime:
    """Return the same local time a week after the deadline, or the end of the terms' longest period if sooner."""
    a_week_later = (_get_deadline(decision).astimezone(ZoneInfo(decision.zone)) + MAX_EXTENSION).astimezone(UTC)
    period = open_for(terms, terms.decision_class(decision.judged_as), decision.channel)
    latest = latest_close(period, decision.votes_from or decision.opened_at)
    return a_week_later if latest is None else min(a_week_later, latest.replace(second=0, microsecond=0))


def _read_deadline(command: ExtendVote, decision: Decision, terms: Terms) -> datetime | Finding:
    deadline = parse_deadline(command.date, command.time, decision.zone)
    if isinstance(deadline, Finding):
        return deadline
    current, latest = _get_deadline(decision), _compute_limit(decision, terms)
    if current < deadline.instant <= latest:
        return deadline.instant.astimezone(UTC)
    facts = {"closes_at": current.isoformat(), "latest": latest.isoformat()}
    return Finding(code="extension-out-of-range", met=False, facts=facts, reading="entry")

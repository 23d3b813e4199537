"""Close votes whose deadline has passed. An inquorate vote is extended or held again if the terms say so."""

from __future__ import annotations

from dataclasses import fields, replace
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel
from bot.services.common.fields import DETAIL_FIELDS, copy_details
from bot.services.common.messages import send_confidential_copies
from bot.services.decisions.closing import Closed, CloseDecision, NotDue, close_decision
from bot.services.decisions.opening import enter
from bot.services.decisions.papers import attach_papers
from bot.services.decisions.proposal import Draft
from bot.services.decisions.vote_reminders import ask_to_vote, queue_vote_reminders
from bot.services.record.chosen_budget import find_budget
from bot.services.record.rules_input import build_record, load_facts
from storage.facts import Decision, DecisionState

if TYPE_CHECKING:
    from bot.rules.schema.rule_slots import MissedQuorumForm
    from storage.transaction import Transaction

EXTENDED = "extended"
"""The reminder slot used after an extension, to ask again everyone who has not voted."""

_DRAFT_FIELDS = {field.name for field in fields(Draft)} & {field.name for field in fields(Decision)} - {*DETAIL_FIELDS}
"""The fields that a second vote copies from the first, besides its details."""


def close_due(tx: Transaction, command: CloseDecision) -> Closed | NotDue:
    """Close a vote whose deadline has passed. If it is inquorate, the terms may extend it or call a second vote."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    rule = None if decision is None else _find_missed_quorum_rule(tx, decision)
    if decision is None or rule is None or rule.days is None:
        return close_decision(tx, command)
    if rule.then == EXTENDED:
        return _extend_vote(tx, decision, rule.days)
    closed = close_decision(tx, command)
    _open_second_vote(tx, decision, rule.days)
    return closed


def _find_missed_quorum_rule(tx: Transaction, decision: Decision) -> MissedQuorumForm | None:
    """Return the terms' rule for a missed quorum if it applies to this vote, or else None.

    It applies to an inquorate vote between meetings that is due, has not been extended and is not a second vote.
    """
    if decision.state is not DecisionState.OPEN or decision.channel is not Channel.REMOTE:
        return None
    if decision.closes_at is None or tx.now() < decision.closes_at or decision.extended_at or decision.attempt > 1:
        return None
    terms = tx.terms_on(decision)
    rule = terms.quorum_of(terms.decision_class(decision.judged_as), decision.channel).missed
    if rule is None:
        return None
    facts = load_facts(tx, replace(decision, closed_at=decision.closes_at))
    if facts.needs_no_vote:
        return None
    outcome = decide(terms, build_record(facts, at_close=True), at=decision.closes_at)
    return rule if outcome.result is Result.INQUORATE and outcome.quorate is False else None


def _extend_vote(tx: Transaction, decision: Decision, days: int) -> NotDue:
    """Move the deadline, keep the ballots already cast, and remind everyone who has not voted."""
    deadline = _compute_new_deadline(tx, decision, days)
    extended = replace(decision, closes_at=deadline, extended_at=tx.now())
    tx.update_decision(decision.id, closes_at=deadline, extended_at=extended.extended_at)
    data = {"ref": decision.ref, "days": days, "closes_at": deadline.isoformat()}
    tx.log(decision.body, "clock:decision:extended", data, decision=decision.id)
    send_confidential_copies(tx, extended)
    queue_vote_reminders(tx, load_facts(tx, extended), tx.terms_on(extended), EXTENDED)
    return NotDue(decision=decision.id, state=decision.state.value, closes_at=deadline.isoformat())


def _open_second_vote(tx: Transaction, earlier: Decision, days: int) -> None:
    """Open a second vote with the same text, on behalf of the person who opened the first."""
    body = tx.body(earlier.body)
    if body is None:
        return
    deadline = _compute_new_deadline(tx, earlier, days)
    entered = f"{deadline.astimezone(ZoneInfo(earlier.zone)):%Y-%m-%dT%H:%M}"
    copied = {name: getattr(earlier, name) for name in _DRAFT_FIELDS}
    draft = replace(Draft(**copied, **copy_details(earlier), entered=entered), closes_at=deadline)
    if (funding := tx.funding(earlier)) is not None:
        draft = replace(draft, budget=find_budget(tx, earlier), project=funding.project)
    decision = enter(tx, body, draft, tx.now(), attempt=earlier.attempt + 1, after=earlier.id)
    attach_papers(tx, decision, (earlier.uploads or "").split())
    ask_to_vote(tx, decision)


def _compute_new_deadline(tx: Transaction, decision: Decision, days: int) -> datetime:
    """Add `days` to the deadline, keeping its local time. If downtime has used them all up, count from now."""
    zone, now, extension = ZoneInfo(decision.zone), tx.now(), timedelta(days=days)
    deadline = ((decision.closes_at or now).astimezone(zone) + extension).astimezone(UTC)
    return deadline if deadline > now else (now.astimezone(zone) + extension).astimezone(UTC)

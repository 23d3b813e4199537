"""Close votes whose deadline has passed. An inquorate vote is extended or held again if the terms say so."""

from __future__ import annotations

from dataclasses import fields, replace
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel
from bot.services.common.messages import refresh_card, send_confidential_copies
from bot.services.conflicts.same_matter import bring_along
from bot.services.decisions.closing import Closed, CloseDecision, NotDue, close_decision
from bot.services.decisions.opening import enter
from bot.services.decisions.proposal import Draft
from bot.services.decisions.vote_reminders import ask_to_vote, owe_reminders
from bot.services.record.rules_input import build_record, load_facts
from storage.facts import Decision, DecisionState

if TYPE_CHECKING:
    from bot.rules.schema.rule_slots import MissedQuorumForm
    from storage.transaction import Transaction

EXTENDED = "extended"
"""The slot in which whoever still owes a vote is asked again."""

_DRAFT_FIELDS = {field.name for field in fields(Draft)} & {field.name for field in fields(Decision)}
"""The fields that a second vote copies from the first."""


def close_due(tx: Transaction, command: CloseDecision) -> Closed | NotDue:
    """Close a decision whose deadline has come; without a quorum, do first what the terms say of that."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    missed = None if decision is None else _missed(tx, decision)
    if decision is None or missed is None or missed.days is None:
        return close_decision(tx, command)
    if missed.then == EXTENDED:
        return _extend(tx, decision, missed.days)
    closed = close_decision(tx, command)
    _vote_again(tx, decision, missed.days)
    return closed


def _missed(tx: Transaction, decision: Decision) -> MissedQuorumForm | None:
    """What the terms say of a vote that is due and has no quorum, and was given no more time before; else None."""
    if decision.state is not DecisionState.OPEN or decision.channel is not Channel.REMOTE:
        return None
    if decision.closes_at is None or tx.now() < decision.closes_at or decision.extended_at or decision.attempt > 1:
        return None
    terms = tx.terms_on(decision)
    said = terms.quorum_of(terms.decision_class(decision.judged_as), decision.channel).missed
    if said is None:
        return None
    facts = load_facts(tx, replace(decision, closed_at=decision.closes_at))
    outcome = decide(terms, build_record(facts, at_close=True), at=decision.closes_at)
    return said if outcome.result is Result.INQUORATE and outcome.quorate is False else None


def _extend(tx: Transaction, decision: Decision, days: int) -> NotDue:
    """Keep it open, with the votes that are in, and ask those who have not voted."""
    closes = _after(tx, decision, days)
    later = replace(decision, closes_at=closes, extended_at=tx.now())
    tx.update_decision(decision.id, closes_at=closes, extended_at=later.extended_at)
    data = {"ref": decision.ref, "days": days, "closes_at": closes.isoformat()}
    tx.log(decision.body, "clock:decision:extended", data, decision=decision.id)
    refresh_card(tx, later)
    send_confidential_copies(tx, later)
    tx.redraw(decision=decision.id)
    owe_reminders(tx, load_facts(tx, later), tx.terms_on(later), EXTENDED)
    return NotDue(decision=decision.id, state=decision.state.value, closes_at=closes.isoformat())


def _vote_again(tx: Transaction, earlier: Decision, days: int) -> None:
    """Open a second vote in the same words, on behalf of whoever opened the first one."""
    body = tx.body(earlier.body)
    if body is None:
        return
    closes = _after(tx, earlier, days)
    entered = f"{closes.astimezone(ZoneInfo(earlier.zone)):%Y-%m-%dT%H:%M}"
    copied = {name: getattr(earlier, name) for name in _DRAFT_FIELDS}
    draft = replace(Draft(**copied, entered=entered), closes_at=closes)
    if (funding := tx.funding(earlier)) is not None:
        draft = replace(draft, budget=funding.budget or "", project=funding.project)
    decision = enter(tx, body, draft, tx.now(), attempt=earlier.attempt + 1, after=earlier.id)
    bring_along(tx, earlier, decision)
    ask_to_vote(tx, decision)


def _after(tx: Transaction, decision: Decision, days: int) -> datetime:
    """So many days after the deadline, at the same hour; after now, where the program was away for all of them."""
    zone, now, ahead = ZoneInfo(decision.zone), tx.now(), timedelta(days=days)
    closes = ((decision.closes_at or now).astimezone(zone) + ahead).astimezone(UTC)
    return closes if closes > now else (now.astimezone(zone) + ahead).astimezone(UTC)

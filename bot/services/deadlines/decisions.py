"""Close votes and end veto periods when their time is up.

An inquorate or tied vote is extended, held again or referred to the parent committee if the terms say so.
"""

from dataclasses import dataclass, fields, replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Channel
from bot.rules.parsing.text import beginning
from bot.rules.schema.counting import MissedQuorumForm
from bot.services.agenda.adding_items import WORDS_LIMIT
from bot.services.checks.fields import DETAIL_FIELDS, copy_details
from bot.services.decisions.budgets import sum_written
from bot.services.decisions.closing import Closed, CloseDecision, NotDue, close_decision, lock_to_close
from bot.services.decisions.form import attach_papers
from bot.services.decisions.form_data import Draft
from bot.services.decisions.opening import enter
from bot.services.decisions.reminders import ask_to_vote, queue_vote_reminders
from bot.services.decisions.signature import redraw_signing, signatories
from bot.services.duties.decision_duties import SettleDecision, settle_decision
from bot.services.duties.parent_reports import arrive, keep_sent
from bot.services.ledger.spending import find_budget
from bot.services.participants.parents import parent_here
from bot.services.results.disputes import waits_for
from bot.services.results.facts import get_body
from bot.services.results.outcomes import ended, opened_again
from bot.services.results.periods import TIME_GIVEN, find_later_veto_end
from bot.services.results.rules_input import build_record, load_facts
from bot.services.shared_writes.messages import refresh_result, send_confidential_copies
from storage.facts import Act, Decision, DecisionState
from storage.facts.between import Asks, SentUp
from storage.transaction import Transaction

EXTENDED = "extended"
"""The reminder slot used after an extension, to ask again everyone who has not voted."""

_DRAFT_FIELDS = {field.name for field in fields(Draft)} & {field.name for field in fields(Decision)} - {*DETAIL_FIELDS}
"""The fields that a second vote copies from the first, besides its details."""


def close_due(tx: Transaction, command: CloseDecision) -> Closed | NotDue:
    """Close a vote whose deadline has passed. If it is inquorate, the terms may extend it or call a second vote."""
    decision = lock_to_close(tx, command.decision)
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


def settle_and_refer(tx: Transaction, command: SettleDecision) -> bool:
    """Refer a decision to the parent body if its outcome requires that, and then mark it as settled."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is not None:
        _refer_to_parent(tx, decision)
    return settle_decision(tx, command)


def _refer_to_parent(tx: Transaction, decision: Decision) -> None:
    """Send a referred decision to the parent body, once.

    People must send it themselves if it is confidential or the parent is outside the workspace.
    """
    outcome = ended(tx, decision)
    if (
        outcome is None
        or not is_referred_to_parent(outcome)
        or decision.confidential is not None
        or opened_again(tx, decision)
    ):
        return
    body = get_body(tx, decision)
    parent = parent_here(tx, body)
    if parent is None or any(report.id == decision.id for report in tx.all(SentUp, body=body.id)):
        return

    amount = sum_written(decision.amount_pence, tx.terms(body.terms).currency)
    words = "\n".join(filter(None, (decision.ref, amount, decision.text, decision.papers)))
    sent = SentUp(
        team=tx.team,
        id=decision.id,
        body=body.id,
        parent=parent.id,
        title=decision.title,
        words=beginning(words, WORDS_LIMIT),
        asks=Asks.APPROVE,
        duty="",
        sent_by=decision.opened_by,
        at=tx.now(),
    )
    keep_sent(tx, body, sent, None)
    arrive(tx, body, parent, sent)
    refresh_result(tx, decision)


@dataclass(frozen=True, slots=True, kw_only=True)
class EndVeto:
    act: Act
    decision: str


def veto_over(decision: Decision, now: datetime) -> bool:
    """Return whether a decision's veto period has expired and the expiry has not been processed yet."""
    return decision.veto_until is not None and decision.unopposed_at is None and now >= decision.veto_until


def end_veto(tx: Transaction, command: EndVeto) -> bool:
    """Record that a decision's veto period expired without a veto, and return whether it was recorded.

    If it has been answered, is disputed, or has no one left to answer, clear the period instead. A new one starts when
    someone is next asked. Time that was lost to a late request or to downtime is made up first.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or not veto_over(decision, tx.now()):
        return False
    facts = load_facts(tx, decision)
    eligible = signatories(tx, tx.terms_on(decision), facts)
    if Waiting.SIGNATURE not in waits_for(tx, facts) or not eligible:
        tx.update_decision(decision.id, veto_until=None)
        return False
    if (until := find_later_veto_end(tx, decision, eligible)) is not None:
        tx.update_decision(decision.id, veto_until=until)
        tx.log(decision.body, TIME_GIVEN, {"ref": decision.ref, "veto_until": until.isoformat()}, decision=decision.id)
        redraw_signing(tx, facts)
        return False

    tx.update_decision(decision.id, unopposed_at=tx.now())
    tx.log(decision.body, "clock:veto:lapsed", {"ref": decision.ref}, decision=decision.id)

    redraw_signing(tx, facts)
    return True

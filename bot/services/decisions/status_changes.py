"""Send a new message when a closed decision stops or resumes spending, or needs an answer again.

Slack notifies no one of an edit. So the store calls `announce_changes` at the end of each transaction, with the closed
decisions whose messages it redraws. Only their status is compared, so no service has to say what it may have changed.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from bot.rules.facts.findings import Result, Waiting
from bot.services.decisions import signature, spending_notices
from bot.services.decisions.spending_notices import announce_permission, announce_replacement
from bot.services.ledger.spending import is_committed_amount_due
from bot.services.results.facts import is_spending
from bot.services.results.rules_input import load_facts
from bot.services.results.status import RECEIPTS, DecisionStatus, MayAct, State, read_outcome, read_status_of
from bot.services.results.ties import find_casting_voter
from bot.services.shared_writes.messages import notify
from storage.facts import Decision
from storage.facts.acts import REPEATED
from storage.facts.announced import AnnouncedState
from storage.message_keys import name_reopened
from storage.transaction import Transaction


def announce_changes(tx: Transaction, decisions: Iterable[str]) -> None:
    """Compare each decision with what people were last told, and tell them of any difference."""
    started = []
    for ident in decisions:
        # This is read before the record, so that a change committed in between can't be taken for its reversal.
        before = tx.get(AnnouncedState, ident)
        if (decision := tx.decision(ident)) is None:
            continue
        # An undecided result is the slowest to count, and its first state is what the close has just announced.
        is_undecided = (
            before is None and decision.outcome is not None and decision.outcome.result is Result.UNDETERMINED
        )
        status = read_status_of(tx, decision, decision.outcome if is_undecided else read_outcome(tx, decision))
        after = read_state(tx, decision, status, before or AnnouncedState(team=tx.team, decision=ident))
        is_changed = after != before and tx.store_announced_state(after)
        if is_changed and before is not None:
            _announce(tx, decision, before, after)
        is_newly_allowed = is_changed and (before is None or not before.allows_spending)
        # Putting a slip right discards what a meeting holds, so a held notice is queued until it has gone.
        if after.allows_spending and decision.again_of and (is_newly_allowed or status.conditions.is_unannounced):
            started.append(decision)
    for decision in started:  # These come last, to reach those who have just been told to stop.
        announce_replacement(tx, decision)


def read_state(tx: Transaction, decision: Decision, status: DecisionStatus, before: AnnouncedState) -> AnnouncedState:
    return replace(
        before,
        allows_spending=_find_permission(tx, decision, status, was_allowed=before.allows_spending is not None),
        wants_signature=Waiting.SIGNATURE in status.steps and status.state is not State.DECLINED,
        wants_casting_vote=Waiting.CASTING_VOTE in status.steps,
        wants_amount=is_committed_amount_due(tx, decision),
    )


def _find_permission(tx: Transaction, decision: Decision, status: DecisionStatus, *, was_allowed: bool) -> bool | None:
    """Return whether spending is allowed, or None if no one can have been told that it is.

    Waiting for a meeting's receipts counts as allowed, because that wait can end with no transaction.
    """
    if status.allows_action or (RECEIPTS in status.steps and status.may_act is MayAct.NOT_YET):
        return True if was_allowed or is_spending(tx, decision) or is_let_through(tx, decision) else None
    is_unknown = status.conditions.is_unannounced and not is_let_through(tx, decision)
    return False if was_allowed and not is_unknown else None


def is_let_through(tx: Transaction, decision: Decision) -> bool:
    answer = tx.signature(decision.id)
    return decision.unopposed_at is not None or (answer is not None and answer.signed)


def _announce(tx: Transaction, decision: Decision, before: AnnouncedState, after: AnnouncedState) -> None:
    if {before.allows_spending, after.allows_spending} == {True, False}:
        announce_permission(tx, decision)
    if after.wants_signature and not before.wants_signature:
        people = signature.signatories(tx, tx.terms_on(decision), load_facts(tx, decision))
        _ask_again(tx, signature.REQUEST, decision, people, {"asked_at": tx.now().isoformat()})
    if after.wants_casting_vote and not before.wants_casting_vote:
        voter = find_casting_voter(tx, load_facts(tx, decision))
        _ask_again(tx, "casting-request", decision, [voter.person] if voter else [], {})
    if after.wants_amount and not before.wants_amount:
        _ask_again(tx, spending_notices.REQUEST, decision, spending_notices.list_asked(tx, decision), {})


def _ask_again(
    tx: Transaction, kind: str, decision: Decision, people: Collection[str], data: Mapping[str, object]
) -> None:
    """Send a new request to those who had one before, and keep their earlier ones from turning back into requests."""
    messages = tx.lock_messages(decision=decision.id)
    earlier = [message for message in messages if message.kind == kind and message.to in people and not message.is_held]
    for message in earlier:
        tx.replace_message_data(message.key, {**message.data, REPEATED: True})
    about = name_reopened(decision.id, tx.new_id())
    for person in sorted({message.to for message in earlier} - tx.newly_told(decision.id, kind)):
        notify(tx, kind, decision, person, about, data=data)

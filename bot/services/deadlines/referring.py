"""What a body could not decide for want of a quorum, or on a tie, goes to the body above, where its terms say so."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.parsing.letters import beginning
from bot.services.agenda.agenda import WORDS_LIMIT
from bot.services.common.messages import get_body, refresh_result
from bot.services.decisions.funding import sum_written
from bot.services.duties.sending_up import arrive, keep_sent
from bot.services.duties.settled_decisions import SettleDecision, settle_decision
from bot.services.people.parents import parent_here
from bot.services.record.outcomes import ended, opened_again
from storage.facts.between import Asks, SentUp

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction


def settle_and_refer(tx: Transaction, command: SettleDecision) -> bool:
    """Note that nothing of a decision is open here any more, and pass on what was not for this body to decide."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is not None:
        _refer(tx, decision)
    return settle_decision(tx, command)


def _refer(tx: Transaction, decision: Decision) -> None:
    """Put it before the body above, once. What is confidential, or goes outside the workspace, is sent by people."""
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
    if parent is None or any(one.id == decision.id for one in tx.sent_up(body.id)):
        return

    amount = sum_written(decision.amount_pence)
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

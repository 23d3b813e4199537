"""Refer an inquorate or tied decision to the parent body, if the terms require it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.parsing.letters import beginning
from bot.services.agenda.agenda import WORDS_LIMIT
from bot.services.common.decided_alone import get_body
from bot.services.common.messages import refresh_result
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

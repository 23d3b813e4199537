"""Tell a signatory when a decision that they have already let through is disputed, and when that ends."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.messages import notify
from bot.services.people.seats import signing_under
from bot.services.record.disputes import is_stopped

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction


def update_signatories(tx: Transaction, facts: DecisionFacts, *, was_stopped: bool) -> None:
    """Tell the person who signed that a dispute has just begun or ended.

    If the person who signed has left, the current signatories get it too. They also do if the time for a veto passed.
    """
    decision = facts.decision
    signer = facts.signature.person if facts.signature is not None and facts.signature.signed else None
    if signer is None and decision.unopposed_at is None:
        return
    current = signing_under(tx, decision.body, tx.terms_on(decision))
    everyone = sorted({*current, *filter(None, [signer])})
    if is_stopped(tx, facts) is not was_stopped:
        for person in [signer] if signer is not None and signer in current else everyone:
            notify(tx, "signed-disputed", decision, person, f"{decision.id}:{tx.new_id()}")

"""Tell the signatory and the Chair when a decision that was already let through is disputed, and when that ends."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.messages import notify
from bot.services.people.seats import seated_under, signing_under
from bot.services.record.disputes import is_stopped

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction


def update_signatories(tx: Transaction, facts: DecisionFacts, *, was_stopped: bool) -> None:
    """Tell the person who signed, and the Chair, that a dispute has just begun or ended.

    If the person who signed has left, the current signatories get it too. They also do if the time for a veto passed.
    """
    decision, signer = facts.decision, _get_signer(facts)
    if (signer is None and decision.unopposed_at is None) or is_stopped(tx, facts) is was_stopped:
        return
    current = signing_under(tx, decision.body, tx.terms_on(decision))
    people = {signer} if signer is not None and signer in current else {*current, *filter(None, [signer])}
    for person in sorted(people | find_chair_to_tell(tx, facts)):
        notify(tx, "signed-disputed", decision, person, f"{decision.id}:{tx.new_id()}")


def find_chair_to_tell(tx: Transaction, facts: DecisionFacts) -> set[str]:
    """Return the Chair, who acts on a decision once a signatory has let it through."""
    decision, terms = facts.decision, tx.terms_on(facts.decision)
    if terms.chair is None or (_get_signer(facts) is None and decision.unopposed_at is None):
        return set()
    chair = seated_under(tx, decision.body, terms).get(terms.chair)
    return {chair} if chair else set()


def _get_signer(facts: DecisionFacts) -> str | None:
    return facts.signature.person if facts.signature is not None and facts.signature.signed else None

"""Set aside a deputy's vote when one who was named earlier takes the last place that the terms allow."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.acting import get_deputy_limit
from bot.services.common.messages import notify, refresh_card, refresh_deputy_vote, refresh_receipt
from bot.services.record.rules_input import load_facts
from bot.services.record.voteless import find_seats_over_limit

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction

OVER_LIMIT = "over-limit"


def void_displaced_votes(tx: Transaction, decision: Decision) -> None:
    """Void each vote or response that the limit on deputies now excludes, and tell its deputy and their member."""
    terms = tx.terms_on(decision)
    if get_deputy_limit(terms) is None:
        return
    facts = load_facts(tx, decision)
    for seat in sorted(find_seats_over_limit(terms, facts) & facts.responded):
        if facts.consenting:
            response = facts.consensus[seat]
            vote, deputy = response.id, response.person
            tx.end_statement(vote, OVER_LIMIT)
            refresh_deputy_vote(tx, response)
        else:
            ballot = facts.answered[seat]
            vote, deputy = ballot.id, ballot.cast_by
            tx.void_ballots(decision.id, seat, OVER_LIMIT)
            refresh_receipt(tx, ballot)
        tx.log(decision.body, "slack:alternate:displaced", {"of_seat": seat, "vote": vote}, decision=decision.id)
        data = {"ballot": vote, "seat": seat, "why": OVER_LIMIT, "deputy": deputy}
        for person in filter(None, (deputy, facts.holders.get(seat))):
            notify(tx, "ballot-void", decision, person, f"{decision.id}:{vote}", data=data)
            tx.redraw(decision=decision.id, to=person)
        refresh_card(tx, decision)

"""Give a vote back to the member when deputies who were named earlier take all the places that the terms allow."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.acting import get_deputy_limit
from bot.services.common.messages import notify, refresh_card, refresh_deputy_vote, refresh_receipt
from bot.services.record.owing_votes import owing
from bot.services.record.rules_input import load_facts
from bot.services.record.voteless import find_seats_over_limit
from storage.facts import OfferState

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction

OVER_LIMIT = "over-limit"


def apply_deputy_limit(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Act on the limit on deputies after a change in who acts. Return the seats whose member has just been asked."""
    if get_deputy_limit(tx.terms_on(decision)) is None:
        return frozenset()
    asked = _ask_members(tx, decision)
    void_displaced_votes(tx, decision)
    return asked


def _ask_members(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Between meetings, ask each member whose deputy has no place to vote themselves. They are asked once."""
    terms, facts = tx.terms_on(decision), load_facts(tx, decision)
    over = find_seats_over_limit(terms, facts) if facts.room is None else frozenset()
    members = {seat: person for seat, person in owing(terms, facts) if seat in over}
    asked = set()
    for offer in facts.nominations:
        member, about = members.get(offer.seat), f"{offer.id}:{OVER_LIMIT}"
        is_covering = offer.state is OfferState.ACCEPTED and facts.alternates.get(offer.seat) == offer.person
        if member and is_covering and tx.parcel(f"alternate-answered:{about}:{member}") is None:
            notify(tx, "alternate-answered", decision, member, about, data={"nomination": offer.id, "accepted": True})
            tx.redraw(decision=decision.id, to=offer.person)
            asked.add(offer.seat)
    return frozenset(asked)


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

"""Find who represents a kind of contractor on some business: the member in that role, and any deputy for them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.people.on_decision import get_seat_holders
from storage.facts import OfferState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction


def list_deputies(tx: Transaction, decision: Decision) -> list[tuple[str, str]]:
    """Return each seat that has a deputy on a decision, with that deputy."""
    offers = tx.nominations(decision=decision.id)
    return [(offer.seat, offer.person) for offer in offers if offer.state is OfferState.ACCEPTED]


def find_representatives(tx: Transaction, decision: Decision, roles: Collection[str]) -> set[str]:
    """Return who holds or covers these roles on a decision, including a member who votes in another role."""
    if not roles:
        return set()
    electorate = tx.electorate(decision.id)
    seated = [
        *((elector.seat, elector.person) for elector in electorate),
        *get_seat_holders(tx, decision, electorate).items(),
        *list_deputies(tx, decision),
    ]
    return select_in_roles(tx.terms_on(decision), roles, seated)


def select_in_roles(terms: Terms, roles: Collection[str], seated: Iterable[tuple[str, str | None]]) -> set[str]:
    """Return the people in these roles, from pairs of a seat and a person."""
    seats = {seat.id for seat in terms.seats if seat.role in roles}
    return {person for seat, person in seated if person and seat in seats}

"""Find the member's role, if there is one, that the secretary's powers follow at an election. Read-only."""

from __future__ import annotations

from bot.imports.role_words import SECRETARY, find_officer
from bot.rules.terms.parts import Terms
from bot.services.people.on_decision import SECRETARIAT
from storage.transaction import Transaction


def list_secretary_seats(terms: Terms) -> list[str]:
    """Return the single roles that have the same name as the office of secretary."""
    return [seat.id for seat in terms.seats if not seat.kind and find_officer(seat.shown_title) == SECRETARY]


def map_secretary_seats(tx: Transaction, body: str, terms: Terms) -> dict[str, str]:
    """Return those roles with their holders, if the holder has been given the secretary's powers."""
    seats = list_secretary_seats(terms)
    if not seats:
        return {}
    secretaries = tx.officers(body, SECRETARIAT)
    return {seat: who for seat, who in tx.holders(body).items() if who and seat in seats and who in secretaries}

"""Store which organisation's vote someone casts, if their roles would give them two."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.rules.terms.counting_seats import map_rival_seats
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import read_terms
from bot.services.setup.drafts import saved
from storage.facts import Draft
from storage.transaction import Transaction


def map_draft_rivals(tx: Transaction, draft: Draft, terms: Terms | None) -> dict[str, tuple[str, ...]]:
    """Return `map_rival_seats` for a new committee's people or, for a change of rules, today's members."""
    if terms is None:
        return {}
    named = {seat: str(person) for seat, person in draft.seats.items() if person}
    return map_rival_seats(terms, tx.holders(draft.body) if draft.body else named)


def is_each_chosen(rivals: Mapping[str, tuple[str, ...]], chosen: tuple[str, ...]) -> bool:
    return all(len(set(seats).intersection(chosen)) == 1 for seats in rivals.values())


def save_counting_roles(tx: Transaction, draft: Draft, terms: Terms, chosen: tuple[str, ...]) -> tuple[Draft, Terms]:
    """Write the choices into the draft's terms, so that they are approved with them and each vote keeps its own."""
    rivals = map_draft_rivals(tx, draft, terms)
    seats = sorted(seat for own in rivals.values() for seat in own if seat in chosen)
    if not seats:
        return draft, terms
    written = {**draft.terms, "counts_first": seats}
    saved(tx, draft, terms=written)
    return replace(draft, terms=written), read_terms(written, draft.fill)

"""Finds decisions by words that stand in them, however they are written: “sian” finds “Siân”."""

from __future__ import annotations

import unicodedata
from typing import TYPE_CHECKING

from bot.services.people.confidence import decision_told

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import Decision
    from storage.transaction import Transaction


def decisions_with(tx: Transaction, bodies: Iterable[str], words: str, limit: int) -> tuple[Decision, ...]:
    """The newest decisions of these bodies that have every word in their title, text or reference.

    What is confidential is found by those who read it whole.
    """
    wanted = _folded(words).split()
    found: list[Decision] = []
    for ident, *said in tx.said_in_decisions(bodies):
        whole = _folded(" ".join(said))
        if len(found) < limit and all(word in whole for word in wanted):
            decision = tx.decision(ident)
            found += [decision] if decision is not None and decision_told(tx, decision) is decision else []
    return tuple(found)


def _folded(text: str) -> str:
    """Without accents, and with no capitals."""
    return "".join(c for c in unicodedata.normalize("NFKD", text) if not unicodedata.combining(c)).casefold()

"""Old calls that searched decisions and imported decisions separately."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.people.confidence import can_read_decision
from bot.services.read_models.decision_log import Search, choose_bodies, find_imported, find_lines, list_imported
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import Decision
    from storage.facts.earlier import EarlierDecision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierQuery:
    """A search of the imported decisions of the body in `channel`, or else of all the user's bodies."""

    act: Act
    channel: str = ""
    words: str = ""


def earlier_shown(tx: Transaction, query: EarlierQuery) -> tuple[EarlierDecision, ...]:
    return tuple(find_imported(list_imported(tx, choose_bodies(tx, "", query.channel)), Search(words=query.words)))


def decisions_with(tx: Transaction, bodies: Iterable[str], words: str, limit: int) -> tuple[Decision, ...]:
    known = [body for body in map(tx.body, bodies) if body is not None]
    decisions = (tx.decision(line.id) for line in find_lines(tx, known, Search(words=words), limit))
    return tuple(decision for decision in decisions if decision and can_read_decision(tx, decision))

"""Who hears that a member was asked to abstain: the member, with the reason, and whoever asked."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.messages import notify_about_body
from bot.services.common.visibility import WITHHELD
from storage.facts import ItemConflict

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import AgendaItem, Body, Conflict, Decision
    from storage.transaction import Transaction


def tell_abstention(
    tx: Transaction, body: Body, terms: Terms, conflict: Conflict | ItemConflict, title: str, *, over: bool = False
) -> None:
    """`title`: what it is about; `over`: they may vote after all."""
    said = {
        "conflict": conflict.id,
        "on_item": isinstance(conflict, ItemConflict),
        "title": title,
        "by": conflict.raised_by,
        "person": conflict.declared_by,
        "reason": conflict.nature,
        "clause": terms.conflicts.clause,
        "over": over,
    }
    for person in dict.fromkeys((conflict.declared_by, conflict.raised_by)):
        if person is not None:
            mine = person == conflict.raised_by
            notify_about_body(tx, "abstention-asked", body, person, conflict.id, data={**said, "mine": mine}, anew=over)


def called_item(item: AgendaItem) -> str:
    """The same of an agenda item."""
    return item.title if item.confidential is None else WITHHELD


def called(decision: Decision) -> str:
    """What a decision is called where nothing else of it is told."""
    return f"{decision.title} ({decision.ref})" if decision.confidential is None else WITHHELD

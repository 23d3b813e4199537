"""Notify a member that they were asked to abstain, with the reason, and send a copy to the person who asked."""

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
    tx: Transaction,
    body: Body,
    terms: Terms,
    conflict: Conflict | ItemConflict,
    title: str,
    *,
    over: bool,
    lodged: str,
) -> None:
    """Send a request to abstain to the member and to the person who made it.

    `title` names the decision or item. With `over`, the messages are updated to say that the member may vote after all.
    Only the member is told what became of a `lodged` vote.
    """
    data = {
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
            is_requester = person == conflict.raised_by
            own = {"mine": is_requester, **({"lodged": lodged} if lodged and not is_requester else {})}
            notify_about_body(tx, "abstention-asked", body, person, conflict.id, data=data | own, anew=over)


def called_item(item: AgendaItem) -> str:
    """Return an agenda item's title for a message, or a placeholder if it is confidential."""
    return item.title if item.confidential is None else WITHHELD


def called(decision: Decision) -> str:
    """Return a decision's title and reference for a message, or a placeholder if it is confidential."""
    return f"{decision.title} ({decision.ref})" if decision.confidential is None else WITHHELD

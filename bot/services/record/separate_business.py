"""Tell when a bar on one agenda item is not worth mentioning to whoever signs or confirms a motion under another."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.matters.headings import find_motion_scope, find_scope
from bot.services.matters.resemblance import Wording
from bot.services.record.similar_matters import get_wording
from storage.facts import ItemState

if TYPE_CHECKING:
    from bot.services.matters.interests import MatterInterest
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction

_TAKEN = frozenset({ItemState.DONE, ItemState.DEFERRED, ItemState.REFERRED})


def is_separate_business(tx: Transaction, decision: Decision, other: AgendaItem, interest: MatterInterest) -> bool:
    """Return whether a motion keeps to its own item, and the meeting dealt with the other item separately."""
    tabled = tx.tabled(decision.id)
    if tabled is None or other.state not in _TAKEN:
        return False
    own = find_motion_scope(tx, tabled).item
    was_already_listed = not own.late and (own.renamed_at or own.proposed_at) <= interest.declared_at
    is_apart = was_already_listed and _are_listed_apart(tx, own, other) and _keeps_to_item(decision, own, other)
    return is_apart and not _was_moved_from(tx, decision, other)


def _was_moved_from(tx: Transaction, decision: Decision, other: AgendaItem) -> bool:
    """Return whether a motion with this wording or cost was entered under the other item, and then taken back."""
    for removed in tx.removed_motions(decision.body):
        has_same_cost = bool(decision.amount_pence) and removed.amount_pence == decision.amount_pence
        tabled = tx.tabled(removed.id) if has_same_cost or removed.text == decision.text else None
        if tabled is not None and tabled.item == other.id:
            return True
    return False


def _are_listed_apart(tx: Transaction, own: AgendaItem, other: AgendaItem) -> bool:
    """On an agenda from 0.5.0 or earlier, an unnumbered line can look like a part without being one."""
    if other.label and not (own.label or own.heading):
        return False
    return own.id not in {heading.id for heading in find_scope(tx, other).headings}


def _keeps_to_item(decision: Decision, own: AgendaItem, other: AgendaItem) -> bool:
    """Return whether the motion shares a distinctive word with its item's title, and neither does with the other."""
    if not get_wording(decision).shares_particulars(Wording(own.title)):
        return False
    texts = (decision.stored_title, decision.text, own.title)
    return not any(Wording("", text).shares_particulars(get_wording(other)) for text in texts)

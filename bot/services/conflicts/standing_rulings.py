"""Find where an interest currently applies, and check whether changing its ruling needs a reason."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.item_interests import is_item_pending
from bot.services.common.permissions import not_met
from bot.services.matters.interests import find_entry, get_interest_id, list_entries
from bot.services.matters.shared_interests import (
    list_part_matters,
)
from storage.facts import Conflict, Decision, DecisionState

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.facts.record import Ruling
    from bot.rules.terms.parts import Terms
    from storage.facts import AgendaItem, ItemConflict
    from storage.transaction import Transaction


def get_occasion(tx: Transaction, entry: Conflict | ItemConflict) -> Decision | AgendaItem | None:
    return tx.decision(entry.decision) if isinstance(entry, Conflict) else tx.item(entry.item)


def find_pending_entry(tx: Transaction, entry_id: str) -> Conflict | ItemConflict | None:
    """Return the same interest's entry on an open vote or, failing that, on a pending agenda item."""
    entry = find_entry(tx, entry_id)
    occasion = None if entry is None else get_occasion(tx, entry)
    if entry is None or occasion is None:
        return None
    entries = list_entries(tx, occasion.matter, get_interest_id(entry))
    pending = [sibling for sibling in entries if _is_pending(tx, sibling)]
    return min(pending, key=lambda sibling: (not isinstance(sibling, Conflict), sibling.id != entry_id), default=None)


def is_reason_needed(tx: Transaction, matter: str, entry: Conflict | ItemConflict) -> bool:
    """Return whether changing a ruling needs a reason, because it applied to a vote or item that is over."""
    matters = (matter, *list_part_matters(tx, matter))
    entries = [sibling for related in matters for sibling in list_entries(tx, related, get_interest_id(entry))]
    return entry.ruling is not None and any(sibling.ruling and not _is_pending(tx, sibling) for sibling in entries)


def check_reason(
    tx: Transaction, terms: Terms, matter: str, entry: Conflict | ItemConflict, *, ruling: Ruling, reason: str
) -> Finding | None:
    """Return a `Finding` if this would change an earlier occasion's ruling without a reason."""
    if reason or ruling is entry.ruling or not is_reason_needed(tx, matter, entry):
        return None
    return not_met(terms, "ruling-needs-reason", "conflicts")


def _is_pending(tx: Transaction, entry: Conflict | ItemConflict) -> bool:
    occasion = get_occasion(tx, entry)
    if isinstance(occasion, Decision):
        return occasion.state is DecisionState.OPEN
    return occasion is not None and is_item_pending(tx, occasion)

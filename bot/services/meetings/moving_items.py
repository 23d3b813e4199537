"""Work out which items move to the next agenda if a meeting closes now."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.agenda.items import find_imposed_state
from bot.services.agenda.leftovers import CARRIED
from bot.services.agenda.unfinished import is_only_passed_on, is_unfinished
from bot.services.record.outcomes import decided_under, is_unconfirmed, list_motions
from bot.services.record.referrals import list_referrals
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def list_moving(tx: Transaction, meeting: str) -> frozenset[str]:
    """Return their IDs. An item that was deferred until a date is left out, because it may skip the next meeting."""
    return frozenset(item.id for item in tx.items(meeting) if not item.deferred_until and _will_move(tx, item))


def _will_move(tx: Transaction, item: AgendaItem) -> bool:
    if item.kind in (ItemKind.STANDING, ItemKind.DECLARATIONS) or item.state is ItemState.NOT_TAKEN:
        return False
    if item.kind is not ItemKind.MATTER:
        return item.state in CARRIED
    if item.state is ItemState.ACCEPTED and decided_under(tx, item):
        item = replace(item, state=find_imposed_state(tx, item) or ItemState.DONE)
    if item.state is ItemState.DONE and any(is_unconfirmed(tx, motion) for motion in list_motions(tx, item)):
        return bool(list_referrals(tx, item.matter))  # Otherwise it moves only if no one confirms it in time.
    return is_only_passed_on(tx, item) or is_unfinished(tx, item, is_over=True)

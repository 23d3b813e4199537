"""Apply to a meeting's items the corrections that change only what is shown. The audit log has every version."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, TypeVar

from bot.services.record.proposers import map_corrected_support
from storage.facts import Conflict, DecisionState, InError, ItemConflict
from storage.facts.record_corrections import CorrectionState, InterestChange

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping, Sequence

    from bot.services.read_models.items import ItemBrief, PutBrief
    from storage.facts import Sitting
    from storage.facts.record_corrections import RecordCorrection
    from storage.transaction import Transaction

_Interest = TypeVar("_Interest", Conflict, ItemConflict)


def list_applied(tx: Transaction, sitting: Sitting) -> Sequence[RecordCorrection]:
    has_begun = sitting.began_at is not None or sitting.closed_at is not None
    return tx.record_corrections(sitting.meeting, CorrectionState.APPLIED) if has_begun else ()


def correct_items(items: tuple[ItemBrief, ...], applied: Sequence[RecordCorrection]) -> tuple[ItemBrief, ...]:
    """Leave out motions that were never put and interests that were never declared, and correct the proposers."""
    changes = [row.change for row in applied if isinstance(row.change, InterestChange)]
    support = map_corrected_support(applied)
    return tuple(
        _correct_item(item, {change.person for change in changes if change.item == item.item.id}, support)
        if applied
        else item
        for item in items
    )


def _correct_item(item: ItemBrief, people: Collection[str], support: Mapping[str, tuple[str, ...]]) -> ItemBrief:
    motions = (
        replace(
            put,
            conflicts=_keep_declared(put.conflicts, people),
            supported_by=support.get(put.decision.id, put.supported_by),
        )
        for put in item.put
        if _is_kept(item, put)
    )
    return replace(item, put=tuple(motions), declared=_keep_declared(item.declared, people))


def _is_kept(item: ItemBrief, put: PutBrief) -> bool:
    """A motion stays if it is all that keeps the item's notes confidential."""
    motion = put.decision
    is_struck_out = motion.state is DecisionState.WITHDRAWN and motion.correction is not None
    return not is_struck_out or (motion.confidential is not None and item.item.confidential is None)


def _keep_declared(entries: tuple[_Interest, ...], people: Collection[str]) -> tuple[_Interest, ...]:
    return tuple(entry for entry in entries if entry.in_error is not InError.AGREED or entry.declared_by not in people)

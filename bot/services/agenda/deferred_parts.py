"""Defer a heading's undecided parts with it, and bring them back if that deferral is undone."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.services.agenda.items import AFTER_A_VOTE
from bot.services.matters.headings import is_done_with_heading, list_parts
from bot.services.record.decided_parts import find_deciding_motion
from bot.services.record.outcomes import decided_under, ended, list_motions
from bot.services.record.referrals import is_referred, led_to
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

_DEFERRED_KINDS = (ItemKind.MATTER, ItemKind.MINUTES, ItemKind.NOTING)
"""A standing item is never deferred, and a ratification has its own procedure."""


def pass_on_deferral(tx: Transaction, before: AgendaItem, otherwise: ItemState = ItemState.ACCEPTED) -> None:
    """Make an item's parts follow a change to its outcome. `before` is the item as it was.

    If it is no longer deferred, the parts that were deferred with it take the state `otherwise`. If it is no longer
    finished, nor are the parts that were finished with it.
    """
    items = tx.items(before.meeting)
    heading = next(item for item in items if item.id == before.id)
    parts = [part for part in list_parts(items, heading.id) if part.kind in _DEFERRED_KINDS]
    if not parts:
        return
    is_reopened = before.state is ItemState.DONE and heading.state is ItemState.ACCEPTED
    for part in parts:
        is_deferred = _is_deferred_with(tx, heading, part)
        has_followed = part.state is before.state is ItemState.DEFERRED and part.settled_at == before.settled_at
        has_followed = has_followed or (is_reopened and is_done_with_heading(part))
        if not (has_followed or (is_deferred and _is_untaken(part))) or _has_result(tx, part):
            continue
        if is_deferred:
            state = ItemState.DEFERRED
            tx.update_item(part.id, state=state, settled_at=heading.settled_at, deferred_until=heading.deferred_until)
        else:
            state = otherwise
            tx.update_item(part.id, state=state, settled_at=None, deferred_until=None)
        tx.log(part.body, "slack:agenda:item-settled", {"item": part.id, "outcome": state.value, "note": None})


def _is_deferred_with(tx: Transaction, heading: AgendaItem, part: AgendaItem) -> bool:
    """If a vote deferred the heading, it deferred only the parts that it covered."""
    if heading.state is not ItemState.DEFERRED:
        return False
    result = led_to(tx, heading)
    if result is not Result.DEFERRED:
        # Fewer members may be barred from a part than from a motion on them all, so it may still have a quorum.
        return result is not Result.INQUORATE
    votes = (tx.tabled(motion.id) for motion in list_motions(tx, heading) if is_referred(tx, motion))
    return any(vote.covers is None or part.id in vote.covers.split() for vote in votes if vote is not None)


def _is_untaken(part: AgendaItem) -> bool:
    """A part that is done but has no time was only presumed to be, when its write-up was closed."""
    return part.state is ItemState.ACCEPTED or (part.state is ItemState.DONE and part.settled_at is None)


def _has_result(tx: Transaction, part: AgendaItem) -> bool:
    """A meeting that defers a heading after its motion has failed wants to try again, so the parts go with it."""
    deciding = find_deciding_motion(tx, part)
    if deciding and (motion := tx.decision(deciding.decision)) and (outcome := ended(tx, motion)):
        return outcome.result not in (Result.LOST, Result.TIED)
    return decided_under(tx, part) or led_to(tx, part) in AFTER_A_VOTE

"""Open an item from its row on a write-up's agenda."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.common.refusals import refuse_unknown
from bot.services.console.steps import Stage, find_step
from bot.services.meetings.everybody import NobodyDeclared, NobodyDeclares, nobody_declares
from bot.services.meetings.running import ItemTaken, TakeItem, take_item
from bot.services.people.at_meeting import load_meeting
from bot.services.people.confidence import is_item_hidden
from storage.facts import Act

if TYPE_CHECKING:
    from bot.services.common.fields import FieldErrors
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenItem:
    act: Act
    item: str
    to_decide: bool = False
    """Go past the result of its last motion, to where another can be entered or the item deferred."""


def open_item(tx: Transaction, command: OpenItem) -> ItemTaken | Refusal:
    """Make an item the current one, even if it was completed. A question that awaits the actor is never skipped."""
    if is_item_hidden(tx, command.item, command.act.person):
        return refuse_unknown("no-such-meeting-here")
    taken = take_item(tx, TakeItem(act=command.act, item=command.item, reopen=True))
    item = tx.item(command.item)
    if isinstance(taken, Refusal) or item is None or (meeting := load_meeting(tx, item.meeting)) is None:
        return taken
    if command.to_decide:
        step = find_step(tx, meeting)
        if step.stage is Stage.RESULT or (step.stage is Stage.CONFIRMATION and step.actor != command.act.person):
            tx.update_item(item.id, progress=Stage.DISCUSSION.value)
    elif item.progress == Stage.DISCUSSION and not item.motion_text:
        tx.update_item(item.id, progress="")
    return taken


def declare_no_interests(tx: Transaction, command: OpenItem) -> NobodyDeclared | Refusal | FieldErrors:
    """Take the item for declarations, with nothing more to declare."""
    taken = take_item(tx, TakeItem(act=command.act, item=command.item))
    if isinstance(taken, Refusal):
        return taken
    return nobody_declares(tx, NobodyDeclares(act=command.act, meeting=taken.meeting))

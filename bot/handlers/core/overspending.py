"""Tell the person who has just entered spending that it takes its budget below zero."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.handlers.core.unsaved_notes import confirm_about
from bot.services.record.overspending import OverspendingQuery, read_overspending
from bot.views.components.blocks import Message, note
from bot.views.decisions.funding import describe_balance

if TYPE_CHECKING:
    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction


async def read_warning(desk: HandlerContext, tap: Interaction, decision: str, *, is_moved: bool = False) -> str:
    """Return the warning for a decision, or "" if it needs none."""
    balance = await desk.read(read_overspending, OverspendingQuery(act=tap.act, decision=decision, is_moved=is_moved))
    return describe_balance(balance, await desk.words(tap)) if balance else ""


async def confirm_spending(
    desk: HandlerContext, tap: Interaction, decision: str, outcome: str, *, is_moved: bool = False
) -> Answer:
    """Close a form with its outcome and any warning."""
    warning = await read_warning(desk, tap, decision, is_moved=is_moved)
    return await confirm_with_warning(desk, tap, decision, outcome, warning)


async def confirm_with_warning(
    desk: HandlerContext, tap: Interaction, decision: str, outcome: str, warning: str
) -> Answer:
    """The notification leaves out the warning, which may count confidential spending."""
    answer = Message(note([outcome]).text, note([f"{outcome} {warning}".strip()]).blocks)
    return await confirm_about(desk, tap, answer, [decision] if warning else [], answer.text)

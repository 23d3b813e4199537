"""Clears a page's select menu of commands after a choice.

Slack keeps a select's choice while its block ID stays the same, and sends nothing if that choice is made again. So
someone who cancelled a form could not reopen it.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.handlers.core.choices import MARK, list_elements
from bot.views.components.blocks import MENU, get_options
from bot.views.components.form import replace_blocks

if TYPE_CHECKING:
    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction


def list_used_selects(tap: Interaction) -> list[str]:
    """Return the IDs of the blocks in a Slack modal that have a select with the chosen command."""
    if tap.act.via != "button" or tap.act.browser or tap.view.get("type") != "modal":
        return []
    return [
        block["block_id"]
        for block in tap.view.get("blocks") or ()
        for element in list_elements(block)
        if element.get("type") == "static_select" and element.get("action_id") == MENU
        if any(option["value"] == f"{tap.name}|{tap.value}" for option in get_options(element))
    ]


async def clear_used_selects(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the same modal with a new ID for the menu's block, unless the modal has changed since."""
    marks = {name: f"{name}{MARK}{tap.act.request[:12]}" for name in list_used_selects(tap)}
    view = replace_blocks(tap.view, tap.view["blocks"])
    await desk.update_unchanged_modal(replace(tap, marks={**tap.marks, **marks}), view)
    return None

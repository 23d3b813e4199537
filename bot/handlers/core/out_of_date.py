"""The one answer to a button or form that Quorate doesn't know, such as one from an earlier release."""

from __future__ import annotations

from bot.handlers.core.choices import MARK
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.incidents import show_after_button, show_in_form
from bot.handlers.core.interactions import Interaction
from bot.views.components.blocks import LINK_BUTTONS

_TITLE = "title-out-of-date"


def needs_no_handler(tap: Interaction) -> bool:
    """Return whether an action is only a link that Slack has opened, or a change to a field of a form."""
    fields = (block["element"] for block in tap.view.get("blocks") or () if block.get("type") == "input")
    return tap.name in LINK_BUTTONS or any(
        field.get("action_id", "").partition(MARK)[0] == tap.name for field in fields
    )


async def answer_out_of_date(desk: HandlerContext, tap: Interaction) -> Answer:
    """Say that nothing was recorded, and where to go. A form stays open, so that what was typed can be copied."""
    words = await desk.words(tap)
    if tap.act.via == "form":
        return show_in_form(tap, words.say("out-of-date-form"), words, _TITLE, recorded=False)
    await show_after_button(desk, tap, words.say("out-of-date-button"), words, _TITLE)
    return None

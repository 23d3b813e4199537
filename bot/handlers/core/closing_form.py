"""Submit the form that closes a meeting, whether it was run live or written up."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.handlers.core.meeting_answers import respond_to_meeting_form
from bot.rules.facts.findings import Refusal
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.views.components.blocks import Block, section
from bot.views.console.write_up_closing import read_answers
from bot.views.meetings.times import read_times
from bot.views.meetings.untouched_parts import PARTS

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction


async def submit_closing(
    desk: HandlerContext,
    tap: Interaction,
    render: Callable[[HandlerContext, Interaction], Awaitable[Block | None]],
    *,
    is_item_by_item: bool,
) -> Answer:
    """If the items that the form listed have changed, ask again with the form that `render` returns."""
    command = CloseMeeting(
        act=tap.act_on_page,
        meeting=tap.value,
        confirmed=tap.entered("confirmed") == "yes",
        log=tap.entered("log"),
        taken=tap.entered("taken") == "done",
        times=read_times(tap.all_entered),
        write_up=replace(read_answers(tap.all_entered), is_item_by_item=is_item_by_item),
        parts=tap.entered(PARTS),
    )
    result = await desk.run(close_meeting, command)
    if isinstance(result, Refusal) and result.finding.code == "step-changed" and (view := await render(desk, tap)):
        notice = section((await desk.words(tap)).say("write-up-changed"))
        return {"response_action": "update", "view": {**view, "blocks": [notice, *view["blocks"]]}}
    return await respond_to_meeting_form(desk, tap, result, "meeting-closed-done")

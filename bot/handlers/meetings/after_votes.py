"""Slack handler for the button that takes a vote that was not quorate to the next meeting."""

from __future__ import annotations

from bot.handlers.core.answers import render_refusal_page
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.services.agenda.after_votes import BringToMeeting, bring_to_meeting
from bot.services.meetings.dates import DatesQuery, where_to_call
from bot.services.read_models.register import BriefQuery, brief
from bot.views.components import pages
from bot.views.components.blocks import note
from bot.views.console.screen import CALLBACK as RUN_MEETING
from bot.views.meetings.after_votes import brought


async def bring(desk: HandlerContext, tap: Interaction) -> Answer:
    """Put a decision on the next meeting's agenda. Confirm it in the open modal, or else in an ephemeral message."""
    result = await desk.run(bring_to_meeting, BringToMeeting(act=tap.act_on_page, decision=tap.value))
    on_page = tap.act_on_page.on_page
    show = desk.open_modal if tap.view.get("callback_id") == RUN_MEETING else desk.update_modal
    if isinstance(result, Refusal):
        if on_page:
            await show(tap, await render_refusal_page(desk, tap, result.finding))
        return None
    decision = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, outlook=False))
    calls = await desk.read(where_to_call, DatesQuery(act=tap.act, body=decision.body.id)) if decision else ""
    words = await desk.words(tap)
    text, row = brought(result, calls, words)
    if on_page:
        page = pages.receipt(text, words)
        await show(tap, {**page, "blocks": [*page["blocks"], *row]})
    else:
        await desk.send_ephemeral(tap, text, note([text], *row).blocks)
    return None


ACTIONS = {"agenda.bring": bring}

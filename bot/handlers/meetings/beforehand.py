"""Slack handlers for having nothing to declare before a meeting."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    append_meeting_name,
    resolve_meeting,
    show_result_page,
)
from bot.rules.facts.findings import Refusal
from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.read_models.meeting import MeetingBrief


async def nothing(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that the user has no interest to declare for a meeting, and confirm it privately."""
    result = await desk.run(declare_nothing, DeclareNothing(act=tap.act_on_page, meeting=tap.value))
    if not isinstance(result, Refusal):
        await desk.send_ephemeral(tap, (await desk.words(tap)).say("nothing-to-declare-done"))
    await show_result_page(desk, tap, result, "nothing-to-declare-done")
    return None


async def type_nothing(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that the user has nothing to declare for the current or next meeting (`/quorate nothing`)."""
    brief = await resolve_meeting(desk, tap, "meeting.nothing-to-declare")
    if not isinstance(brief, MeetingBrief):
        return brief
    words = await desk.words(tap)
    result = await desk.run(declare_nothing, DeclareNothing(act=tap.act, meeting=brief.meeting.id))
    return (
        None if isinstance(result, Refusal) else append_meeting_name(brief, words.say("nothing-to-declare-done"), words)
    )


ACTIONS = {"meeting.nothing-to-declare": nothing}
VERBS = {"nothing": type_nothing}

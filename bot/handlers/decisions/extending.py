"""Slack handlers for Extend deadline, and `/quorate extend`."""

from __future__ import annotations

from datetime import datetime

from bot.handlers.core.answers import open_decision_modal, render_refusal_page, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import make_decision_command
from bot.rules.facts.findings import Finding
from bot.services.decisions.extending import ExtendVote, ExtensionQuery, VoteExtended, extend_vote, find_extension_limit
from bot.views.components.blocks import note
from bot.views.votes import decision_forms


async def ask_deadline(desk: HandlerContext, tap: Interaction) -> Answer:
    limit = await desk.read(find_extension_limit, ExtensionQuery(act=tap.act, decision=tap.value, channel=tap.channel))
    if isinstance(limit, Finding):
        await desk.open_modal(tap, await render_refusal_page(desk, tap, limit))
    else:
        await open_decision_modal(desk, tap, lambda brief, words: decision_forms.extend(brief, limit, words))
    return None


async def save_deadline(desk: HandlerContext, tap: Interaction) -> Answer:
    command = ExtendVote(act=tap.act, decision=tap.value, date=tap.entered("date"), time=tap.entered("time"))
    result = await desk.run(extend_vote, command)
    if not isinstance(result, VoteExtended):
        return await respond_to_form(desk, tap, result, "extend-done")
    words = await desk.words(tap)
    lines = [words.say("extend-done", moment=words.deadline(datetime.fromisoformat(result.closes_at), result.zone))]
    if result.passed_meeting:
        day = words.due(datetime.fromisoformat(result.passed_meeting), result.zone)
        lines.append(words.say("extend-passes-meeting", date=day))
    return await desk.confirm(tap, note(lines))


ACTIONS = {"decision.extend": ask_deadline}
VIEWS = {"decision.extend": save_deadline}
VERBS = {"extend": make_decision_command(ask_deadline)}

"""Slack handler for Send reminder in Vote details, and on a warning about the quorum."""

from __future__ import annotations

from bot.handlers.core.answers import render_refusal_page
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.votes.own_vote import update_details
from bot.rules.facts.findings import Refusal
from bot.services.decisions.reminding import RemindNow, remind_now
from bot.text import person
from bot.views.components.blocks import note


async def remind(desk: HandlerContext, tap: Interaction) -> Answer:
    """Remind everyone who has not voted, and say who they were."""
    result = await desk.run(remind_now, RemindNow(act=tap.act_on_page, decision=tap.value))
    if isinstance(result, Refusal):
        if tap.view:  # Otherwise the refusal comes as a message.
            await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
        return None
    words = await desk.words(tap)
    people = words.listing(person(reminded) for reminded in result.people)
    outcome = words.say("reminded-now", people=people)
    if tap.view:
        await update_details(desk, tap, outcome=outcome)
    else:
        confirmation = note([outcome])
        await desk.send_ephemeral(tap, confirmation.text, confirmation.blocks)
    return None


ACTIONS = {"vote.remind": remind}

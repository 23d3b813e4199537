"""One tap reminds everybody who has not answered; the page then says who was reminded."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.services.decisions.reminding import RemindNow, remind_now
from bot.services.read_models.register import BriefQuery, brief
from bot.text import person
from bot.views.components import pages


async def remind(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(remind_now, RemindNow(act=tap.act_on_page, decision=tap.value))
    said = await desk.words(tap)
    if isinstance(result, Refusal):
        about = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, outlook=False))
        page = pages.refusal(result.finding, about.terms if about else None, said)
    else:
        people = said.listing(person(one) for one in result.people)
        page = pages.receipt(said.say("reminded-now", count=len(result.people), people=people), said)
    await desk.update_modal(tap, page)
    return None


ACTIONS = {"vote.remind": remind}

"""The secretary asks the members to name a deputy for an absent Chair, and they answer."""

from __future__ import annotations

from bot.handlers.core.answers import respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Finding
from bot.services.alternates.members_choice import (
    AnswerProposedDeputy,
    ProposeDeputy,
    answer_proposed_deputy,
    propose_deputy,
    read_proposing_form,
)
from bot.views.components import pages
from bot.views.people.members_choice import render_form


async def open_form(desk: HandlerContext, tap: Interaction) -> Answer:
    brief = await desk.read(read_proposing_form, ProposeDeputy(act=tap.act, body=tap.value))
    words = await desk.words(tap)
    if isinstance(brief, Finding):
        await desk.open_modal(tap, pages.page(words, "refusal", [words.reason(brief, None)]))
    else:
        await desk.open_modal(tap, render_form(brief, words))
    return None


async def submit(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(propose_deputy, ProposeDeputy(act=tap.act, body=tap.value, person=tap.entered("person")))
    return await respond_to_form(desk, tap, result, "deputy-proposal-sent")


async def answer(desk: HandlerContext, tap: Interaction) -> Answer:
    body, _, request = tap.value.partition(" ")
    command = AnswerProposedDeputy(act=tap.act, body=body, proposal=request, agrees=tap.name == "deputy.agree")
    await desk.run(answer_proposed_deputy, command)
    return None


ACTIONS = {"deputy.propose": open_form, "deputy.agree": answer, "deputy.disagree": answer}
VIEWS = {"deputy.propose": submit}

"""The form in which the Chair names a member to stand in on a vote between meetings."""

from __future__ import annotations

from bot.handlers.core.answers import make_modal_handler, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.services.alternates.vote_stand_ins import NameVoteStandIn, name_vote_stand_in
from bot.text import person
from bot.views.votes.stand_ins import render_form


async def submit_form(desk: HandlerContext, tap: Interaction) -> Answer:
    command = NameVoteStandIn(act=tap.act, decision=tap.value, person=tap.entered("member"))
    result = await desk.run(name_vote_stand_in, command)
    return await respond_to_form(desk, tap, result, "stand-in-done", who=person(command.person))


ACTIONS = {"stand-in.name": make_modal_handler(render_form)}
VIEWS = {"stand-in.name": submit_form}

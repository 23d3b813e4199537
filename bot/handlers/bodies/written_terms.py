"""Slack handlers for reading a committee's terms of reference, and for adding guidance to them."""

from __future__ import annotations

from bot.handlers.core.answers import respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.services.bodies.guidance import EnterGuidance, enter_guidance
from bot.services.bodies.members import MembersQuery, members
from bot.views.bodies import guidance
from bot.views.bodies.written_terms import nobody, written_terms
from bot.views.components import pages
from bot.views.people.members import which_body

READ = "terms.read"


async def read(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show a committee's terms of reference, from `/quorate clauses` or a button. If several match, ask which."""
    body = tap.value if tap.name == READ else ""
    briefs = await desk.read(members, MembersQuery(act=tap.act, channel=tap.channel, body=body))
    words = await desk.words(tap)
    if len(briefs) == 1:
        await desk.open_modal(tap, written_terms(briefs[0], words))
    else:
        choices = [(brief.body.id, brief.body.name) for brief in briefs]
        await desk.open_modal(tap, which_body(choices, READ, words) if briefs else nobody(words))
    return None


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for entering guidance, as a link or as text."""
    briefs = await desk.read(members, MembersQuery(act=tap.act, body=tap.value))
    words = await desk.words(tap)
    await desk.open_modal(tap, guidance.entering(briefs[0], words) if briefs else pages.not_found(words))
    return None


async def enter(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the submitted guidance."""
    title = tap.entered("title") or tap.entered("which")
    command = EnterGuidance(act=tap.act, body=tap.value, title=title, words=tap.entered("words"))
    result = await desk.run(enter_guidance, command)
    return await respond_to_form(desk, tap, result, "guidance-done")


ACTIONS = {"terms.read": read, "guidance.enter": ask}
VIEWS = {"guidance.enter": enter}
VERBS = {"clauses": read}

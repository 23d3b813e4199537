"""Reading a body's terms of reference, for everybody who belongs to it."""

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
    """`/quorate clauses`, or a button: of the body whose channel this is, or of one of one's bodies."""
    body = tap.value if tap.name == READ else ""
    found = await desk.read(members, MembersQuery(act=tap.act, channel=tap.channel, body=body))
    said = await desk.words(tap)
    if len(found) == 1:
        await desk.open_modal(tap, written_terms(found[0], said))
    else:
        several = [(one.body.id, one.body.name) for one in found]
        await desk.open_modal(tap, which_body(several, READ, said) if found else nobody(said))
    return None


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Where guidance can be read, or its text."""
    found = await desk.read(members, MembersQuery(act=tap.act, body=tap.value))
    said = await desk.words(tap)
    await desk.open_modal(tap, guidance.entering(found[0], said) if found else pages.not_found(said))
    return None


async def enter(desk: HandlerContext, tap: Interaction) -> Answer:
    title = tap.entered("title") or tap.entered("which")
    command = EnterGuidance(act=tap.act, body=tap.value, title=title, words=tap.entered("words"))
    result = await desk.run(enter_guidance, command)
    return await respond_to_form(desk, tap, result, "guidance-done")


ACTIONS = {READ: read, "guidance.enter": ask}
VIEWS = {"guidance.enter": enter}
VERBS = {"clauses": read}

"""`/quorate publish`: whether what a body decides may be published."""

from __future__ import annotations

from bot.handlers.core.answers import render_refusal_page
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.services.bodies.publishing import PublicQuery, SetPublic, set_public, to_publish
from bot.views.bodies import publishing as views


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """What would be public, and how it stands now."""
    bodies = await desk.read(to_publish, PublicQuery(act=tap.act, channel=tap.channel))
    await desk.open_modal(tap, views.page(bodies, await desk.words(tap)))
    return None


async def choose(desk: HandlerContext, tap: Interaction) -> Answer:
    """One tap; the page is drawn anew."""
    public = tap.name == "publish.start"
    result = await desk.run(set_public, SetPublic(act=tap.act, body=tap.value, public=public))
    if isinstance(result, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
        return None
    said = await desk.words(tap)
    bodies = await desk.read(to_publish, PublicQuery(act=tap.act, channel=tap.channel))
    await desk.update_modal(tap, views.page(bodies, said, first=said.say("publish-done")))
    return None


ACTIONS = {"publish.start": choose, "publish.stop": choose}
VERBS = {"publish": ask}

"""A body without a file of its terms answers ten questions, and goes on with what is written from them."""

from __future__ import annotations

from bot.handlers.bodies.founding_steps import after, under
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.services.common.fields import FieldErrors
from bot.services.read_models.drafts import DraftQuery, draft_brief
from bot.services.setup.drafts import ASKED, as_kept, choose_terms
from bot.terms.asked.first_terms import first_terms
from bot.terms.asked.questions import Answers, understood
from bot.terms.strict_yaml import read_yaml


async def write(desk: HandlerContext, tap: Interaction) -> Answer:
    """The first terms, as `quorate new-terms` writes them; in the language in which the questions were read."""
    said = await desk.words(tap)
    usual = {name: said.say(f"asked-{name}.usual") for name in ("name", "members")}
    found = understood(under(tap, "asked"), usual)
    if not isinstance(found, Answers):
        return await after(desk, tap, FieldErrors(errors={f"asked.{name}": one for name, one in found.items()}), "")
    brief = await desk.read(draft_brief, DraftQuery(act=tap.act, draft=tap.value))
    data = read_yaml(first_terms(found, said), "terms").data
    command = as_kept(brief.draft if brief else None, tap.act, tap.value, source=ASKED, terms=data)
    return await after(desk, tap, await desk.run(choose_terms, command), "people")


VIEWS = {"setup.questions": write}

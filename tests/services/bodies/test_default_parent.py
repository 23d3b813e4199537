"""Set-up says which parent committee applies if none is chosen."""

from bot.services.briefs.setup import DraftQuery, draft_brief
from bot.text import words
from bot.views.bodies.activation import review
from tests.support.services.bodies.founding import ready
from tests.support.services.world import SECRETARY, terms_data


async def test_the_check_names_the_parent_that_a_blank_answer_means(world):
    draft = await ready(world)

    async def check():
        return str(review(await world.ask(draft_brief, DraftQuery, SECRETARY, draft=draft), (), words()))

    assert "Reports to" not in await check()
    await world.adopt(key="pcpg", name="Planning Group", channel="C0PCPG", terms=terms_data())
    assert "Reports to: Planning Group, which these rules name as the parent committee" in await check()

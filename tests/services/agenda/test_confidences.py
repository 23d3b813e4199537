"""An item that is kept among the members: who marks it, and what else bears its name."""

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.risks import MarkMatter, MattersQuery, mark_matter, matters
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.result import result
from tests.support.services.meeting_world import LEAD, add, called, look
from tests.support.services.world import ATTENDING, PEOPLE, SEATS, refused

GP, FINANCE = PEOPLE["gp"], ATTENDING["finance"]


@pytest.fixture
async def brought(world):
    """An item that a member has brought."""
    meeting = await called(world)
    return meeting, (await add(world, meeting, by="gp", title="Posts at the hub")).item


async def marks(world, item, by, reason="It names staff."):
    return await world.do(keep_confidential, KeepConfidential, by, item=item, reason=reason)


async def test_whoever_brought_it_or_runs_the_meeting_marks_it_and_takes_that_back(world, brought):
    _, item = brought
    for person in (PEOPLE["dental"], FINANCE):
        refused(await marks(world, item, person), "not-your-item")
    for person in (GP, LEAD):
        assert (await marks(world, item, person)).confidential
        assert not (await marks(world, item, person, reason="")).confidential


async def test_a_risk_that_bears_its_name_is_read_by_the_members_alone(world, brought):
    meeting, item = brought
    await marks(world, item, GP)
    facts = {"body": world.body, "calls": "risk", "item": item, "person": FINANCE}
    await world.do(mark_matter, MarkMatter, GP, **facts)
    (told,) = await world.parcels("matter-marked")
    assert told["data"]["title"] == "A confidential matter"
    read = {who: repr(await world.ask(matters, MattersQuery, who, body=world.body)) for who in (GP, FINANCE)}
    assert ["Posts at the hub" in one for one in read.values()] == [True, False]
    assert "Posts at the hub" not in repr(await look(world, meeting))


async def test_in_its_place_others_read_that_there_is_one_in_their_own_language(world):
    decision = await world.opened(title="Posts at the hub", confidential="It names staff.")
    await world.votes(decision, SEATS)
    await world.close(decision)
    brief = await world.brief(decision)
    for language, reason in (("en", "Confidential: It names staff."), ("cy", "Cyfrinachol: It names staff.")):
        for drawn in (card(brief, words(language)), result(brief, words(language))):
            shown = f"{drawn.text} {drawn.blocks}"
            assert reason in shown
            assert brief.decision.ref in shown
            assert "hub" not in shown
        assert str(result(brief, words(language)).blocks).count(reason) == 1

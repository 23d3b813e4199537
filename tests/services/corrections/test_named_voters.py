"""A corrected count names the people who were in the room."""

import pytest

from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.text import words
from bot.views.corrections.wording import describe_change
from tests.support.services.alternates import naming
from tests.support.services.corrections.correcting import voted
from tests.support.services.meeting_world import here
from tests.support.services.meetings.proxy_world import ask_to_ratify, count_hands, plan, plan_ratification, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, SECRETARY
from tests.support.services.write_up_world import finish_meeting


@pytest.mark.parametrize("is_ratification", [False, True])
async def test_a_corrected_count_names_the_deputy_who_voted(world, is_ratification):
    if is_ratification:
        decision, meeting, _ = await plan_ratification(world)
    else:
        meeting, item, _ = await plan(world)
    await naming.answer(world, await naming.name(world, scope="meeting", meeting=meeting))
    await start(world, meeting, 9)
    accepted(await here(world, meeting, COLLEAGUE))
    if is_ratification:
        accepted(await ask_to_ratify(world, decision))
    else:
        decision = await count_hands(world, meeting, item)
    await finish_meeting(world, meeting)

    brief = await world.ask(read_correcting, CorrectingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    _, in_favour, against = describe_change(brief, voted(decision, lead="for", dental="against"), words())
    assert "(deputy for" not in in_favour
    assert "(deputy for" in against
    assert COLLEAGUE in against

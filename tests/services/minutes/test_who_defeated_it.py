"""The explanation in Slack and the minutes both name the partner that kept a motion from being carried."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.meetings.chairing import Begin, begin
from bot.text import words
from bot.views.papers.minutes import minutes
from bot.views.votes.explanation import explanation
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.support.services.meeting_world import HELD, add, close, here, look, put
from tests.support.views.reading import read


@pytest.mark.parametrize(
    ("language", "expected"),
    [("en", "No vote in favour came from City Council"), ("cy", "Heb bleidleisio o blaid: ")],
)
async def test_the_partner_that_voted_against_is_named(world, language, expected):
    meeting, _ = await partners(world)
    item = (await add(world, meeting, CHIEF, title="Pooled budget")).item
    world.now = HELD
    await world.do(begin, Begin, CHIEF, meeting=meeting)
    for person in (COUNCIL, FINANCE):
        await here(world, meeting, person)
    decision = (await put(world, meeting, by=CHIEF, item=item)).decision
    await world.vote(decision, FINANCE)
    await world.vote(decision, COUNCIL, Choice.AGAINST)
    await close(world, decision, CHIEF)
    assert expected in "\n".join(read(explanation(await world.brief(decision, CHIEF), words(language))["blocks"]))
    assert expected in repr(minutes(await look(world, meeting, CHIEF), words(language)))
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()

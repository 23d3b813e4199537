"""An interest declared on an agenda item stands there, with its ruling, where the item is taken, decided and minuted."""

import json

import pytest

from bot.rules.facts.record import Ruling
from bot.services.meetings.running import TakeItem, take_item
from bot.text import words
from bot.views.minutes.minutes import minutes
from tests.support.services.conflicts.item_conflicts import declare, item_of, rule
from tests.support.services.meeting_world import LEAD, gathered, look
from tests.support.views.meetings.consoles import motion_step, read_screen

SAID = "Interests declared: Person U03 (ruling awaited)."
RULED = "Interests declared: Person U03 (can speak only)."
SAY = words()


def shown(page):
    return json.dumps(page, ensure_ascii=False)


@pytest.fixture
async def taken(world):
    """The item on which somebody declared is being taken."""
    meeting = await gathered(world)
    item = await item_of(world, meeting)
    declared = await declare(world, item)
    await world.do(take_item, TakeItem, LEAD, item=item)
    return meeting, declared


async def pages_of(world, meeting, reader=LEAD):
    brief = await look(world, meeting, reader)
    return (
        shown(await read_screen(world, meeting, reader)),
        shown(motion_step(brief, brief.current, SAY)),
        shown(minutes(brief, SAY)),
    )


async def test_it_stands_where_the_item_is_taken_decided_and_minuted(world, taken):
    meeting, declared = taken
    screen, form, minuted = await pages_of(world, meeting)
    assert "has declared a financial interest" in screen
    assert SAID in form
    assert "No ruling was recorded." in minuted
    await rule(world, declared, Ruling.SPEAK)
    *screens, minuted = await pages_of(world, meeting)
    assert all(RULED in page for page in screens)
    assert "could speak but not vote." in minuted

"""An item that is deferred to a later day skips the meetings before it, however many there are."""

from datetime import timedelta

import pytest

from bot.services.console.commands import FinishItem, finish_item
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from storage.facts import ItemState
from tests.support.services.meeting_world import HELD, LEAD, called, gathered, matters
from tests.support.services.secrecy.months import accepted


async def defer(world, days):
    meeting = await gathered(world)
    first, second = await matters(world, meeting)
    accepted(await world.do(finish_item, FinishItem, LEAD, item=second.id))
    until = (HELD + timedelta(days=days)).date().isoformat()
    return (
        meeting,
        first,
        await world.do(finish_item, FinishItem, LEAD, item=first.id, outcome=ItemState.DEFERRED, until=until),
    )


async def close(world, meeting):
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))


@pytest.mark.parametrize(("days", "returns_at"), [(40, 4), (10, 1), (11, 2), (9, 1)])
async def test_it_returns_at_the_first_meeting_on_or_after_its_day(world, days, returns_at):
    """Each meeting is called only after the one before has closed, ten days apart."""
    meeting, item, _ = await defer(world, days)
    await close(world, meeting)
    for number in range(1, returns_at + 1):
        held = HELD + timedelta(days=10 * number)
        later = await called(world, date=held.date().isoformat(), matters="Other news")
        world.now = held
        accepted(await world.do(begin, Begin, LEAD, meeting=later))
        assert (item.title in [entry.title for entry in await matters(world, later)]) is (number == returns_at)
        await close(world, later)


@pytest.mark.parametrize(("days", "is_refused"), [(-1, True), (0, True), (1, False)])
async def test_the_day_must_be_after_the_meeting(world, days, is_refused):
    _, _, result = await defer(world, days)
    assert ("until" in getattr(result, "errors", ())) is is_refused

"""After a split vote, the partners can try a compromise under the same item (PMG 4.3)."""

import pytest

from bot.services.console.commands import SetProgress, change_progress
from bot.services.console.steps import Stage
from bot.services.meetings.running import TakeItem, take_item
from tests.services.agenda.helpers.leftovers import refused_once
from tests.services.agenda.helpers.unfinished import AGAINST, FOR, finish, list_business, vote_on
from tests.services.meetings.helpers.meeting_others import CHIEF, not_agreed
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import MEETING


@pytest.mark.parametrize(
    ("votes", "result", "is_on_next_agenda"),
    [((FOR, FOR), "carried", False), ((FOR, AGAINST), "referred", True), ((), "", True)],
)
async def test_only_an_agreed_compromise_takes_the_matter_off_the_next_agenda(world, votes, result, is_on_next_agenda):
    first, second, item = await refused_once(world)
    accepted(await world.do(change_progress, SetProgress, CHIEF, item=item, stage=Stage.DISCUSSION))
    if votes:
        assert await vote_on(world, first, item, *votes) == result
    await finish(world, first)
    assert bool(await list_business(world, second)) is is_on_next_agenda


async def test_a_failed_compromise_is_not_a_second_attempt_and_one_can_follow_the_second(world):
    first, second, item = await refused_once(world)
    accepted(await world.do(take_item, TakeItem, CHIEF, item=item, reopen=True))
    assert await vote_on(world, first, item, FOR, AGAINST) == "referred"
    await finish(world, first)
    (again,) = await list_business(world, second)
    assert (await not_agreed(world, second, again.id, MEETING)).result == "disputed"
    accepted(await world.do(take_item, TakeItem, CHIEF, item=again.id, reopen=True))
    assert await vote_on(world, second, again.id, FOR, FOR) == "carried"

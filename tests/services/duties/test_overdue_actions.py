"""The owner of an overdue action is reminded on the first working day of each week."""

from copy import deepcopy
from datetime import date

import pytest

from tests.support.services.deciding import adopt
from tests.support.services.reminded import (
    cancel_first_meeting,
    day,
    digests,
    done,
    entered,
    give,
    goes_to,
    jumps_to,
    london,
)
from tests.support.services.world import PEOPLE, SECRETARY, terms_data

GP = PEOPLE["gp"]


async def list_days(world, key, person, after):
    return [on for who, kind, on in await entered(world, key) if (who, kind) == (person, "owner") and on >= after]


@pytest.mark.parametrize("owner", [GP, SECRETARY])
async def test_the_owner_hears_once_a_week_until_it_is_done(world, owner):
    """Monday 28 December is a bank holiday."""
    key = await give(world, owner, due=day(16))
    await cancel_first_meeting(world)
    world.now = london(12, 16)
    await goes_to(world, london(1, 11, year=2027))
    await done(world)
    await jumps_to(world, london(1, 18, year=2027))
    assert await list_days(world, key, owner, day(17)) == [day(21), day(29), date(2027, 1, 4), date(2027, 1, 11)]


@pytest.mark.parametrize(("due", "days"), [(13, [14]), (14, [])])
async def test_an_action_is_not_overdue_on_its_due_date(world, due, days):
    world.now = london(12, 12)
    key = await give(world, GP, due=day(due))
    await goes_to(world, london(12, 14))
    assert await list_days(world, key, GP, day(12)) == list(map(day, days))


async def test_old_actions_wait_for_monday_and_share_one_digest_even_after_downtime(world):
    await jumps_to(world, world.now)
    keys = [await give(world, GP, due=day(1, month), ident=f"A{month}") for month in (3, 6, 9)]
    await cancel_first_meeting(world)
    await goes_to(world, london(11, 30))
    await jumps_to(world, london(12, 22, 12))
    assert list(await digests(world, GP)) == ["2026-11-30", "2026-12-22"]
    for key in keys:
        assert await list_days(world, key, GP, day(1, 1)) == [day(30, 11), day(22)]


async def test_terms_with_their_own_interval_for_actions_keep_it(world):
    terms = deepcopy(terms_data())
    terms["ladder"]["of"]["action"] = {"again": 28}
    await adopt(world, terms)
    key = await give(world, GP, due=day(25, 11))
    await goes_to(world, london(11, 30))
    assert await list_days(world, key, GP, day(26, 11)) == []

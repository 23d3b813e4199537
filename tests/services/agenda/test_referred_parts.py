"""A referral can be continued under its item's heading or parts (PMG 4.3), and nothing passes between the parts."""

import pytest

from bot.services.agenda.sub_items import set_heading
from bot.services.matters.interests import has_interest
from bot.services.meetings.running import sort_unfinished
from bot.services.participants.meeting_roles import load_meeting
from tests.services.agenda.helpers.referrals import AGREE, REFUSE, SPLIT, Partnership
from tests.services.agenda.helpers.unfinished import finish, list_titles
from tests.services.conflicts.helpers.heading_interests import declare
from tests.services.meetings.helpers.meeting_others import CHIEF, FINANCE
from tests.support.services.meeting_world import add
from tests.support.services.world import Query, refused


@pytest.fixture
async def group(world):
    """The meeting to which a split on "beds" has returned."""
    partnership = Partnership(world)
    await partnership.begin()
    await partnership.vote("beds", SPLIT)
    assert await partnership.comes_back()
    return partnership


async def add_item(group, title):
    return (await add(group.world, group.meetings[0], CHIEF, title=title)).item


async def place(world, part, heading):
    def move(tx, _):
        set_heading(tx, tx.item(part), tx.item(heading))

    await world.store.run(move, Query(act=world.act(CHIEF, "")))


async def go_to_relative(group, relative):
    """Give the returned item a new part or heading, and take that."""
    returned = group.item
    group.item = await add_item(group, "Hospital capacity")
    await place(group.world, *((group.item, returned) if relative == "part" else (returned, group.item)))


@pytest.mark.parametrize("relative", ["part", "heading"])
@pytest.mark.parametrize(("votes", "result"), [(SPLIT, "disputed"), (AGREE, "carried"), (REFUSE, "lost")])
async def test_a_continuation_is_the_second_attempt_and_ends_the_referral(world, group, relative, votes, result):
    await go_to_relative(group, relative)
    assert await group.vote("fewer beds", votes, "beds") == result
    assert "Winter schemes" in await list_titles(world, group.meetings[0])
    assert await group.list_disputes() == ["fewer beds"] * (result == "disputed")
    assert not await group.comes_back()


@pytest.mark.parametrize("relative", ["part", "heading"])
async def test_a_separate_motion_leaves_the_referral(world, group, relative):
    await go_to_relative(group, relative)
    assert await group.vote("a car", SPLIT) == "referred"
    await finish(world, group.meetings[0])
    assert "Winter schemes" in await list_titles(world, group.meetings[1])


@pytest.mark.parametrize("relative", ["part", "heading"])
async def test_a_continuation_passes_no_interest_to_another_part(world, group, relative):
    returned = group.item
    await go_to_relative(group, relative)
    part, heading = (group.item, returned) if relative == "part" else (returned, group.item)
    other = await add_item(group, "Transport")
    await place(world, other, heading)
    await declare(world, part, FINANCE)
    motion = (await group.submit("fewer beds", replaces=group.ids["beds"], covers=())).decision
    assert [entry.declared_by for entry in await world.look(lambda tx: tx.conflicts(motion))] == [FINANCE]
    assert not await world.look(lambda tx: has_interest(tx, tx.item(other).matter, FINANCE))


async def test_a_part_cannot_continue_what_its_heading_has_in_dispute(group):
    await group.vote("fewer beds", SPLIT, "beds")
    await group.vote("a car", SPLIT)
    assert await group.comes_back()
    await go_to_relative(group, "part")
    refused(await group.answer("two beds", "fewer beds"), "still-in-dispute")


async def test_a_returned_heading_is_not_called_unreached_once_its_part_is_decided(world, group):
    def list_unreached(tx):
        return sort_unfinished(tx, load_meeting(tx, group.meetings[0], lock=False), CHIEF).formal

    heading = group.item
    await go_to_relative(group, "part")
    assert heading in await world.look(list_unreached)
    await group.vote("fewer beds", AGREE, "beds")
    assert heading not in await world.look(list_unreached)

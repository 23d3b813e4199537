"""A bar on an item that was only discussed or deferred is not mentioned on the meeting's unrelated payments."""

from datetime import timedelta

import pytest

from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.console.changing_motions import RemoveMotion, remove_motion
from bot.services.console.commands import FinishItem, finish_item
from bot.services.meetings.agenda_editing import EditItem, RemoveItem, edit_item, remove_item
from storage.facts import ItemState
from tests.services.conflicts.sidesteps import (
    OTHER_ITEM,
    REWORDED,
    pick_notes,
    plan,
    read_notes,
    spend,
)
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import matters
from tests.support.services.meetings.proxy_world import start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, SIGNATORY
from tests.support.services.write_up_world import finish_meeting

AGENDA = "5. Minibus\n6. Website"
WEBSITE = {"title": "Hosting", "text": "That we renew the website."}


async def finish(world, item, outcome=ItemState.DEFERRED):
    accepted(await world.do(finish_item, FinishItem, SECRETARY, item=item.id, outcome=outcome))


@pytest.mark.parametrize("outcome", [ItemState.DONE, ItemState.DEFERRED])
async def test_the_line_goes_once_the_other_item_is_dealt_with(world, outcome):
    meeting, minibus, website = await plan(world, AGENDA)
    await start(world, meeting, 9)
    motion = await spend(world, meeting, website, **WEBSITE)
    assert await read_notes(world, motion) == [OTHER_ITEM]
    await finish(world, minibus, outcome)
    await finish_meeting(world, meeting)
    assert pick_notes(*await Inbox(world, "signature-request").texts(SIGNATORY)) == []


@pytest.mark.parametrize(
    "text", [REWORDED["text"], "That we renew the website, print leaflets, hire a driver and insure the minibus."]
)
async def test_a_motion_that_strays_from_its_item_keeps_the_line(world, text):
    meeting, minibus, website = await plan(world, AGENDA)
    await start(world, meeting, 9)
    await finish(world, minibus)
    assert await read_notes(world, await spend(world, meeting, website, text=text)) == [OTHER_ITEM]


@pytest.mark.parametrize("is_renamed", [False, True])
async def test_an_item_that_is_added_or_renamed_after_the_declaration_keeps_the_line(world, is_renamed):
    meeting, minibus, report = await plan(world, "Minibus\nFinance report")
    world.now += timedelta(minutes=1)
    if is_renamed:
        accepted(await world.do(edit_item, EditItem, SECRETARY, item=report.id, title="Vehicle"))
    else:
        accepted(await world.do(add_item, AddItem, SECRETARY, meeting=meeting, title="Vehicle"))
    await start(world, meeting, 9)
    await finish(world, minibus)
    *_, vehicle = await matters(world, meeting)
    assert await read_notes(world, await spend(world, meeting, vehicle)) == [OTHER_ITEM]


async def test_a_removed_item_keeps_the_line(world):
    meeting, minibus, vehicle = await plan(world, "5. Minibus\n6. Vehicle")
    accepted(await world.do(remove_item, RemoveItem, SECRETARY, item=minibus.id))
    await start(world, meeting, 9)
    (note,) = await read_notes(world, await spend(world, meeting, vehicle))
    assert note.startswith(OTHER_ITEM)


async def test_a_motion_under_the_items_heading_keeps_the_line(world):
    meeting, heading, minibus, van = await plan(world, "5. Vehicles\n5.1 Minibus\n5.2 Van")
    await start(world, meeting, 9)
    await finish(world, minibus)
    assert await read_notes(world, await spend(world, meeting, heading, covers=(van.id,))) == [OTHER_ITEM]


@pytest.mark.parametrize(
    ("under", "first", "notes"),
    [
        (0, {**WEBSITE, "amount": "500"}, [OTHER_ITEM]),
        (0, {"amount": "900"}, [OTHER_ITEM]),
        (0, {"amount": "500"}, []),
        (1, {**WEBSITE, "amount": "900"}, []),
    ],
)
async def test_a_motion_that_was_first_entered_under_the_other_item_keeps_the_line(world, under, first, notes):
    meeting, *items = await plan(world, AGENDA)
    await start(world, meeting, 10)
    slip = await spend(world, meeting, items[under], is_in_slack=False, **first)
    accepted(await world.do(remove_motion, RemoveMotion, SECRETARY, decision=slip))
    await finish(world, items[0])
    assert await read_notes(world, await spend(world, meeting, items[1], **WEBSITE, amount="900")) == notes

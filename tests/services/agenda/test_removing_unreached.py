"""Business that was not reached can be removed from the next agenda, and its bars still count."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel, Ruling
from bot.services.agenda.adding_items import LeaveOut, leave_out
from bot.services.briefs.interest_notes import Reason, list_interest_notes
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.agenda_editing import RemoveItem, remove_item
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from storage.facts import ItemState
from tests.support.services.meeting_world import LEAD, attended, called, gathered, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, refused

URGENT = {"channel": Channel.URGENT, "reason": "The freezer has failed.", "date": "", "time": ""}
WINTER, FLU = "Winter pressures", "Flu clinics"


async def list_open(world, meeting):
    return {item.title: item.id for item in await matters(world, meeting) if item.state is ItemState.ACCEPTED}


async def move_on(world, meeting):
    """Close a meeting, and return the next."""
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    await called(world, date=(world.now + timedelta(days=10)).date().isoformat(), matters="")
    return await world.look(lambda tx: tx.meetings(world.body, after=tx.meeting(meeting).held_at)[0].id)


async def start(world, meeting):
    world.now = await world.look(lambda tx: tx.meeting(meeting).held_at)
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting)


async def remove(world, meeting, title, by=SECRETARY):
    return await world.do(remove_item, RemoveItem, by, item=(await list_open(world, meeting))[title])


async def rule_out(world, meeting, title, person):
    item = (await list_open(world, meeting))[title]
    declared = await world.do(declare_on_item, DeclareOnItem, person, item=item, kind="financial", nature="My firm")
    accepted(
        await world.do(rule_on_item, RuleOnItem, declared.asked, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    )
    return item


async def test_an_unreached_item_is_removed_for_good_but_a_deferred_one_never_is(world):
    first = await gathered(world)
    await world.do(settle_item, SettleItem, LEAD, item=(await list_open(world, first))[FLU], outcome=ItemState.DEFERRED)
    second = await move_on(world, first)
    accepted(await remove(world, second, WINTER))
    refused(await remove(world, second, FLU), "item-carried-over")
    await start(world, second)
    third = await move_on(world, second)
    assert list(await list_open(world, third)) == [FLU]
    refused(await remove(world, third, FLU), "item-carried-over")


@pytest.mark.parametrize("barred_from", ["Bids", "Dental", "Van"])
async def test_an_interest_in_the_item_its_heading_or_its_part_prevents_removal(world, barred_from):
    first = await gathered(world, matters="3. Bids\n3.1 Dental\n3.1.1 Van\n4. Parking")
    await rule_out(world, first, barred_from, LEAD)
    second = await move_on(world, first)
    refused(await remove(world, second, "Dental", LEAD), "removal-by-interested")
    item = (await list_open(world, second))["Dental"]
    refused(await world.do(leave_out, LeaveOut, LEAD, item=item), "removal-by-interested")
    accepted(await remove(world, second, "Parking", LEAD))


async def test_a_removed_items_bar_still_stops_chairs_action(world):
    first = await gathered(world)
    matter = await rule_out(world, first, WINTER, LEAD)
    accepted(await remove(world, await move_on(world, first), WINTER))
    action = {"title": "Freezer", "text": "That we buy a freezer.", "amount": "900", "can_ask": True, **URGENT}
    assert matter in "".join((await world.open(**action)).errors)
    refused(await world.open(**action, same_matter={matter: "same"}), "recused-on-agenda-item")


async def test_the_signatory_is_told_of_a_removed_items_bar(world):
    first = await gathered(world)
    await rule_out(world, first, WINTER, PEOPLE["gp"])
    second = await move_on(world, first)
    accepted(await remove(world, second, WINTER))
    await start(world, second)
    motion = await put(world, second, item=(await list_open(world, second))[FLU], consensus="agreed", can_ask=True)
    notes = await world.look(lambda tx: list_interest_notes(tx, tx.decision(motion.decision)))
    assert [(note.reason, note.person) for note in notes] == [(Reason.OTHER_ITEM, PEOPLE["gp"])]

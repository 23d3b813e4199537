"""Ratifications and chair's actions are on the next agenda from the moment they arise, and on no other."""

from datetime import timedelta

import pytest

from bot.jobs.periodic import sweep
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.conflicts.subjects import DeclarationQuery
from bot.services.decisions.costs import NONE
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import words
from bot.views.decisions.wording import following
from bot.views.meetings import pages
from storage.facts import ItemKind, ItemState
from tests.services.agenda.helpers.next_agenda import agree_agenda, get_first_meeting, list_items
from tests.services.duties.owing import meet, named, owed
from tests.services.meetings.helpers.everybody_heard import sits
from tests.services.meetings.helpers.next_meeting import drawn
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import LEAD, SEVEN, add, called, look
from tests.support.services.meetings.following import carried, ratifies
from tests.support.services.meetings.moving import move
from tests.support.services.shown import list_declarable_items
from tests.support.services.world import DEADLINE, MEETING, PEOPLE, SEATS
from tests.support.views.reading import read

LATER = MEETING + timedelta(days=63)
ORDINARY = {"decision_class": "ordinary", "amount": "", "money": NONE}


async def list_decisions(world, meeting, kind=ItemKind.RATIFICATION):
    return [item.decision for item in await list_items(world, meeting, kind)]


async def test_members_read_a_ratification_at_once_and_can_declare_an_interest_and_agree_the_agenda(either):
    world = either
    decision, meeting = await carried(world), await get_first_meeting(world)
    page = pages.agenda(await look(world, meeting, PEOPLE["gp"]), words())
    assert any("Wound clinic at the hub" in line for line in read(page["blocks"]))
    (offered,) = await world.ask(list_declarable_items, DeclarationQuery, PEOPLE["gp"])
    (item,) = await list_items(world, meeting)
    assert (offered.item, item.matter) == (item.id, (await world.look(lambda tx: tx.decision(decision))).matter)
    assert (await agree_agenda(world, meeting)).missing == ()


async def test_an_agenda_that_was_already_agreed_gains_the_ratification(world):
    meeting = await get_first_meeting(world)
    await add(world, meeting)
    await agree_agenda(world, meeting)
    decision = await carried(world)
    assert await list_decisions(world, meeting) == [decision]


@pytest.mark.parametrize(("ruling", "is_carried"), [(Ruling.TAKE_PART, True), (Ruling.WITHDRAW, False)])
async def test_a_late_ruling_decides_whether_there_is_anything_to_ratify(world, ruling, is_carried):
    decision, meeting = await world.opened(), await get_first_meeting(world)
    await world.votes(decision, SEATS[:9])
    await world.votes(decision, SEATS[9:], Choice.AGAINST)
    conflict = await declare(world, decision, "dental")
    assert (await world.close(decision)).result == "undetermined"
    assert await list_decisions(world, meeting) == []
    await rule(world, conflict, ruling)
    assert await list_decisions(world, meeting) == [decision] * is_carried


async def test_a_replacement_takes_the_place_of_the_first_decision(world):
    first, meeting = await carried(world), await get_first_meeting(world)
    second = await world.opened(after=first, date="2026-12-08")
    await world.votes(second, SEATS[:10])
    await world.close(second, DEADLINE + timedelta(days=7))
    assert await list_decisions(world, meeting) == [second]
    assert len([brief for brief in (await look(world, meeting)).items if not brief.item.standing]) == 2


async def test_business_follows_when_a_meeting_is_called_moved_or_cancelled(either):
    world = either
    ordinary, decision = await get_first_meeting(world), await carried(world)
    urgent = await world.opened(
        title="Boiler", channel=Channel.URGENT, reason="It has failed.", **ORDINARY, if_asked="different"
    )

    async def find_business():
        notings = [await list_decisions(world, meeting, ItemKind.NOTING) for meeting in (ordinary, additional)]
        return [await list_decisions(world, meeting) for meeting in (ordinary, additional)], notings

    additional = await called(world, date="2026-12-10", time="09:00")
    assert await find_business() == ([[], [decision]], [[], [urgent]])
    await move(world, additional, date="2026-12-17")
    assert await find_business() == ([[decision], []], [[urgent], []])
    await move(world, additional, date="2026-12-10", time="09:00")
    assert await find_business() == ([[], [decision]], [[], [urgent]])
    await world.do(stand_down, StandDown, LEAD, meeting=additional, reason="Snow")
    assert await list_decisions(world, ordinary) == [decision]
    assert await list_decisions(world, ordinary, ItemKind.NOTING) == [urgent]


async def test_a_chairs_action_is_noted_once(world):
    meeting, later = await get_first_meeting(world), await meet(world, LATER)
    urgent = await world.opened(channel=Channel.URGENT, reason="It cannot wait.", **ORDINARY)
    (item,) = await list_items(world, meeting, ItemKind.NOTING)
    assert item.decision == urgent
    await sits(world, meeting, at=MEETING)
    await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert await list_decisions(world, later, ItemKind.NOTING) == []


async def test_business_moves_on_from_a_meeting_that_no_one_started_until_its_answer_is_entered(world):
    decision, later = await carried(world), await meet(world, LATER)
    world.now = MEETING + timedelta(hours=17)
    await sweep(world.store)
    assert await list_decisions(world, later) == []
    world.now = MEETING + timedelta(hours=19)
    await sweep(world.store)
    assert await list_decisions(world, later) == [decision]
    assert (await ratifies(world, decision)).ratified
    assert await list_decisions(world, later) == []


@pytest.mark.parametrize(("present", "is_finished"), [(SEVEN[:2], True), (SEVEN[:2], False), (SEVEN, False)])
async def test_after_a_meeting_that_did_not_ratify_everything_names_the_next(world, present, is_finished):
    decision, meeting = await carried(world, **ORDINARY), await get_first_meeting(world)
    later = await meet(world, LATER)
    await sits(world, meeting, seats=present, at=MEETING)
    if is_finished:
        (item,) = await list_items(world, meeting)
        await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE)
    version = await drawn(world, decision)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert await drawn(world, decision) > version
    brief = await world.brief(decision)
    assert "11 February" in following(brief, brief.outcome, words())[0]
    assert [task.on for task in named(await owed(world, LATER + timedelta(days=1)), "ratification")] == [LATER.date()]
    assert await list_decisions(world, later) == [decision]


async def test_if_no_later_meeting_is_called_the_lead_is_asked_to_call_one(world):
    decision, meeting = await carried(world, **ORDINARY), await get_first_meeting(world)
    await sits(world, meeting, at=MEETING)
    assert named(await owed(world, LATER), "ratifying-meeting") == []
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert len(named(await owed(world, LATER), "ratifying-meeting")) == 1
    assert await list_decisions(world, await called(world, date="2027-01-14")) == [decision]

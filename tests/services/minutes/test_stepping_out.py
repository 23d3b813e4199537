"""Someone who leaves during the first item of business and comes back was there from the start."""

import re
from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.participants.attendance import load_attendance
from bot.text import words
from bot.views.papers.minutes import minutes
from storage.facts import ItemKind, ItemState
from tests.support.services.meeting_world import LEAD, add, gathered, look
from tests.support.services.secrecy.months import accepted


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        (("opening", "left", "item", "present", "item"), "except item {first}"),
        (("opening", "left", "present", "item", "item"), ""),
        (("left", "opening", "item", "present", "item"), "from item {second}"),
    ],
)
async def test_the_minutes_keep_attendance_before_the_first_item(world, steps, expected):
    await world.adopt(meetings=())
    meeting = await gathered(world)
    await add(world, meeting, by="lead")
    agenda = (await look(world, meeting)).agenda
    opening = [row.item for _, row in agenda if row.item.kind is ItemKind.DECLARATIONS]
    business = [(number, row.item) for number, row in agenda if row.item.kind is ItemKind.MATTER]
    waiting = {"opening": opening, "item": [item for _, item in business]}
    for step in steps:
        world.now += timedelta(seconds=5)
        if step in waiting:
            item = waiting[step].pop(0).id
            accepted(await world.do(settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DONE))
        else:
            accepted(await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"ahp": step}))
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    text = said_in(minutes(await look(world, meeting), words()))
    times = re.findall(r"(?:from|except) items? \d+", text)
    assert times == ([expected.format(first=business[0][0], second=business[1][0])] if expected else [])


@pytest.mark.parametrize(("seconds", "doubts"), [(119, ()), (120, ("ahp",)), (121, ("ahp",))])
async def test_a_departure_before_any_business_is_doubted_unless_it_is_a_quick_slip(world, seconds, doubts):
    await world.adopt(meetings=())
    meeting = await gathered(world)
    world.now += timedelta(seconds=seconds)
    assert (await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"ahp": "left"})).doubts == doubts
    accepted(await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={}, departed=("ahp",)))
    stays = (await world.look(lambda tx: load_attendance(tx, meeting))).stays
    assert [stay.until is not None for stay in stays if stay.seat == "ahp"] == [True] * len(doubts)

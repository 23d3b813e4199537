"""A correction can say that someone came, but left after the opening items and before any business."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.meetings.attendance import NoteActing, NoteOthers, note_acting, note_others
from bot.services.meetings.running import TakeItem, take_item
from bot.services.participants.attendance import find_attenders
from bot.text import words
from bot.views.corrections.forms import ChangeForm, get_key
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL
from tests.services.meetings.helpers.one_line_each import (
    EXECUTIVE,
    OTHERS,
    carry_by_hands,
    close,
    finish,
    name_s151,
    read_minutes,
    start,
)
from tests.support.services.corrections.correcting import confirm, correct, get_count, read
from tests.support.services.meeting_world import add, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, SECRETARY
from tests.support.services.write_up_world import audit
from tests.support.views.papers.reading import find_list

MEMBER = "(Council Chief Executive; representing City Council"
LEFT = f"{MEMBER}; left after item 2)"
PRESENT = AttendanceChange(seat=EXECUTIVE, person=COUNCIL, state=PresenceState.PRESENT)


async def finish_opening(world, meeting):
    for item in (await world.look(lambda tx: tx.items(meeting)))[:2]:
        if item.settled_at is None:
            await finish(world, item.id)


async def hold(world, *, is_replaced=False):
    """Carry the only item by 2 hands to 0. If the member is replaced, they leave first and their deputy votes."""
    meeting = await name_s151(world, is_arranged=False)
    item = (await add(world, meeting, CHIEF, title="Beds")).item
    await start(world, meeting, *OTHERS, EXECUTIVE)
    await finish_opening(world, meeting)
    if is_replaced:
        leaving = {"meeting": meeting, "seats": {EXECUTIVE: "left"}, "departed": (EXECUTIVE,)}
        accepted(await world.do(note_others, NoteOthers, SECRETARY, **leaving))
        accepted(await world.do(note_acting, NoteActing, SECRETARY, meeting=meeting, seat=EXECUTIVE, person=COLLEAGUE))
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=item))
    decision = (await put(world, meeting, CHIEF, item)).decision
    await carry_by_hands(world, decision)
    world.now += timedelta(minutes=5)
    assert await get_count(world, decision) == ("carried", 2, 0)
    return meeting, item, decision


async def apply(world, meeting, change):
    if await correct(world, meeting, change):
        accepted(await confirm(world, meeting, CHIEF))
    world.now += timedelta(minutes=5)


async def read_member(world, meeting):
    (row,) = (row for row in (await read(world, meeting)).options.attendance if row.person == COUNCIL)
    return row


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_member_who_missed_the_only_item_is_present_but_not_counted(world, tmp_path, is_closed):
    meeting, item, decision = await hold(world)
    if is_closed:
        await close(world, meeting)
    await apply(world, meeting, replace(PRESENT, missed=(item,), has_left=None if is_closed else True))
    assert (await get_count(world, decision))[0] == "inquorate"
    member = await read_member(world, meeting)
    assert (member.state, member.missed) == (PresenceState.PRESENT, (item,))
    assert LEFT in await (read_minutes if is_closed else close)(world, meeting)
    assert await audit(world, tmp_path) == ""


async def test_the_form_asks_about_the_only_item_after_the_close(world):
    meeting, item, _ = await hold(world)
    await close(world, meeting)
    brief = await world.ask(read_correcting, CorrectingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    entered = {"subject": get_key(await read_member(world, meeting))}
    blocks = ChangeForm(brief, brief.correcting.options, entered, words()).render("attendance")["blocks"]
    (field,) = (block for block in blocks if block.get("block_id") == "missed")
    assert [option["value"] for option in field["element"]["options"]] == [item]


async def test_a_departure_that_was_recorded_at_the_time_can_be_corrected_to_an_absence(world):
    meeting, _, decision = await hold(world, is_replaced=True)
    assert f"{MEMBER}; left at 2.20pm, after item 2)" in await close(world, meeting)
    await apply(world, meeting, replace(PRESENT, state=PresenceState.EXPECTED))
    present = find_list(await read_minutes(world, meeting), "Present:")
    assert MEMBER not in present
    assert await get_count(world, decision) == ("carried", 2, 0)


async def test_correcting_the_deputy_keeps_the_member_in_the_minutes(world):
    meeting, _, _ = await hold(world, is_replaced=True)
    await close(world, meeting)
    await apply(world, meeting, AttendanceChange(seat=EXECUTIVE, person=COLLEAGUE, state=PresenceState.EXPECTED))
    assert LEFT in await read_minutes(world, meeting)


@pytest.mark.parametrize("is_after", [False, True])
async def test_a_deputy_is_minuted_if_the_member_arrives_after_the_opening_items(world, is_after):
    """Until the declarations are over, the attendance list is still being put right."""
    meeting = await name_s151(world, is_arranged=False)
    await start(world, meeting, *OTHERS)
    accepted(await world.do(note_acting, NoteActing, SECRETARY, meeting=meeting, seat=EXECUTIVE, person=COLLEAGUE))
    world.now += timedelta(minutes=5)
    if is_after:
        await finish_opening(world, meeting)
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={EXECUTIVE: "present"}))
    await finish_opening(world, meeting)
    assert ((EXECUTIVE, COLLEAGUE) in await world.look(lambda tx: find_attenders(tx, meeting))) == is_after

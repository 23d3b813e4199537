"""A draft that has been sent follows whatever is confirmed, corrected or added before it is approved."""

import pytest

from bot.handlers.core.meeting_answers import drop_correction_and_store, send_and_store
from bot.services.corrections.confirming import DropCorrection
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.minutes.minutes import SendMinutes
from bot.services.minutes.stored import find_stored
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.support.services import past_meeting_world as past
from tests.support.services.corrections.correcting import LEAD, confirm, correct, hold_meeting, never_there, read, voted
from tests.support.services.meeting_world import matters
from tests.support.services.past_meeting_world import AWAITED
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import SPENDING, audit, enter_motion, finish_meeting, get_result


async def send(world, meeting):
    accepted(await world.do(send_and_store, SendMinutes, SECRETARY, meeting=meeting))
    return await past.read_minutes(world, meeting)


async def write_up(world):
    await past.set_up(world)
    meeting = await past.write_up(world)
    motion = await enter_motion(world, meeting, against=("gp",), **SPENDING)
    await finish_meeting(world, meeting)
    return meeting, motion


@pytest.mark.parametrize(("is_correct", "label"), [(True, "RESOLVED (11 for"), (False, "NO DECISION")])
async def test_a_result_that_is_answered_after_the_draft_was_sent_is_updated_in_it(world, is_correct, label):
    meeting, motion = await write_up(world)
    sent = await send(world, meeting)
    assert ("Draft 1," in sent, AWAITED in sent, "RESOLVED (11 for" in sent) == (True, True, True)
    accepted(await past.answer(world, "lead", motion, is_correct=is_correct))
    minutes = await past.read_minutes(world, meeting)
    assert (label in minutes, AWAITED in minutes, "Recorded since" in minutes) == (True, False, False)
    assert "Draft 2 of" in minutes
    assert (await world.look(lambda tx: find_stored(tx, world.body, meeting))).in_doubt == ()


async def test_a_draft_that_was_sent_while_a_correction_waited_is_updated_if_that_is_refused(world):
    meeting, _ = await hold_meeting(world)
    assert await correct(world, meeting, never_there("medicines"))
    assert AWAITED in await send(world, meeting)
    (waiting,) = (await read(world, meeting)).waiting.corrections
    accepted(await world.do(drop_correction_and_store, DropCorrection, LEAD, correction=waiting.id))
    minutes = await past.read_minutes(world, meeting)
    assert ("RESOLVED (9 for" in minutes, AWAITED in minutes) == (True, False)


async def test_the_draft_that_is_sent_after_reopening_has_the_new_business(world):
    meeting, _ = await hold_meeting(world)
    await send(world, meeting)
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Too early."))
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=(await matters(world, meeting))[1].id, reopen=True))
    await enter_motion(world, meeting, 1, text="That we open on Saturdays.")
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    assert "Revised draft: not yet sent" in await past.read_minutes(world, meeting)
    sent = await send(world, meeting)
    assert ("That we open on Saturdays." in sent, "Draft 2 of" in sent) == (True, True)


async def test_the_first_draft_that_members_see_is_not_called_revised(world):
    meeting, _ = await hold_meeting(world)
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Too early."))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    assert "First draft, subject to approval" in await past.read_minutes(world, meeting)
    sent = await send(world, meeting)
    assert ("Draft 1, sent to members" in sent, "Revised" in sent) == (True, False)


@pytest.mark.parametrize("is_changed", [True, False])
async def test_a_refused_entry_is_restored_by_a_confirmed_correction(world, tmp_path, is_changed):
    meeting, motion = await write_up(world)
    accepted(await past.answer(world, "lead", motion, is_correct=False))
    change = voted(motion, dental="against") if is_changed else ResultChange(decision=motion, how=HowDecided.COUNTED)
    assert await correct(world, meeting, change)
    assert (await get_result(world, motion))[0] == "undetermined"
    accepted(await confirm(world, meeting))
    assert await get_result(world, motion) == ("carried",)
    assert await audit(world, tmp_path) == ""

"""A casting vote outlasts a correction only if the tie was waiting already, for the same person."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from storage.facts.record_corrections import ChairChange, InterestChange
from tests.services.corrections.helpers.waiting_ties import cast
from tests.support.services.corrections.correcting import LEAD, TEN, confirm, correct, draft, never_there, save, voted
from tests.support.services.meeting_world import matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, refused
from tests.support.services.write_up_world import (
    audit,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)


async def enter_tie(world, **motion):
    meeting = await start_write_up(world, seats=TEN)
    return meeting, await enter_motion(world, meeting, against=TEN[:5], **motion)


async def reopen(world, meeting):
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Too early."))


async def test_a_casting_vote_is_held_while_a_correction_says_that_someone_else_chaired(world, tmp_path):
    meeting, motion = await enter_tie(world)
    assert await correct(world, meeting, ChairChange(seat="gp"))
    await cast(world, motion)
    assert await get_result(world, motion) == ("undetermined", "confirmation")
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("how", ["handed over", "interested", "absent"])
async def test_a_correction_gives_no_one_else_the_casting_vote(world, tmp_path, how):
    meeting, motion = await enter_tie(world)
    item = (await matters(world, meeting))[0].id
    interest = InterestChange(item=item, person=LEAD, ruling=Ruling.WITHDRAW, interest_kind="personal", nature="Kin")
    changes = {
        "handed over": [ChairChange(seat="gp", items=(item,))],
        "interested": [never_there(TEN[4]), interest],
        "absent": [never_there(TEN[4]), never_there("lead"), ChairChange(seat="gp")],
    }
    assert await correct(world, meeting, *changes[how])
    accepted(await confirm(world, meeting, PEOPLE["gp"] if how == "interested" else LEAD))
    for person in (LEAD, PEOPLE["gp"]):
        refused(await cast(world, motion, person), "casting-ended")
    assert await audit(world, tmp_path) == ""


async def test_a_tie_that_was_a_slip_leaves_no_casting_vote_for_a_reopened_meeting(world, tmp_path):
    meeting, motion = await enter_tie(world, by=LEAD)
    assert (await draft(world, meeting, voted(motion, **{TEN[5]: "against"}), LEAD)).is_saved
    await finish_meeting(world, meeting)
    await reopen(world, meeting)
    assert await correct(world, meeting, voted(motion, **{TEN[5]: "for"}))
    accepted(await confirm(world, meeting))
    await cast(world, motion)
    assert await get_result(world, motion) == ("undetermined",)
    assert await audit(world, tmp_path) == ""


async def test_a_lapsed_casting_vote_stays_lapsed(world, tmp_path):
    meeting, motion = await enter_tie(world)
    await finish_meeting(world, meeting)
    await reopen(world, meeting)
    assert not await correct(world, meeting, never_there(TEN[4]), never_there(TEN[5]))
    refused(await cast(world, motion), "casting-ended")
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("cost", [{"money": "none"}, {"amount": "8000"}])
async def test_money_that_is_added_to_a_tie_needs_a_second_person(world, tmp_path, cost):
    meeting, motion = await enter_tie(world)
    assert not await correct(world, meeting, never_there(TEN[4]), never_there(TEN[5]))
    form = {"decision": motion, "title": "Rota", "text": "That we pay £8,000.", **cost}
    form["decision_class"] = "financial" if "amount" in cost else "ordinary"
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form))
    assert (await save(world, meeting)).is_waiting
    await cast(world, motion)
    assert await get_result(world, motion) == ("undetermined", "confirmation")
    assert await audit(world, tmp_path) == ""

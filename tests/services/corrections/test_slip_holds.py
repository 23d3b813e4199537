"""After a slip, a motion needs a second person exactly if the right entry would have."""

from datetime import timedelta

import pytest

from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.meetings.chairing import Preside, preside
from tests.services.corrections.helpers.slip_limits import reword
from tests.support.services.corrections.correcting import LEAD, draft, list_told, voted
from tests.support.services.meeting_world import matters
from tests.support.services.meetings.proxy_world import write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import (
    MEMBERS,
    SPENDING,
    answer,
    audit,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)

WAIT = {"title": "", "text": "That we wait."}


def all_voted(motion, choice):
    return voted(motion, **dict.fromkeys(MEMBERS, choice))


async def test_spending_that_was_really_lost_needs_no_second_person(either, tmp_path):
    meeting = await start_write_up(either)
    motion = await enter_motion(either, meeting, **SPENDING)
    assert (await draft(either, meeting, all_voted(motion, "against"))).is_saved
    await finish_meeting(either, meeting)
    assert await get_result(either, motion) == ("lost",)
    assert await list_told(either, "confirmation-request") == []
    assert await audit(either, tmp_path) == ""

    def change_recorder(log):
        next(entry for entry in log if entry["type"] == "slack:ballot:recorded")["actor"]["user"] = LEAD

    (tmp_path / "forged").mkdir()
    assert "whether it had to be confirmed" in await audit(either, tmp_path / "forged", change_recorder)


async def test_changing_it_back_needs_the_second_person_again(either, tmp_path):
    meeting = await start_write_up(either)
    motion = await enter_motion(either, meeting, **SPENDING)
    for change in (all_voted(motion, "against"), all_voted(motion, "for"), voted(motion, gp="against")):
        assert (await draft(either, meeting, change)).is_saved
    await finish_meeting(either, meeting)
    assert "confirmation" in await get_result(either, motion)
    assert await list_told(either, "confirmation-request") == [LEAD]
    accepted(await answer(either, "lead", motion))
    assert await get_result(either, motion) == ("carried",)
    assert await audit(either, tmp_path) == ""


async def test_a_request_is_still_sent_for_the_other_motions_in_it(world):
    meeting = await start_write_up(world)
    first = await enter_motion(world, meeting, **SPENDING)
    second = await enter_motion(world, meeting, 1, **SPENDING)
    assert (await reword(world, first, **WAIT)).is_saved
    await finish_meeting(world, meeting)
    assert await get_result(world, first) == ("carried",)
    assert [message["decision"] for message in await world.parcels("confirmation-request")] == [second]


async def test_dropping_a_cost_that_the_item_names_keeps_the_second_person(world):
    meeting = await start_write_up(world)
    item = (await matters(world, meeting))[0].id
    await write(world, lambda tx: tx.update_item(item, words="The quote is £6,000."))
    motion = await enter_motion(world, meeting, is_in_slack=False, **SPENDING)
    asked = await world.do(draft_wording, DraftWording, SECRETARY, decision=motion, decision_class="ordinary", **WAIT)
    assert asked.errors["money"].code == "money-unsaid"
    assert (await reword(world, motion, money="none", **WAIT)).is_saved
    assert "confirmation" in await get_result(world, motion)


async def test_taking_the_chair_later_does_not_avoid_the_word_of_whoever_had_it(world):
    meeting = await start_write_up(world, chair_confirms=True)
    await write(world, lambda tx: tx.name_officer(world.body, "secretariat", LEAD))
    accepted(await world.do(preside, Preside, LEAD, meeting=meeting, seat="gp"))
    motion = await enter_motion(world, meeting, by=LEAD)
    world.now += timedelta(minutes=1)
    accepted(await world.do(preside, Preside, PEOPLE["gp"], meeting=meeting, seat="lead"))
    assert (await draft(world, meeting, voted(motion, dental="against"), LEAD)).is_saved
    assert "confirmation" in await get_result(world, motion)


async def test_only_its_recorder_lifts_a_hold_and_only_before_it_is_answered(either):
    meeting = await start_write_up(either)
    motion = await enter_motion(either, meeting, **SPENDING)
    assert not (await draft(either, meeting, all_voted(motion, "against"), LEAD)).is_saved
    with pytest.raises(Exception, match="only added to"):
        await write(either, lambda tx: tx.delete_hold(motion))
    accepted(await answer(either, "lead", motion))
    assert not (await draft(either, meeting, all_voted(motion, "against"))).is_saved

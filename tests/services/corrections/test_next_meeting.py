"""Objections as requests for corrections, reopening a meeting, and what the next meeting settles."""

from datetime import timedelta

import pytest

from bot.handlers.core.meeting_answers import send_and_store
from bot.services.console.screen import read_console
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections.drafts import AcceptObjection, accept_objection
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.decisions.objections import ObjectToVote, object_to_vote
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.minutes.minutes import SendMinutes, send_minutes
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.results.disputes import is_disputed
from bot.text import words
from bot.views.console.screen import render_console
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.corrections.helpers.next_meeting import approve, settle, start_next
from tests.support.services.corrections.correcting import (
    LEAD,
    TEN,
    confirm,
    correct,
    draft,
    get_count,
    hold_meeting,
    list_told,
    never_there,
    read,
    save,
)
from tests.support.services.meeting_world import HELD, called, matters
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, refused
from tests.support.services.write_up_world import (
    LATER,
    SPENDING,
    audit,
    enter_motion,
    finish_meeting,
    get_result,
    start_write_up,
)

DENTAL = PEOPLE["dental"]


async def object_to(world, motion, **claim):
    return await world.do(object_to_vote, ObjectToVote, DENTAL, decision=motion, **claim)


async def check_disputed(world, motion):
    return await world.look(lambda tx: is_disputed(tx, tx.decision(motion)))


async def read_run_meeting(world, meeting, reader):
    console = await world.ask(read_console, MeetingQuery, reader, meeting=meeting, reader=reader)
    return str(render_console(console, words()))


async def close_and_read(world, meeting):
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    return await read_minutes(world, meeting)


@pytest.mark.parametrize(("claim", "count"), [({"claim": "against"}, (8, 2)), ({"was_absent": True}, (8, 1))])
async def test_accepting_an_objection_corrects_the_record_and_ends_the_dispute(world, tmp_path, claim, count):
    meeting, motion = await hold_meeting(world)
    assert (await object_to(world, motion, claim="for")).errors["claim"].code == "objection-same"
    accepted(await object_to(world, motion, **claim))
    (objection,) = (await read(world, meeting)).options.objections
    assert objection.is_decisive
    accepted(await world.do(accept_objection, AcceptObjection, SECRETARY, meeting=meeting, key=objection.key))
    assert (await save(world, meeting)).is_waiting
    accepted(await confirm(world, meeting))
    assert (await get_count(world, motion), await check_disputed(world, motion)) == (("lost", *count), False)
    assert (await read(world, meeting)).options.objections == ()
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("claim", [{"claim": "against"}, {"was_absent": True}])
async def test_a_majority_of_the_other_voters_can_keep_the_record(world, tmp_path, claim):
    meeting, motion = await hold_meeting(world)
    accepted(await object_to(world, motion, **claim))
    await start_next(world, meeting)
    refused(await approve(world, meeting), "record-unsettled")
    for votes in (4, 10):  # Nine others are present.
        assert (await settle(world, meeting, accepts=False, votes=votes)).errors["votes"].code == "settling-votes"
    accepted(await settle(world, meeting, accepts=False, votes=5))
    assert (await get_result(world, motion), await check_disputed(world, motion)) == (("carried",), False)
    refused(await object_to(world, motion, **claim), "already-objected")
    assert await audit(world, tmp_path) == ""


async def test_the_next_meeting_can_uphold_an_objection(world, tmp_path):
    meeting, motion = await hold_meeting(world)
    accepted(await object_to(world, motion, claim="abstain"))
    following = await start_next(world, meeting)
    accepted(await settle(world, meeting, accepts=True, votes=9))
    assert await get_count(world, motion) == ("lost", 8, 1)
    minutes = await close_and_read(world, following)
    assert "The meeting upheld a member’s objection, and corrected the record (9 of 9 voting for that)." in minutes
    assert "The record was settled." in [item.note for item in await world.look(lambda tx: tx.items(following))]
    assert await audit(world, tmp_path) == ""


async def test_an_inquorate_meeting_settles_nothing(world):
    meeting, motion = await hold_meeting(world)
    accepted(await object_to(world, motion, claim="against"))
    await start_next(world, meeting, TEN[:4])
    refused(await settle(world, meeting, accepts=False, votes=4), "inquorate")


@pytest.mark.parametrize(("accepts", "result"), [(True, "lost"), (False, "carried")])
async def test_minutes_are_approved_only_once_waiting_corrections_are_settled_and_then_never_change(
    world, tmp_path, accepts, result
):
    meeting, motion = await hold_meeting(world)
    assert await correct(world, meeting, never_there("medicines"))
    following = await start_next(world, meeting)
    refused(await approve(world, meeting), "corrections-waiting")
    accepted(await settle(world, meeting, accepts=accepts, votes=6))
    accepted(await approve(world, meeting))
    assert await get_result(world, motion) == (result,)
    refused(await draft(world, meeting, never_there("gp")), "minutes-not-due")
    refused(await object_to(world, motion, claim="against"), "counted-in-minutes")
    answer = "accepted" if accepts else "refused"
    assert f"{answer} the proposed corrections to the record (6 of 10 " in await close_and_read(world, following)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(
    ("accepts", "result"), [(True, ("carried", "ratification", "signature")), (False, ("undetermined",))]
)
async def test_later_spending_on_the_matter_stops_until_a_meeting_answers(world, tmp_path, accepts, result):
    meeting, motion = await hold_meeting(world)
    later = await world.opened(
        after=motion, date="2026-12-18", text="That we spend less.", **SPENDING | {"amount": "5000"}
    )
    await world.votes(later, ("lead", *TEN))
    await world.close(later, HELD + timedelta(days=20))
    assert await correct(world, meeting, never_there("medicines"))
    accepted(await confirm(world, meeting))
    assert await get_count(world, later) == ("undetermined", 10, 0)
    assert LEAD in await list_told(world, "result-corrected", stage="relied")
    await start_next(world, meeting)
    refused(await approve(world, meeting), "record-unsettled")
    accepted(await settle(world, meeting, accepts=accepts, votes=6))
    assert await get_result(world, later) == result
    accepted(await approve(world, meeting))
    assert await audit(world, tmp_path) == ""


async def test_a_reopened_meeting_takes_more_business_which_is_then_confirmed(world, tmp_path):
    meeting, first = await hold_meeting(world)
    accepted(await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting))
    world.now = HELD + LATER
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Item 2 was missed."))
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=(await matters(world, meeting))[1].id, reopen=True))
    second = await enter_motion(world, meeting, 1)
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    assert (await get_result(world, first), await get_result(world, second)) == (
        ("carried",),
        ("undetermined", "confirmation"),
    )
    accepted(await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting))
    assert (await list_told(world, "minutes-draft")).count(DENTAL) == 2
    assert await audit(world, tmp_path) == ""


async def test_a_meeting_is_not_reopened_once_another_has_started(world):
    meeting, _ = await hold_meeting(world)
    await start_next(world, meeting)
    response = await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Too early.")
    refused(response, "reopening-overtaken")


@pytest.mark.parametrize("how", [{"how": HowDecided.COUNTED, "numbers": (9, 1, 0)}, {"how": HowDecided.AGREED}])
async def test_an_objection_is_not_erased_by_entering_the_result_another_way(world, how):
    meeting, motion = await hold_meeting(world)
    accepted(await object_to(world, motion, claim="against"))
    assert await correct(world, meeting, ResultChange(decision=motion, **how))
    assert accepted(await confirm(world, meeting)).is_waiting
    assert await check_disputed(world, motion)
    assert not accepted(await confirm(world, meeting, DENTAL)).is_waiting
    assert (await get_result(world, motion), await check_disputed(world, motion)) == (("carried",), False)


@pytest.mark.parametrize(("accepts", "result"), [(True, ("carried",)), (False, ("undetermined",))])
async def test_the_next_meeting_settles_a_result_that_no_one_confirmed(world, tmp_path, accepts, result):
    meeting = await start_write_up(world)
    motion = await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)
    following = await start_next(world, meeting)
    refused(await approve(world, meeting), "record-unsettled")
    assert (await settle(world, meeting, accepts=accepts, votes=5)).errors["votes"].code == "settling-votes"
    accepted(await settle(world, meeting, accepts=accepts, votes=6))
    accepted(await approve(world, meeting))
    assert await get_result(world, motion) == result
    answer = "confirmed" if accepts else "refused to confirm"
    ref = (await world.brief(motion)).decision.ref
    assert f"The meeting {answer} decision {ref} (6 of 10 " in await close_and_read(world, following)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("days", [42, 44], ids=["live", "later"])
async def test_whoever_records_the_next_meetings_attendance_cannot_also_settle_the_record(world, days):
    meeting, motion = await hold_meeting(world)
    accepted(await object_to(world, motion, claim="against"))
    following = await called(world, date="2027-01-14", kind="ordinary")
    world.now = HELD + timedelta(days=days)
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=following, present=("lead", *TEN)))
    (item,) = [item for item in await world.look(lambda tx: tx.items(following)) if item.decision == meeting]
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=item.id))
    assert "Settle the record" in await read_run_meeting(world, following, LEAD)
    screen = await read_run_meeting(world, following, SECRETARY)
    assert "Ask another officer to settle 1 question" in screen
    assert "Settle the record" not in screen
    refused(await settle(world, meeting, accepts=False, votes=9), "settling-second-person")
    assert await check_disputed(world, motion)
    accepted(await settle(world, meeting, LEAD, accepts=False, votes=9))
    assert not await check_disputed(world, motion)


async def test_approved_minutes_do_not_say_that_a_settled_result_is_disputed(world):
    meeting, motion = await hold_meeting(world)
    accepted(await object_to(world, motion, claim="against"))
    await start_next(world, meeting, send=send_and_store)
    assert "DISPUTED" in await read_minutes(world, meeting)
    accepted(await settle(world, meeting, accepts=False, votes=9))
    accepted(await approve(world, meeting))
    minutes = await read_minutes(world, meeting)
    assert ("RESOLVED (9 for, 1 against)" in minutes, "DISPUTED" in minutes) == (True, False)

"""Correcting a meeting's answer on ratification, and what a correction shows of confidential business."""

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.meetings.running import CloseMeeting, close_meeting
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.meetings.helpers.ratification_interests import records
from tests.services.meetings.helpers.ratification_roll import carry, convene
from tests.support.services import past_meeting_world as past
from tests.support.services.corrections.correcting import (
    LEAD,
    TEN,
    confirm,
    correct,
    draft,
    list_told,
    never_there,
    read,
    voted,
)
from tests.support.services.meeting_world import gathered, matters
from tests.support.services.meetings.past_meetings import carry_vote, record_ratification
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SIGNATORY, refused
from tests.support.services.write_up_world import SPENDING, audit, enter_motion, finish_meeting, get_result


async def answer_ratification(world, present=12, **answer):
    decision, meeting = await carry(world)
    await convene(world, meeting, present)
    accepted(await records(world, decision, **answer))
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    return meeting, decision


@pytest.mark.parametrize(
    ("was_ratified", "how", "result"),
    [
        (False, HowDecided.AGREED, ("carried", "signature")),
        (True, HowDecided.REFUSED, ("not-ratified",)),
        (False, HowDecided.NOT_PUT, ("carried", "ratification", "signature")),
    ],
)
async def test_a_mistaken_answer_is_put_right_once_confirmed(world, tmp_path, was_ratified, how, result):
    meeting, decision = await answer_ratification(world, ratified=was_ratified)
    assert await correct(world, meeting, ResultChange(decision=decision, how=how))
    assert (await get_result(world, decision))[0] != "carried", "Nothing may be spent meanwhile."
    accepted(await confirm(world, meeting))
    assert await get_result(world, decision) == result
    assert await audit(world, tmp_path) == ""


async def list_people_told(world, kind, **data):
    return sorted(to for to in await list_told(world, kind, **data) if to.startswith("U"))


@pytest.mark.parametrize("how", [HowDecided.AGREED, HowDecided.NOT_PUT])
async def test_everyone_who_was_told_to_stop_is_told_once_that_a_refusal_was_corrected(world, how):
    meeting, decision = await answer_ratification(world, ratified=False)
    stopped = await list_people_told(world, "not-ratified")
    assert {*PEOPLE.values(), SIGNATORY} <= set(stopped)
    assert await correct(world, meeting, ResultChange(decision=decision, how=how))
    assert await list_people_told(world, "result-corrected", stage="corrected") == []
    accepted(await confirm(world, meeting))
    assert await list_people_told(world, "result-corrected", stage="corrected") == stopped


@pytest.mark.parametrize("is_correct", [True, False])
async def test_those_told_to_stop_hear_if_the_refusal_is_not_confirmed(world, is_correct):
    await past.set_up(world)
    decision = await carry_vote(world)
    meeting = await past.write_up(world)
    accepted(await record_ratification(world, decision, ratified=False))
    stopped = await list_people_told(world, "not-ratified")
    assert stopped
    accepted(await past.answer(world, "lead", *await past.list_entry_ids(world, meeting), is_correct=is_correct))
    assert await list_people_told(world, "result-corrected") == ([] if is_correct else stopped)


async def test_the_signatory_first_hears_of_a_lost_motion_when_asked_to_sign_it(world):
    meeting = await gathered(world, SEATS[1:])
    motion = await enter_motion(world, meeting, against=SEATS[8:], **SPENDING)
    await finish_meeting(world, meeting)
    assert await get_result(world, motion) == ("lost",)
    assert await correct(world, meeting, voted(motion, **{SEATS[8]: "for"}))
    accepted(await confirm(world, meeting))
    assert [row["kind"] for row in await world.parcels() if row["to"] == SIGNATORY and row["decision"]] == [
        "signature-request"
    ]


@pytest.mark.parametrize(("present", "result"), [(7, ("signature",)), (6, ("ratification", "signature"))])
async def test_a_ratification_falls_if_the_meeting_turns_out_to_have_had_no_quorum(world, tmp_path, present, result):
    meeting, decision = await answer_ratification(world, present)
    if await correct(world, meeting, never_there("gp")):
        accepted(await confirm(world, meeting))
    assert await get_result(world, decision) == ("carried", *result)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("present", "result"), [(7, ("carried",)), (6, ("carried", "ratification"))])
async def test_an_answer_that_is_still_to_be_confirmed_is_counted_again(world, tmp_path, present, result):
    await past.set_up(world)
    decision = await carry_vote(world)
    meeting = await past.write_up(world, seats=SEATS[:present])
    accepted(await record_ratification(world, decision))
    await finish_meeting(world, meeting)
    shown = await past.list_entry_ids(world, meeting)

    assert not await correct(world, meeting, never_there("gp"))

    refused(await past.answer(world, "lead", *shown), "nothing-to-confirm")
    await past.answer(world, "lead", *await past.list_entry_ids(world, meeting))
    assert await get_result(world, decision) == result
    assert await audit(world, tmp_path) == ""


async def test_an_answer_that_was_missed_at_a_past_meeting_is_added_with_a_second_person(world, tmp_path):
    await past.set_up(world)
    decision = await carry_vote(world)
    meeting = await past.write_up(world)
    await finish_meeting(world, meeting)
    assert await correct(world, meeting, ResultChange(decision=decision, how=HowDecided.AGREED))
    accepted(await confirm(world, meeting))
    assert await get_result(world, decision) == ("carried",)
    assert await audit(world, tmp_path) == ""


async def test_a_message_shows_nothing_of_a_confidential_correction(world):
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN)
    item = (await matters(world, meeting))[0]
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item.id, reason="It names staff"))
    motion = await enter_motion(world, meeting, against=("gp",), **SPENDING)
    await finish_meeting(world, meeting)
    assert await correct(world, meeting, voted(motion, dental="against"))

    on_screen, in_message = await read(world, meeting, LEAD), await read(world, meeting, LEAD, is_message=True)

    assert (on_screen.waiting.corrections[0].reason, on_screen.waiting.preview.effects[0].after.pence) == (
        "A slip.",
        6_000_00,
    )
    assert not any(secret in repr(in_message) for secret in (item.title, "600000", "A slip.", "dental"))
    assert (await read(world, meeting, PEOPLE["nursing"])).waiting.corrections == ()


async def test_a_meeting_without_due_notice_cannot_be_given_an_answer(world):
    await past.set_up(world)
    decision = await carry_vote(world)
    meeting = await past.write_up(world, notice_date="2026-11-26")
    await finish_meeting(world, meeting)
    response = await draft(world, meeting, ResultChange(decision=decision, how=HowDecided.AGREED))
    assert response.errors["how"].code == "correction-not-listed"

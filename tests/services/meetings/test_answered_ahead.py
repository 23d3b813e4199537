"""A meeting has one attendance list and one answer on a ratification, whichever screen is used first."""

from datetime import timedelta

import pytest

from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.ratification import AskedToRatify, find_ratifying_meeting
from bot.services.meetings.rescheduling import MoveMeeting, StandDown, move_meeting, stand_down
from bot.services.meetings.running import CloseMeeting, close_meeting
from storage.facts import ItemKind
from tests.services.meetings.helpers.everybody_heard import sits
from tests.support.services.meeting_world import HELD, LEAD, called, look
from tests.support.services.meetings.following import carried, ratifies, state
from tests.support.services.world import MEETING, SEATS, refused


async def first_meeting(world):
    return (await world.look(lambda tx: tx.meetings(world.body)))[0].id


async def attendance(world, meeting):
    return set(await world.look(lambda tx: tx.present_seats(meeting)))


@pytest.mark.parametrize("ratified", [True, False])
async def test_an_answer_recorded_before_the_meeting_is_started_settles_its_item(either, ratified):
    decision = await carried(either, decision_class="ordinary", amount="")
    either.now, meeting = MEETING, await first_meeting(either)
    await ratifies(either, decision, ratified=ratified, present=SEATS[:7])
    either.now += timedelta(minutes=5)
    assert (await either.do(begin, Begin, LEAD, meeting=meeting)).there == 7
    (item,) = [one for one in (await look(either, meeting)).items if one.item.kind is ItemKind.RATIFICATION]
    assert (item.item.state, item.answer.ratified) == ("done", ratified)
    refused(await ratifies(either, decision, ratified=not ratified), "no-ratification-wanted")
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert await attendance(either, meeting) == set(SEATS[:7])
    assert (await state(either, decision))[0] == ("carried" if ratified else "not-ratified")
    assert (await either.ask(verify, VerifyQuery)).problems == ()


async def test_starting_the_meeting_settles_an_item_that_an_earlier_version_left_open(world, monkeypatch):
    decision = await carried(world)
    world.now, meeting = MEETING, await first_meeting(world)
    with monkeypatch.context() as earlier_version:
        earlier_version.setattr("bot.services.decisions.ratification.tick", lambda *_: None)
        await ratifies(world, decision)
    await world.do(begin, Begin, LEAD, meeting=meeting)
    items = await world.look(lambda tx: tx.items(meeting))
    assert [item.state for item in items if item.kind is ItemKind.RATIFICATION] == ["done"]


async def test_the_form_for_a_second_ratification_starts_from_the_same_attendance(world):
    first, second = [await world.opened(title=title, text=f"That we fund {title}.") for title in ("Vans", "Posters")]
    for decision in (first, second):
        await world.votes(decision, SEATS)
    for decision in (first, second):
        await world.close(decision)
    world.now, meeting = MEETING, await first_meeting(world)
    await ratifies(world, first, present=SEATS[:7])
    assert (await world.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=second)).vote.present == SEATS[:7]
    await ratifies(world, second, present=(*SEATS[:6], SEATS[8]))
    states = {row.seat: row.state for row in await world.look(lambda tx: tx.presences(meeting))}
    assert states == {**dict.fromkeys((*SEATS[:6], SEATS[8]), "present"), SEATS[6]: "left"}


async def test_an_answer_that_is_not_accepted_records_no_attendance(world):
    decision = await carried(world)
    world.now = MEETING
    assert (await ratifies(world, decision, present=SEATS[:5])).errors
    assert await attendance(world, await first_meeting(world)) == set()


@pytest.mark.parametrize("ahead", [True, False])
async def test_a_meeting_that_has_answered_something_is_neither_moved_nor_stood_down(either, ahead):
    decision = await carried(either, decision_class="ordinary", amount="")
    either.now = MEETING
    meeting = (await either.look(lambda tx: tx.meetings(either.body)))[0].id
    assert hasattr(await ratifies(either, decision, ratified=ahead, present=SEATS), "ratified")
    away = {"meeting": meeting, "date": "2027-01-20", "time": "14:00", "reason": "The hall is flooded"}
    refused(await either.do(move_meeting, MoveMeeting, LEAD, **away), "meeting-has-answered")
    refused(await either.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Nobody came"), "meeting-has-answered")
    assert not (await look(either, meeting, LEAD)).around.may_move
    await sits(either, meeting, at=MEETING + timedelta(minutes=5))
    assert hasattr(await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True), "meeting")


async def test_a_meeting_has_not_ratified_what_was_decided_after_it_had_begun_early(either):
    meeting = await called(either)
    remote = {"decision_class": "ordinary", "amount": "", "date": "2026-12-03", "time": "13:30"}
    decision = await either.opened(**remote)
    await either.votes(decision, SEATS)
    await sits(either, meeting, at=HELD - timedelta(minutes=59))
    await either.close(decision, HELD - timedelta(minutes=30))
    either.now = HELD
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    refused(await ratifies(either, decision), "no-meeting-yet")
    either.now = MEETING
    assert (await ratifies(either, decision)).meeting != meeting


@pytest.mark.parametrize(("there", "enough"), [(SEATS[1:5], False), (SEATS[1:6], True)])
async def test_it_is_known_before_the_form_whether_those_who_are_there_can_answer(world, there, enough):
    decision = await carried(world, decision_class="ordinary", amount="")
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await sits(world, meeting, seats=there, at=MEETING)
    asked = await world.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    assert (asked.short is None) is enough
    assert hasattr(await ratifies(world, decision), "ratified") is enough

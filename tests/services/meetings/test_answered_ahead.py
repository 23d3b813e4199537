"""What somebody says that a meeting has answered does not keep that meeting from answering."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.services.meetings.moving import MoveMeeting, move_meeting
from bot.services.meetings.ratification import AskedToRatify, find_ratifying_meeting
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.meetings.standing_down import StandDown, stand_down
from bot.services.read_models.explanation import VerifyQuery, verify
from storage.facts import ItemKind
from tests.services.meeting_world import HELD, LEAD, called, look
from tests.services.meetings.test_everybody_heard import sits
from tests.services.meetings.test_following import carried, ratifies, state
from tests.services.world import MEETING, SEATS, refused


@pytest.mark.parametrize(("ahead", "answer"), [(True, False), (False, True), (True, True)])
async def test_a_meeting_answers_what_somebody_answered_for_it_before_it_began(either, ahead, answer):
    decision = await carried(either, decision_class="ordinary", amount="")
    either.now = MEETING
    assert (await ratifies(either, decision, ratified=ahead, present=SEATS)).ratified is ahead
    meeting = (await either.look(lambda tx: tx.meetings(either.body)))[0].id
    await sits(either, meeting, at=MEETING + timedelta(minutes=5))
    (item,) = [one for one in (await look(either, meeting)).items if one.item.kind is ItemKind.RATIFICATION]
    assert (item.item.state, item.ratification) == ("accepted", None)
    assert (await ratifies(either, decision, ratified=answer)).ratified is answer
    assert ((await state(either, decision))[0] == "carried") is answer
    refused(await ratifies(either, decision, ratified=not answer), "no-ratification-wanted")
    assert len([p for p in await either.parcels("ratified") if p["to"] == "C0CLUSTER"]) == 2
    assert (await either.ask(verify, VerifyQuery)).problems == ()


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

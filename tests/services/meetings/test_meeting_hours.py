"""Notice says when a meeting is held and, for some, what it decides; both hold once it has been given."""

from datetime import timedelta

import pytest

from bot.services.agenda.adding_items import AgreeAgenda, agree_agenda
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from bot.services.meetings.running import CloseMeeting, close_meeting
from storage.facts import ItemState
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.support.services.meeting_world import (
    HELD,
    LEAD,
    SEVEN,
    add,
    attended,
    called,
    close,
    gathered,
    here,
    matters,
    put,
)
from tests.support.services.votes.recording import takes_down
from tests.support.services.world import OTHER, SECRETARY, refused


async def extraordinary(world):
    """A meeting that one of the partners has called for one matter."""
    await partners(world)
    facts = {"body": world.body, "kind": "extraordinary", "date": "2026-12-02", "time": "14:00"}
    return (await world.do(call_meeting, CallMeeting, FINANCE, matters="Winter pressures", **facts)).meeting


@pytest.mark.parametrize(
    ("later", "code"),
    [
        (timedelta(hours=-14), "meeting-not-yet"),
        (timedelta(minutes=-61), "meeting-not-yet"),
        (timedelta(minutes=-60), ""),
        (timedelta(hours=11), ""),
        (timedelta(days=13, hours=23), ""),
        (timedelta(days=14, minutes=1), ""),
        (timedelta(days=400), ""),
    ],
)
async def test_a_meeting_begins_a_little_early_or_late_and_what_it_did_is_entered_at_any_time(world, later, code):
    meeting = await called(world)
    world.now = HELD + later
    answer = await world.do(begin, Begin, LEAD, meeting=meeting)
    assert (answer.finding.code if code else answer.presiding) == (code or "lead")


async def test_a_vote_goes_on_past_midnight(world):
    meeting = await gathered(world)
    world.now = HELD + timedelta(hours=12)
    decision = (await put(world, meeting)).decision
    assert (await world.vote(decision, "gp")).seat == "gp"


async def test_a_vote_left_open_gathers_no_votes_from_home_and_is_still_closed(either):
    meeting = await gathered(either)
    decision = (await put(either, meeting)).decision
    await either.votes(decision, ("lead", "gp", "pharmacy"))
    either.now += timedelta(days=9)
    refused(await here(either, meeting, "medicines"), "meeting-dispersed")
    refused(await either.vote(decision, "dental"), "meeting-dispersed")
    assert (await close(either, decision)).result != "carried"
    assert hasattr(await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True), "meeting")


async def test_votes_of_a_meeting_that_was_not_begun_here_are_taken_down_on_the_days_after(world):
    meeting = await called(world)
    world.now = HELD + timedelta(days=4)
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    decision = (await put(world, meeting)).decision
    refused(await world.vote(decision, "gp"), "meeting-dispersed")
    for seat in ("lead", *SEVEN):
        assert hasattr(await takes_down(world, decision, seat), "ballot")
    assert (await close(world, decision)).result == "carried"


async def test_a_write_up_can_be_continued_weeks_later(world):
    meeting = await gathered(world)
    world.now += timedelta(days=15)
    assert (await put(world, meeting, consensus="agreed")).result == "carried"


async def test_an_extraordinary_meeting_discusses_what_was_not_in_its_notice_and_does_not_decide_it(either):
    meeting = await extraordinary(either)
    item = await add(either, meeting, by=CHIEF, title="Close the walk-in centre")
    assert item.late
    either.now = HELD - timedelta(days=1)
    await either.do(begin, Begin, CHIEF, meeting=meeting)
    for person in (COUNCIL, FINANCE):
        await here(either, meeting, person)
    assert (await either.do(agree_agenda, AgreeAgenda, FINANCE, meeting=meeting)).missing == ()
    named, brought = await matters(either, meeting)
    assert brought.state is ItemState.ACCEPTED
    refused(await put(either, meeting, by=CHIEF, item=brought.id), "not-in-the-notice")
    assert hasattr(await put(either, meeting, by=CHIEF, item=named.id), "decision")


async def test_an_extraordinary_meeting_is_moved_by_the_partner_who_called_it(world):
    meeting = await extraordinary(world)
    away = {"meeting": meeting, "date": "2027-11-20", "time": "14:00", "reason": "Not now"}
    refused(await world.do(move_meeting, MoveMeeting, COUNCIL, **away), "not-the-caller")
    assert hasattr(await world.do(move_meeting, MoveMeeting, FINANCE, **away), "held_at")


@pytest.mark.parametrize("moved", [False, True])
async def test_whoever_joins_the_body_is_given_the_notice_that_the_others_had(world, moved):
    meeting = await called(world)
    if moved:
        away = {"meeting": meeting, "date": "2026-12-07", "time": "15:30", "reason": "The hall is flooded"}
        await world.do(move_meeting, MoveMeeting, LEAD, **away)
    facts = {"body": world.body, "place": "seat:dental", "person": OTHER, "agreed": "Minute 3"}
    await world.do(appoint, Appoint, SECRETARY, **facts)
    kinds = [
        kind for kind in ("meeting-notice", "meeting-moved") for p in await world.parcels(kind) if p["to"] == OTHER
    ]
    assert kinds == ["meeting-moved" if moved else "meeting-notice"]

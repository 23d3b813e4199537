"""Somebody is named for a meeting by its deadline, and a member sends somebody to so many meetings of a year."""

import copy
from datetime import timedelta

import pytest

from bot.services.briefs.absences import AwayQuery, read_away_options
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.text import words
from bot.views.messages import render
from storage.facts import PresenceState
from tests.support.services.alternates.naming import answer, name
from tests.support.services.meeting_world import HELD, LEAD, called, here, look
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, refused, terms_data


async def under(world, **rule):
    """The same people, under terms that say this of alternates."""
    terms = copy.deepcopy(terms_data())
    terms["alternates"] |= rule
    world.body = (await world.adopt(key="second", channel="C2", terms=terms)).body


async def sends(world, meeting, person=COLLEAGUE):
    given = await name(world, person, scope="meeting", meeting=meeting)
    if hasattr(given, "mandate"):
        await answer(world, given, by=person)
    return given


async def seated(world, meeting, person=COLLEAGUE):
    return await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="dental", person=person)


@pytest.mark.parametrize("hours", [25, 24])
async def test_whoever_was_named_by_the_deadline_acts_at_the_meeting(world, hours):
    await under(world, hours_before=24)
    meeting = await called(world)
    world.now = HELD - timedelta(hours=hours, microseconds=20)
    await sends(world, meeting)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    assert hasattr(await seated(world, meeting), "there")


@pytest.mark.parametrize(("late", "said"), [(0, "Name any deputy by"), (1, "The deadline for naming a deputy was")])
async def test_the_notice_and_whoever_is_away_are_told_by_when(world, late, said):
    await under(world, hours_before=24)
    meeting = await called(world)
    world.now = HELD - timedelta(hours=24) + timedelta(minutes=late) - timedelta(seconds=1)
    brief = await look(world, meeting)
    assert said in render("meeting-notice", brief, {}, (words(),)).text
    await here(world, meeting, "dental", PresenceState.APOLOGIES)
    away = render("absent-asked", await look(world, meeting, PEOPLE["dental"]), {"seat": "dental"}, (words(),))
    assert said in away.text
    options = await world.ask(read_away_options, AwayQuery, PEOPLE["dental"], target=f"meeting:{meeting}")
    assert ("deputy" in options.obstacles) is bool(late)


async def test_after_it_nobody_is_named_nor_seated(world):
    await under(world, hours_before=24)
    meeting = await called(world)
    world.now = HELD - timedelta(hours=24) + timedelta(seconds=1)
    finding = refused(await sends(world, meeting), "alternate-too-late", "3.2.2")
    assert finding.facts == {"until": "2026-12-02T14:00:00+00:00"}
    given = await name(world, OTHER)
    await answer(world, given, by=OTHER)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    for person in (COLLEAGUE, OTHER):
        refused(await seated(world, meeting, person), "alternate-too-late", "3.2.2")


async def test_a_member_sends_somebody_to_two_meetings_of_a_year_and_begins_anew_in_the_next(world):
    await under(world, meetings_a_year=2)
    for month, fits in ((0, True), (1, True), (2, False), (13, True)):
        world.now = (held := HELD.replace(year=2027, month=1) + timedelta(days=28 * month)) - timedelta(days=9)
        meeting = await called(world, date=held.date().isoformat())
        if not fits:
            refused(await sends(world, meeting), "alternate-too-often", "3.2.2")
        world.now = held
        await world.do(begin, Begin, LEAD, meeting=meeting)
        if fits:
            assert hasattr(await seated(world, meeting), "there")
        else:
            refused(await seated(world, meeting), "alternate-too-often", "3.2.2")
        await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, log="")

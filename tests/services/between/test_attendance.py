"""Who stays away: whoever presides hears of it, and the year is counted for those who may see it."""

from copy import deepcopy
from datetime import timedelta

import pytest

from bot.rules.terms.reading import read_terms
from bot.services.briefs.attendance import AttendanceQuery, attendance
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.attendance_history import Came
from tests.services.between.helpers.attendance import met
from tests.services.duties.owing import named, owed
from tests.support.databases import sqlite_url
from tests.support.services.meeting_world import HELD, LEAD, called
from tests.support.services.world import CHANNEL, PEOPLE, SECRETARY, STRANGER, World, terms_data

GP, AHP = PEOPLE["gp"], PEOPLE["ahp"]


def absent(found):
    return {one.title: one.owners for one in named(found, "member-absent")}


async def test_the_lead_hears_of_a_member_who_missed_two_meetings_running_and_not_of_one(either):
    await met(either, 0, away=("gp",))
    assert absent(await owed(either)) == {}
    last = await met(either, 1, seats=("pharmacy", "dental", "optometry", "nursing", "medicines"))
    found = absent(await owed(either))
    assert found[f"Person {GP}"] == (LEAD,)
    assert f"Person {AHP}" not in found, "came to the first of the two"
    assert f"member-absent:gp:{last}" in await owed(either)


async def test_the_year_is_counted_for_those_in_charge_and_a_member_sees_their_own_line(either):
    await met(either, 0, away=("gp",))
    await met(either, 1)
    for person in (LEAD, SECRETARY):
        brief = await either.ask(attendance, AttendanceQuery, person, channel=CHANNEL)
        assert (brief.meetings, len(brief.lines), brief.all_of_them) == (2, 12, True)
    lines = {line.seat: line.came for line in brief.lines}
    assert lines["gp"] == (Came.APOLOGIES, Came.NEITHER)
    assert lines["ahp"] == (Came.MEMBER, Came.MEMBER)
    (mine,) = (await either.ask(attendance, AttendanceQuery, GP, channel=CHANNEL)).lines
    assert (mine.person, mine.count(Came.APOLOGIES)) == (GP, 1)
    assert await either.ask(attendance, AttendanceQuery, STRANGER, channel=CHANNEL) is None


@pytest.mark.parametrize(("days", "meetings"), [(364, 1), (366, 0)])
async def test_a_year_back_is_counted(world, days, meetings):
    await met(world, 0)
    world.now = HELD + timedelta(days=days)
    assert (await world.ask(attendance, AttendanceQuery, LEAD, channel=CHANNEL)).meetings == meetings


async def test_meetings_at_which_nobody_was_noted_say_nothing_of_anybody(world):
    for number in range(2):
        day = HELD + timedelta(days=28 * number)
        world.now = day - timedelta(days=9)
        meeting = await called(world, date=day.date().isoformat())
        world.now = day
        await world.do(begin, Begin, SECRETARY, meeting=meeting)
        await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, log="")
    assert absent(await owed(world)) == {}


@pytest.mark.parametrize("model", ["pcpg", "pmg"])
def test_the_groups_whose_terms_have_no_such_duty_do_not_follow_up_absence(model):
    assert read_terms(terms_data(model)).meetings.absences == 0


async def test_no_one_is_followed_up_if_the_terms_say_never(tmp_path):
    world = await World.start(sqlite_url(tmp_path))
    terms = deepcopy(terms_data("cluster"))
    terms["meetings"]["absences"] = 0
    await world.people()
    await world.adopt(terms=terms)
    for number in range(3):
        await met(world, number)
        assert absent(await owed(world)) == {}
    await world.store.stop()

"""A meeting that nobody began is chased; and a body that never meets hears of it once."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.services.duties.owing import named, owed
from tests.services.upgraded import mark_upgraded
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, called
from tests.support.services.reminded import day, entered, goes_to, list_digests_only_about, london, told
from tests.support.services.world import MEETING, PEOPLE, SECRETARY

LEAD = PEOPLE["lead"]
NEXT_DAY = datetime(2026, 12, 4, tzinfo=UTC)
A_SECOND = timedelta(seconds=1)


async def about(world, meeting):
    """Everything that is owed around one meeting, by its name."""
    found = await owed(world, world.now + timedelta(days=20))
    return {one.name: one for key, one in found.items() if meeting in key}


async def test_after_its_day_only_one_thing_is_owed_the_answer_whether_it_was_held(either):
    meeting = await called(either)
    either.now = NEXT_DAY - A_SECOND
    assert (await about(either, meeting))["begin"].act == "meeting-begin"
    either.now = NEXT_DAY
    (held,) = (await about(either, meeting)).values()
    assert (held.name, held.act, held.owners) == ("held", "meeting-held", (LEAD,))


@pytest.mark.e2e
async def test_a_meeting_with_no_record_is_chased_the_next_working_day_and_then_weekly(world):
    """It was on Thursday 3 December. Monday the 28th is a bank holiday."""
    meeting = await called(world)
    await goes_to(world, london(12, 30))
    assert LEAD in {message["to"] for message in await world.parcels("meeting-tomorrow")}
    days = [day(number) for number in (4, 7, 14, 21, 29)]
    chased = await entered(world, f"begin:{meeting}")
    assert sorted((who, on) for who, _, on in chased) == [(who, on) for who in (LEAD, SECRETARY) for on in days]
    assert [line.owed.name for line in await told(world, SECRETARY, day(29), f"begin:{meeting}")] == ["held"]
    assert await entered(world, f"minutes:{meeting}") == []
    await world.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow")
    await goes_to(world, london(1, 6, year=2027))
    assert await entered(world, f"begin:{meeting}") == chased


async def test_a_question_in_a_digest_gets_no_full_stop(world):
    await called(world)
    await goes_to(world, london(12, 4, 12))
    text = (await Inbox(world, "digest").messages(LEAD))[-1].text
    assert "go ahead?" in text
    assert "?." not in text


async def test_the_secretary_can_say_that_it_was_not_held_once_its_day_has_passed(world):
    meeting = await called(world)
    world.now = NEXT_DAY - A_SECOND
    refusal = await world.do(stand_down, StandDown, SECRETARY, meeting=meeting, reason="Snow")
    assert refusal.finding.code == "not-agreed"
    world.now = NEXT_DAY
    refusal = await world.do(stand_down, StandDown, PEOPLE["dental"], meeting=meeting, reason="Snow")
    assert refusal.finding.code == "not-agreed"
    assert (await world.do(stand_down, StandDown, SECRETARY, meeting=meeting, reason="Snow")).missing == ()
    assert await about(world, meeting) == {}


@pytest.mark.e2e
async def test_a_meeting_that_was_past_at_the_upgrade_is_in_one_digest(world):
    meeting = await called(world)
    world.now = london(12, 9, 12)
    await mark_upgraded(world)
    await goes_to(world, london(12, 30))
    chased = await entered(world, f"begin:{meeting}")
    assert sorted((who, on) for who, _, on in chased) == [(LEAD, day(14)), (SECRETARY, day(14))]


async def test_a_meeting_of_which_only_the_day_was_known_is_begun_or_asked_about_too(world):
    """It was entered when the body was set up, and nobody called it."""
    world.now = MEETING - timedelta(hours=5)
    assert [(one.act, one.owners) for one in named(await owed(world), "begin")] == [("meeting-begin", (LEAD,))]
    world.now = MEETING + timedelta(days=1)
    assert [one.act for one in named(await owed(world), "begin")] == ["meeting-held"]


async def test_if_it_was_held_the_minutes_are_owed(world):
    meeting = await called(world)
    world.now = NEXT_DAY + timedelta(hours=9)
    await world.do(begin, Begin, LEAD, meeting=meeting)
    found = await about(world, meeting)
    assert "held" not in found
    assert found["minutes"].owners == (SECRETARY,)


async def test_if_it_was_not_held_nothing_is(world):
    meeting = await called(world)
    world.now = NEXT_DAY + timedelta(hours=9)
    await world.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow")
    assert await about(world, meeting) == {}


async def test_a_meeting_can_still_be_recorded_months_later(world):
    meeting = await called(world)
    world.now = HELD + timedelta(days=90)
    assert (await about(world, meeting))["held"].act == "meeting-held"


async def test_the_task_of_sending_papers_ends_with_its_meeting(world):
    meeting = await called(world)
    assert "papers" in await about(world, meeting)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    assert "papers" not in await about(world, meeting)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, log="")
    assert "papers" not in await about(world, meeting)


@pytest.mark.parametrize(("on", "asked"), [("2027-03-09", 0), ("2027-03-10", 0), ("2027-03-11", 1)])
async def test_where_the_terms_set_no_rhythm_three_months_without_a_meeting_are_too_long(world, on, asked):
    """The last was on 10 December."""
    world.now = datetime.fromisoformat(on).replace(hour=12, tzinfo=UTC)
    found = named(await owed(world), "no-meeting")
    assert [(one.owners, one.act) for one in found] == [((LEAD,), "call-meeting")] * asked


@pytest.mark.e2e
async def test_that_is_said_once_and_not_while_another_is_planned(world):
    await goes_to(world, london(12, 1, year=2027))
    key = f"no-meeting:{MEETING.date().isoformat()}"
    assert [(who, kind) for who, kind, _ in await entered(world, key)] == [(LEAD, "chair")]
    await world.meets(world.now + timedelta(days=30))
    assert named(await owed(world), "no-meeting") == []


@pytest.mark.e2e
async def test_a_gap_that_the_terms_do_not_allow_is_said_to_whoever_presides_once(planning):
    await goes_to(planning, london(12, 1, year=2027))
    (key,) = [one.key for one in named(await owed(planning), "meeting-gap")]
    heard = [(who, on) for who, kind, on in await entered(planning, key) if kind == "chair"]
    assert {who for who, _ in heard} == {"U01"}
    # After the first time it is only an overdue row in weekly lists that are sent anyway.
    assert set(heard[1:]).isdisjoint(await list_digests_only_about(planning, key))
    assert named(await owed(planning), "no-meeting") == []


async def test_a_meeting_called_at_short_notice_makes_no_one_overdue(world):
    """The cluster calls for items 12 clear days ahead, and this meeting is called with 8."""
    meeting = await called(world)
    assert [name for name, task in (await about(world, meeting)).items() if task.due <= world.now] == []

"""A result that waits for ratification always names the meeting that comes next."""

from datetime import timedelta

from bot.services.briefs.meeting_lists import MeetingsQuery, meetings_meant
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import StandDown, stand_down
from tests.services.meetings.helpers.next_meeting import drawn
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called
from tests.support.services.meetings.following import carried, ratifies
from tests.support.services.meetings.moving import move
from tests.support.services.world import CHANNEL, MEETING, PEOPLE


async def test_a_result_is_drawn_anew_when_a_meeting_is_called_moved_or_stood_down(either):
    decision = await carried(either)
    versions = [await drawn(either, decision)]
    meeting = await called(either, date="2026-12-10")
    versions.append(await drawn(either, decision))
    await move(either, meeting, date="2026-12-11")
    versions.append(await drawn(either, decision))
    answer = await either.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow")
    assert answer.missing == ()
    versions.append(await drawn(either, decision))
    assert versions == sorted(set(versions))


async def test_one_that_was_ratified_stays_as_it_is(world):
    decision = await carried(world)
    world.now = MEETING
    await ratifies(world, decision, present=("lead", *SEVEN, "third-sector", "medicines"))
    before = await drawn(world, decision)
    await called(world, date="2027-02-10")
    assert await drawn(world, decision) == before


async def two_bodies(world):
    """A meeting of each at the same hour."""
    first, body = await called(world), world.body
    world.body = ""
    await world.adopt(key="north", channel="C0NORTH", seats=PEOPLE)
    second = await called(world)
    return {body: first, world.body: second}


async def meant(world, **facts):
    return {one.body.id: one.meeting.id for one in await world.ask(meetings_meant, MeetingsQuery, LEAD, **facts)}


async def test_the_next_meeting_of_each_body_may_be_meant_and_in_a_channel_only_its_own(world):
    meetings = await two_bodies(world)
    assert await meant(world) == meetings
    assert list((await meant(world, channel="C0NORTH")).values()) == [meetings[world.body]]
    assert len(await meant(world, channel=CHANNEL)) == 1


async def test_the_one_that_is_being_held_is_meant_unless_it_is_about_one_to_come(world):
    meetings = await two_bodies(world)
    world.now = HELD - timedelta(minutes=5)
    await world.do(begin, Begin, LEAD, meeting=meetings[world.body])
    assert list(await meant(world)) == [world.body]
    assert await meant(world, ahead=True) == meetings

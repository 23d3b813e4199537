"""On the last working morning before a meeting its members and the secretariat hear when and where it is; nobody else does, and once."""

from datetime import UTC, datetime

from bot.services.meetings.attendance import NoteSelf, note_self
from bot.services.meetings.rescheduling import MoveMeeting, move_meeting
from storage.facts import PresenceState
from tests.support.services.meeting_world import LEAD, called
from tests.support.services.reminded import goes_to
from tests.support.services.world import PEOPLE, SECRETARY

WEDNESDAY = datetime(2026, 12, 2, 8, 0, tzinfo=UTC)
"""The meeting is on Thursday."""
TOLD = {*PEOPLE.values(), SECRETARY}


async def told(world, meeting=""):
    found = await world.parcels("meeting-tomorrow")
    return sorted(one["to"] for one in found if meeting in ("", one["data"]["meeting"]))


async def test_members_are_told_on_the_morning_before_and_once(either):
    await called(either)
    await goes_to(either, WEDNESDAY.replace(hour=7, minute=59))
    assert await told(either) == []
    await goes_to(either, WEDNESDAY)
    assert await told(either) == sorted(TOLD)
    await goes_to(either, WEDNESDAY.replace(hour=20))
    assert len(await told(either)) == len(TOLD)


async def test_before_a_monday_it_is_the_friday(world):
    await called(world, date="2026-12-07")
    await goes_to(world, datetime(2026, 12, 4, 7, 59, tzinfo=UTC))
    assert await told(world) == []
    await goes_to(world, datetime(2026, 12, 4, 8, 0, tzinfo=UTC))
    assert len(await told(world)) == len(TOLD)


async def test_who_sent_apologies_is_left_in_peace(world):
    meeting = await called(world)
    await world.do(note_self, NoteSelf, PEOPLE["gp"], meeting=meeting, state=PresenceState.APOLOGIES)
    await goes_to(world, WEDNESDAY)
    assert await told(world) == sorted(TOLD - {PEOPLE["gp"]})


async def test_a_meeting_that_is_moved_is_told_of_before_its_new_day_too(world):
    meeting = await called(world)
    await goes_to(world, WEDNESDAY)
    facts = {"meeting": meeting, "date": "2026-12-17", "time": "14:00", "reason": "Snow"}
    assert hasattr(await world.do(move_meeting, MoveMeeting, LEAD, **facts), "held_at")
    await goes_to(world, datetime(2026, 12, 16, 8, 0, tzinfo=UTC))
    assert len(await told(world, meeting)) == 2 * len(TOLD)

"""Private messages about a decision follow what happens to it afterwards."""

import pytest

from bot.rules.facts.record import Channel
from bot.services.meetings.rescheduling import MeetingMoved, MoveMeeting, StandDown, move_meeting, stand_down
from tests.support.services.inbox import Inbox
from tests.support.services.meetings.following import carried, ratifies, signs
from tests.support.services.reminded import A_SECOND, goes_to, jumps_to, london
from tests.support.services.world import MEETING, PEOPLE

LEAD, GP = PEOPLE["lead"], PEOPLE["gp"]


@pytest.mark.parametrize("confidential", ["", "Commercially sensitive"])
async def test_a_copy_of_a_chairs_action_says_when_it_is_signed(world, confidential):
    inbox = Inbox(world, "urgent-decided", "matter-told")
    decision = await world.opened(
        channel=Channel.URGENT, date="", time="", reason="The offer ends today.", confidential=confidential
    )
    assert "Do not spend" in (await inbox.texts(GP))[0]
    await signs(world, decision)
    (text,) = await inbox.texts(GP)
    assert "Signed by Person U31" in text
    assert "Do not spend" not in text


@pytest.mark.parametrize("kind", ["matter-told", "signature-given", "ratification-notice"])
async def test_other_copies_follow_a_refusal_to_ratify(world, kind):
    decision, inbox = await carried(world, confidential="Commercially sensitive"), Inbox(world, kind)
    await signs(world, decision)
    await jumps_to(world, london(12, 7))
    (before,) = await inbox.texts(LEAD)
    world.now = MEETING
    await ratifies(world, decision, ratified=False)
    (after,) = await inbox.texts(LEAD)
    assert after != before


async def give_notice(world):
    await carried(world)
    await jumps_to(world, london(12, 7))
    inbox = Inbox(world, "ratification-notice")
    assert "Thu 10 Dec" in (await inbox.texts(LEAD))[0]
    return inbox, (await world.look(lambda tx: tx.meetings(world.body)))[0].id


async def test_a_moved_meeting_gets_a_new_notice_and_the_old_one_loses_its_date(world):
    inbox, meeting = await give_notice(world)
    moved = await world.do(
        move_meeting, MoveMeeting, LEAD, meeting=meeting, date="2027-01-21", time="14:00", reason="Snow."
    )
    assert isinstance(moved, MeetingMoved)
    await jumps_to(world, london(1, 18, year=2027) - A_SECOND)
    (old,) = await inbox.texts(LEAD)
    assert "has moved" in old
    assert "10 Dec" not in old
    await goes_to(world, london(1, 20, year=2027))
    _, new = await inbox.texts(LEAD)
    assert "For ratification on Thu 21 Jan" in new


async def test_the_meeting_after_a_cancelled_one_gets_its_own_notice(world):
    await world.meets(london(12, 17, 14))
    inbox, meeting = await give_notice(world)
    await world.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow.")
    await jumps_to(world, london(12, 14))
    old, new = await inbox.texts(LEAD)
    assert "has been cancelled" in old
    assert "For ratification on Thu 17 Dec" in new

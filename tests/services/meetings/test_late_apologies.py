"""Officers are notified once that apologies leave no quorum, whether those come before or after the reminder."""

from __future__ import annotations

from datetime import timedelta

import pytest

from storage.facts import PresenceState
from tests.services.inbox import Inbox
from tests.services.meeting_world import HELD, LEAD, called, here
from tests.services.meetings.test_roll import name_deputy
from tests.services.reminded import jumps_to
from tests.services.world import PEOPLE, SEATS, SECRETARY


async def apologise(world, meeting, seats):
    for seat in seats:
        await here(world, meeting, seat, PresenceState.APOLOGIES)
    await jumps_to(world, world.now + timedelta(minutes=1))


async def count_reminders(world, meeting):
    sent = [row["to"] for row in await world.parcels("meeting-tomorrow") if row["data"]["meeting"] == meeting]
    return [sent.count(person) for person in (LEAD, SECRETARY, PEOPLE["gp"])]


@pytest.mark.parametrize(("expected", "messages"), [(7, 2), (5, 1)])
async def test_officers_are_notified_once(world, expected, messages):
    meeting = await called(world)
    await apologise(world, meeting, SEATS[expected:])
    await jumps_to(world, HELD - timedelta(days=1))
    await apologise(world, meeting, SEATS[6:expected])
    assert await count_reminders(world, meeting) == [1, 1, 1]
    for seat in (SEATS[5], SEATS[4]):
        await apologise(world, meeting, [seat])
        assert await count_reminders(world, meeting) == [messages, messages, 1]


async def test_the_warning_asks_for_nothing_again_and_follows_later_cover(world):
    meeting = await called(world)
    await apologise(world, meeting, SEATS[6:])
    await jumps_to(world, HELD - timedelta(days=1))
    await apologise(world, meeting, [SEATS[5]])
    inbox = Inbox(world, "meeting-tomorrow")
    assert "will not be quorate: 5 can attend (6 needed)" in (await inbox.messages(LEAD))[-1].text
    assert await inbox.actions(LEAD) == ["agenda.show"]
    await name_deputy(world, meeting, SEATS[5])
    assert "leave a quorum" in (await inbox.texts(LEAD))[-1]

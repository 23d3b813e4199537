"""A result says if Quorate was unavailable for much of the vote."""

from datetime import timedelta
from unittest.mock import AsyncMock

import pytest

from bot.jobs import periodic
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.reminders.preferences import ChooseNotices, choose_notices
from storage.facts import Notices, Person, PersonKind
from tests.support.services.inbox import Inbox
from tests.support.services.meetings.roll import assert_verifies
from tests.support.services.world import CHANNEL, DEADLINE, PEOPLE, SEATS, START, TEAM

QUARTER, MINUTE = timedelta(days=1), timedelta(minutes=1)
DISCONNECTED = periodic.JobContext(AsyncMock(return_value=False))


async def beat(world, *moments, context=None):
    """Store a heartbeat at each moment, with the database's own clock following the test's."""
    world.store._engine.clock = lambda _link: world.now
    for world.now in moments:
        await periodic.record_heartbeat(world.store, context)


async def close(world, at=DEADLINE, context=None):
    world.now = at
    await periodic.close_due_votes(world.store, context)
    return Inbox(world, "result", "result-notice")


async def test_the_result_counts_only_the_downtime_within_the_vote(either):
    await either.do(choose_notices, ChooseNotices, PEOPLE["gp"], notices=Notices.ALL)
    await either.opened()
    await beat(either, START + MINUTE)
    inbox = await close(either, DEADLINE + timedelta(days=5))
    assert "No one could vote for at least 7 days, because Quorate was unavailable." in (await inbox.texts(CHANNEL))[0]
    assert "decision.again" in await inbox.actions(PEOPLE["lead"])
    assert "decision.again" not in await inbox.actions(PEOPLE["gp"])
    await assert_verifies(either)


@pytest.mark.parametrize(("down", "is_said"), [(QUARTER - MINUTE, False), (QUARTER, True), (QUARTER + MINUTE, True)])
async def test_outages_that_add_up_to_a_quarter_are_reported_even_if_it_carried(world, down, is_said):
    world.now = DEADLINE - 4 * QUARTER - timedelta.resolution  # Each act moves the clock on by a microsecond.
    await world.votes(await world.opened(), SEATS[:9])
    await beat(world, DEADLINE - down, DEADLINE - down / 2)
    inbox = await close(world)
    assert ("unavailable" in (await inbox.texts(CHANNEL))[0]) is is_said
    assert ("decision.again" in await inbox.actions(PEOPLE["lead"])) is is_said


async def test_a_restart_is_not_downtime(world):
    decision = await world.opened()
    await beat(world, START + MINUTE)
    for gap, total in ((299, None), (300, 300), (301, 601)):
        await beat(world, world.now + timedelta(seconds=gap))
        assert (await world.look(lambda tx: tx.decision(decision))).downtime_seconds == total


async def get_downtime(world, decision):
    return (await world.look(lambda tx: tx.decision(decision))).downtime_seconds


@pytest.mark.parametrize(("seconds", "total"), [(299, None), (300, 300), (301, 301)])
async def test_a_lost_connection_counts_from_five_minutes(world, seconds, total):
    decision, lost = await world.opened(), START + 2 * MINUTE
    await beat(world, lost - MINUTE)
    await beat(world, lost, lost + 2 * MINUTE, lost + timedelta(seconds=seconds), context=DISCONNECTED)
    await beat(world, world.now + MINUTE, world.now + 2 * MINUTE)
    assert await get_downtime(world, decision) == total


async def test_there_is_no_downtime_while_another_process_or_a_new_connection_hears_slack(world):
    decision = await world.opened()
    for minutes in range(1, 12):
        await beat(world, START + minutes * MINUTE, context=DISCONNECTED)
        await beat(world, world.now + MINUTE / 2)
    assert await get_downtime(world, decision) is None


async def test_two_disconnected_processes_and_a_stop_count_each_minute_once(either):
    decision = await either.opened()
    await beat(either, *(START + n * MINUTE for n in (1, 1, 3, 6, 6, 7, 7, 20, 21)), context=DISCONNECTED)
    await beat(either, START + 31 * MINUTE)
    assert await get_downtime(either, decision) == 30 * 60


@pytest.mark.parametrize(
    ("on_web", "is_running", "note"),
    [
        (0, True, "No one could vote for at least 25 hours"),
        (1, True, "No one could vote in Slack for at least 25 hours"),
        (11, True, "No one could vote in Slack for at least 25 hours"),
        (12, True, None),
        (12, False, "No one could vote for at least 25 hours"),
    ],
)
async def test_the_note_is_true_for_members_who_vote_on_the_web(world, monkeypatch, on_web, is_running, note):
    monkeypatch.setattr("storage.queries.heartbeat.MIN_DOWNTIME", timedelta(hours=6))  # to need fewer heartbeats
    world.now = DEADLINE - 4 * QUARTER
    await world.votes(await world.opened(), SEATS[:7])
    for seat in SEATS[:on_web]:
        person = Person(team=TEAM, id=PEOPLE[seat], name=seat, kind=PersonKind.OUTSIDE)
        await world.do(remember_person, RememberPerson, person.id, person=person)
    hours_left = (25, 20, 15, 10, 5) if is_running else (25,)
    await beat(world, *(DEADLINE - timedelta(hours=hours) for hours in hours_left), context=DISCONNECTED)
    inbox = await close(world, context=DISCONNECTED)
    result = (await inbox.texts(CHANNEL))[0]
    assert note in result if note else "No one could vote" not in result
    await assert_verifies(world)

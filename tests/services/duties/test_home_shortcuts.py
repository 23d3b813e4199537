"""Home works out the tasks only of the reader's committees, and only of those in which something has changed."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.services.duties import task_cache
from bot.services.duties.home import HomeQuery, home_of
from bot.services.meetings.beginning import Begin, begin
from tests.services.meeting_world import HELD, called
from tests.services.reminded import done, give
from tests.services.world import DEADLINE, PEOPLE, SECRETARY

GP, SECOND = PEOPLE["gp"], timedelta(seconds=1)


@pytest.fixture
def worked_out(monkeypatch):
    """The ID of each committee whose tasks are worked out, in order."""
    bodies, to_do = [], task_cache.to_do

    def record(tx, body, *args, **kwargs):
        bodies.append(body.id)
        return to_do(tx, body, *args, **kwargs)

    monkeypatch.setattr(task_cache, "to_do", record)
    return bodies


async def load(world, person, *, cached=True):
    return await world.ask(home_of, HomeQuery, person, tab_only=cached)


async def list_tasks(world, person, *, cached=True):
    return [(line.owed.key, line.owed.act, line.late) for line in (await load(world, person, cached=cached)).duties]


async def test_only_a_committee_that_has_changed_is_worked_out_again(either, worked_out):
    other = (await either.adopt(key="north", channel="C0NORTH", name="North", meetings=())).body
    await load(either, SECRETARY)
    assert sorted(worked_out) == sorted([either.body, other])
    await load(either, SECRETARY)
    assert len(worked_out) == 2
    key = await give(either, SECRETARY)
    assert key in str(await list_tasks(either, SECRETARY))
    await done(either)
    assert key not in str(await list_tasks(either, SECRETARY))
    assert worked_out[2:] == [either.body] * 2


async def test_members_share_the_work_and_other_committees_cost_them_nothing(world, worked_out):
    await world.adopt(
        key="north", channel="C0NORTH", name="North", meetings=(), seats={**PEOPLE, "gp": "U77", "ahp": "U78"}
    )
    await world.votes(await world.opened(), ("ahp",))
    voter, other = await load(world, PEOPLE["ahp"]), await load(world, GP)
    assert worked_out == [world.body]
    assert (voter.vote, len(voter.open_votes), other.vote.id) == (None, 1, voter.open_votes[0].id)


async def test_the_cache_never_outlives_a_deadline_a_day_or_the_start_of_a_meeting(world):
    await called(world)
    await world.opened()
    midnight = HELD.replace(hour=0)
    for moment in sorted((DEADLINE, midnight, HELD, midnight + timedelta(days=1))):
        world.now = moment - SECOND
        before = await list_tasks(world, PEOPLE["lead"])
        world.now = moment
        assert (
            before != await list_tasks(world, PEOPLE["lead"]) == await list_tasks(world, PEOPLE["lead"], cached=False)
        )


async def test_a_meeting_becomes_the_first_task_an_hour_before_it_starts(world):
    meeting = await called(world)
    for ahead, is_now, has_started in (
        (timedelta(minutes=61), False, False),
        (timedelta(hours=1), True, False),
        (timedelta(), True, False),
    ):
        world.now = HELD - ahead
        for person in (GP, SECRETARY):
            (row,) = [row for row in (await load(world, person)).meetings if row.meeting.id == meeting]
            assert (row.is_now, row.has_started, row.can_run) == (is_now, has_started, person == SECRETARY)
    await world.do(begin, Begin, PEOPLE["lead"], meeting=meeting)
    assert (await load(world, GP)).meetings[0].has_started

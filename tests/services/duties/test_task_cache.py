"""Home keeps a committee's tasks between visits, and never shows one that is out of date."""

from dataclasses import replace
from datetime import timedelta
from unittest.mock import patch

import pytest

from bot.jobs import periodic
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.duties import task_cache
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.duties.tasks import SOON, horizon, select_tasks, to_do
from bot.services.reminders.reminders import owed_now
from tests.services.duties.helpers.home_shortcuts import GP, LEAD, load
from tests.support.services import reminded
from tests.support.services.duties.years import busy, carried
from tests.support.services.meeting_world import called
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SECRETARY, SIGNATORY, Query
from tests.support.tiers import in_long_tier


async def list_tasks(world, person):
    brief = await load(world, person)
    return [(line.owed.key, line.owed.act, line.owed.owners, line.late) for line in (*brief.duties, *brief.overdue)]


async def work_out_tasks(world, person):
    with patch.object(task_cache, "_is_valid", lambda *_: False):
        return await list_tasks(world, person)


async def test_only_a_committee_that_has_changed_is_worked_out_again(either):
    await either.adopt(key="north", channel="C0NORTH", name="North", meetings=())
    await load(either, SECRETARY)
    with patch.object(task_cache, "derive_tasks", wraps=task_cache.derive_tasks) as derive:
        await load(either, SECRETARY)
        key = await reminded.give(either, SECRETARY)
        assert key in str(await list_tasks(either, SECRETARY))
        await reminded.done(either)
        assert key not in str(await list_tasks(either, SECRETARY))
    assert [call.args[1].id for call in derive.call_args_list] == [either.body] * 2


async def test_a_task_follows_a_new_chair_in_the_committee_above(world):
    seats = {**PEOPLE, "lead": GP, "gp": "U77"}
    above = (await world.adopt(key="pcpg", channel="C0PCPG", name="Planning Group", seats=seats)).body
    await world.do(lambda tx, _: tx.release_officer(world.body, "signatory", SIGNATORY), Query, "U00")
    await carried(world)
    assert "'appoint'" in str(await list_tasks(world, GP))
    await world.do(appoint, Appoint, GP, body=above, place="seat:lead", person=OTHER, agreed="By the board")
    assert "'appoint'" not in str(await list_tasks(world, GP))


@pytest.mark.parametrize(("age", "calls"), [(timedelta(minutes=59), 0), (timedelta(hours=1), 1)])
async def test_nothing_is_kept_for_more_than_an_hour(world, age, calls):
    await load(world, GP)
    world.now += age
    with patch.object(task_cache, "derive_tasks", wraps=task_cache.derive_tasks) as derive:
        await load(world, GP)
    assert derive.call_count == calls


@pytest.mark.parametrize(("limit", "calls"), [(1, 0), (2, 2), (3, 2)])
async def test_an_officer_of_many_committees_finds_their_tasks_worked_out(either, monkeypatch, limit, calls):
    monkeypatch.setattr(periodic, "FEW_BODIES", limit)
    await either.adopt(key="north", channel="C0NORTH", name="North", meetings=())
    await reminded.give(either, GP)
    either.now += timedelta(days=40)
    await periodic.prepare_homes(either.store)
    with patch.object(task_cache, "derive_tasks", wraps=task_cache.derive_tasks) as derive:
        tasks = await list_tasks(either, SECRETARY)
    assert derive.call_count == calls
    assert (GP,) in [owners for _, _, owners, _ in tasks]
    assert tasks == await work_out_tasks(either, SECRETARY)


@pytest.mark.parametrize(("minutes", "calls"), [(54, 1), (55, 0), (56, 0)])
async def test_prepared_tasks_are_renewed_before_they_expire(world, monkeypatch, minutes, calls):
    monkeypatch.setattr(periodic, "FEW_BODIES", 0)
    for step in (0, minutes):
        world.now += timedelta(minutes=step)
        await periodic.prepare_homes(world.store)
    world.now += timedelta(minutes=10)
    with patch.object(task_cache, "derive_tasks", wraps=task_cache.derive_tasks) as derive:
        await load(world, SECRETARY)
    assert derive.call_count == calls


async def test_the_task_list_and_every_home_share_one_entry(world):
    await busy(world)
    alone = [await work_out_tasks(world, person) for person in (GP, LEAD, SECRETARY)]
    await world.look(lambda tx: tx.cache_for(world.body, None, "tasks"))
    with patch.object(task_cache, "derive_tasks", wraps=task_cache.derive_tasks) as derive:
        for person in (SECRETARY, GP):
            assert (await world.ask(duties_of, DutiesQuery, person)).mine
        assert [await list_tasks(world, person) for person in (GP, LEAD, SECRETARY)] == alone
    assert derive.call_count == 1


async def leave_unattended(world):
    """A meeting that no one starts, with a decision to ratify and an unanswered request to deputise."""
    meeting = await called(world)
    await world.do(
        name_alternate, NameAlternate, GP, body=world.body, scope="meeting", meeting=meeting, person=COLLEAGUE
    )
    await carried(world)
    await world.opened(title="Parking permits", text="That we buy parking permits.", date="2026-12-20")


@pytest.mark.e2e
@pytest.mark.parametrize("scene", [busy, leave_unattended])
@pytest.mark.parametrize("person", [LEAD, SECRETARY, *in_long_tier([GP, COLLEAGUE])])
async def test_no_task_changes_while_an_entry_is_in_use(world, monkeypatch, scene, person):
    """Step through 40 days from one expiry to the next, without the hourly limit that would hide a missed moment."""
    monkeypatch.setattr(task_cache, "MAX_AGE", timedelta(days=2))
    await scene(world)
    end, seen = world.now + timedelta(days=40), set()
    while world.now < end:
        await work_out_tasks(world, person)
        entry = await world.look(lambda tx: (tx.cached_for(world.body, "tasks") or {}).get(person))
        expires = entry.expires if entry else end
        world.now = expires - timedelta.resolution
        cached = await list_tasks(world, person)
        assert cached == await work_out_tasks(world, person), world.now
        seen.add(str(cached))
        world.now = expires
    assert len(seen) > 1


@pytest.mark.e2e
@pytest.mark.parametrize("scene", [busy, leave_unattended])
async def test_no_task_of_anyone_changes_while_the_shared_entry_is_in_use(world, monkeypatch, scene):
    def describe(duties, now):
        """Some tasks can be done from the moment at which they are worked out."""
        return [(replace(duty, since=None), duty.can_be_done(now)) for duty in duties]

    def compare(tx):
        body, now = tx.body(world.body), tx.now()
        cached, until = task_cache.load_all_tasks(tx, [body])[body.id], horizon(tx.terms(body.terms), now)
        listed, reminded_of = select_tasks(tx, cached, now, now + SOON, ""), [row for row in cached if row.due <= until]
        assert describe(listed, now) == describe(to_do(tx, body, now, now + SOON), now), now
        assert describe(reminded_of, now) == describe(owed_now(tx, body, now), now), now
        return tx.cached_for(body.id, "tasks")[""].expires

    monkeypatch.setattr(task_cache, "MAX_AGE", timedelta(days=2))
    await scene(world)
    end = world.now + timedelta(days=40)
    while world.now < end:
        expires = await world.look(compare)
        world.now = expires - timedelta.resolution
        assert await world.look(compare) == expires
        world.now = expires

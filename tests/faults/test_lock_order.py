"""On PostgreSQL, transactions that need the audit log's head and the same messages or agenda never deadlock.

The store retries a deadlock's loser, so these tests count the deadlocks as well as checking what was stored.
"""

import asyncio
from datetime import timedelta

import psycopg
import pytest

from bot.services.votes.ballots import BallotCast
from storage.database.postgres import PostgresEngine
from storage.database.server_connection import THREADS
from tests.services.agenda.helpers.next_agenda import get_first_meeting, list_items
from tests.support.services.meeting_world import add
from tests.support.services.participation.deputies import MEMBER, register
from tests.support.services.participation.deputies import record as record_absence
from tests.support.services.secrecy.months import accepted
from tests.support.services.settled import settled
from tests.support.services.votes.redrawing import delivered
from tests.support.services.world import DEADLINE, PEOPLE, SEATS
from tests.support.tiers import in_long_tier
from tests.support.waiting import patient, until

__all__ = ["patient"]
pytestmark = [pytest.mark.postgres, pytest.mark.usefixtures("patient")]
VOTERS = [person for person in PEOPLE.values() if person != MEMBER]
COUNT_WAITING = """
    SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'
"""


@pytest.fixture
async def world(tmp_path):
    async with settled("postgres", tmp_path) as cluster:
        yield cluster


@pytest.fixture
def deadlocks(monkeypatch):
    reported, write = [], PostgresEngine._write

    def watch(*args, **kwargs):
        try:
            return write(*args, **kwargs)
        except psycopg.errors.DeadlockDetected as error:
            reported.append(str(error))
            raise

    monkeypatch.setattr(PostgresEngine, "_write", watch)
    return reported


async def run_lined_up(world, rows, *calls):
    """Lock `rows`, start each call once the one before it is waiting, then release them all."""
    url = world.store._engine.database.url.set(drivername="postgresql").render_as_string(hide_password=False)
    tasks = []
    with psycopg.connect(url) as holder, psycopg.connect(url, autocommit=True) as watcher:
        holder.execute(f"SELECT 1 FROM {rows} FOR UPDATE")  # noqa: S608
        for call in calls:
            tasks.append(asyncio.create_task(call))
            await until(lambda: watcher.execute(COUNT_WAITING).fetchone()[0] >= min(len(tasks), THREADS), "a wait")
    return await asyncio.gather(*tasks)


async def ask_everyone(world):
    """Start a vote, and return it with each voter's delivered request."""
    decision = await world.opened()
    await delivered(world, "reminder")
    return decision, await world.look(lambda tx: {to: tx.messages_to(to, world.body, decision)[0] for to in VOTERS})


@pytest.mark.parametrize("number", [0, 1, *in_long_tier(range(2, 20))])
async def test_votes_from_direct_messages_and_an_absence(world, deadlocks, number):
    decision, requests = await ask_everyone(world)
    calls = [world.vote(decision, to) for to in requests]
    calls.insert(number % 3, record_absence(world))
    results = await run_lined_up(world, "heads", *calls)
    assert deadlocks == []
    accepted(results.pop(number % 3))
    assert all(isinstance(result, BallotCast) for result in results)
    assert len(await world.look(lambda tx: tx.ballots(decision))) == 11


@pytest.mark.parametrize("held", ["reminder", "receipt"])
@pytest.mark.parametrize("is_receipt_first", [False, True])
async def test_a_receipt_that_replaces_its_request_and_an_absence(world, deadlocks, held, is_receipt_first):
    decision, requests = await ask_everyone(world)
    request = requests[VOTERS[0]]
    await world.vote(decision, request.to)
    claimed = await world.store.claim(100, world.now + timedelta(days=31), 60)
    (receipt,) = [message for message in claimed if message.kind == "receipt"]
    calls = [record_absence(world), world.store.take_place(receipt, request.key)]
    rows = f"outbox WHERE kind = '{held}' AND \"to\" = '{request.to}'"
    results = await run_lined_up(world, rows, *(reversed(calls) if is_receipt_first else calls))
    assert deadlocks == []
    assert (request.sent_channel, request.sent_ts) in results


@pytest.mark.parametrize("position", [0, 2])
async def test_results_that_join_an_agenda_while_it_is_edited(world, deadlocks, position):
    await register(world)
    meeting, decisions = await get_first_meeting(world), []
    for title in ("A wound clinic", "New signs for the car park"):
        decisions.append(await world.opened(title=title, text=f"{title}."))
        await world.votes(decisions[-1], SEATS[:10])
    world.now = DEADLINE
    calls = [world.close(decision) for decision in decisions]
    calls.insert(position, add(world, meeting))
    for result in await run_lined_up(world, "meetings", *calls):
        accepted(result)
    assert deadlocks == []
    assert sorted(item.decision for item in await list_items(world, meeting)) == sorted(decisions)
    assert len(await world.parcels("signature-request")) == 2


@pytest.mark.parametrize("is_close_first", [False, True])
async def test_a_result_that_joins_an_agenda_and_an_absence_are_both_stored(world, deadlocks, is_close_first):
    """Both lock the meeting before the vote."""
    await register(world)
    meeting, decision = await get_first_meeting(world), await world.opened()
    await world.votes(decision, SEATS[:10])
    world.now = DEADLINE
    calls = [record_absence(world), world.close(decision)]
    for result in await run_lined_up(world, "meetings", *(reversed(calls) if is_close_first else calls)):
        accepted(result)
    assert deadlocks == []
    assert [item.decision for item in await list_items(world, meeting)] == [decision]
    assert len(await world.parcels("signature-request")) == 1
    assert len(await world.look(lambda tx: tx.absences(world.body))) == 1

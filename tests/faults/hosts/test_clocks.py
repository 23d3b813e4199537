"""I22: whatever the clocks of the hosts say, no message comes twice, and none comes late."""

import asyncio
import sys
import time
from collections import Counter
from contextlib import asynccontextmanager
from datetime import datetime, timedelta

import pytest
from apscheduler.triggers.interval import IntervalTrigger

from bot.demo.simulator import SlackSimulator
from bot.jobs.scheduler import Job, Scheduler
from bot.runtime import clock
from bot.services.consequences import open_store
from storage import store as store_module
from storage.database import sqlite
from storage.facts import Act
from tests.bench import SECRET
from tests.faults.outbox_harness import post_office
from tests.support.cluster import open_cluster
from tests.support.databases import postgres_url, sqlite_url
from tests.support.faults.bot_process import BotProcess, set_wrong
from tests.support.faults.slack_requests import pending
from tests.support.services.world import Query
from tests.support.simulated import list_posted
from tests.support.waiting import until

MESSAGES, SOON_SECONDS = 24, 50.0
TWO_MINUTES = timedelta(minutes=2)


@asynccontextmanager
async def _programs(*skews):
    """A workspace, a database, and programs on hosts whose clocks are so far ahead of it."""
    url = postgres_url()
    slack, store = SlackSimulator(signing_secret=SECRET), open_store(url)
    await slack.start()
    await store.start()
    await open_cluster(store, slack.world.team_id)
    bots = [BotProcess(url, slack.api_url, token=slack.world.app.bot_token, hurried=True, skew=skew) for skew in skews]
    try:
        for bot in bots:
            await asyncio.to_thread(bot.start)
        yield slack, store
    finally:
        for bot in bots:
            await asyncio.to_thread(bot.kill)
        await store.stop()
        await slack.stop()


def _nothing_owed(store):
    async def nothing():
        return not await pending(store)

    return nothing


@pytest.mark.parametrize("skews", [(timedelta(), TWO_MINUTES), (-TWO_MINUTES,)], ids=["one ahead", "alone and behind"])
async def test_no_message_comes_twice_or_late_where_hosts_differ_by_two_minutes(skews):
    async with _programs(*skews) as (slack, store):
        await until(_nothing_owed(store), "the first messages")
        slack.weather.add(kind="latency", method="chat.postMessage", seconds=0.4)
        (body,) = await store.bodies()

        def owe(tx, _):
            for n in range(MESSAGES):
                data = {"body_name": "Blaenau", "by": "U0LEAD"}
                tx.post("body-moved", body=body.id, to=f"U0N{n}", key=f"k{n}", data=data)

        for n in range(MESSAGES):
            slack.world.people.setdefault(f"U0N{n}", next(iter(slack.world.people.values())))
        began = time.monotonic()
        await store.run(owe, Query(act=Act(team=slack.world.team_id, person="", request="")))
        await until(_nothing_owed(store), "the messages")
        took = time.monotonic() - began
        came = Counter(e.metadata["event_payload"]["parcel"] for e in list_posted(slack.ledger) if e.metadata)
        assert set(came.values()) == {1}
        assert took < SOON_SECONDS


async def test_after_the_hosts_clock_was_set_back_by_an_hour_messages_go_on(tmp_path, monkeypatch):
    for module in (clock, sqlite, store_module):
        monkeypatch.setattr(module, "datetime", module.datetime)  # as it was, when the test ends
    async with post_office(sqlite_url(tmp_path)) as office:
        await office.post(("before", "C0CLUSTER"))
        await office.idle()
        set_wrong(-timedelta(hours=1))
        for key in ("first", "second", "third"):
            await office.post((key, "C0CLUSTER"))
        await office.idle()
        assert set(office.came().values()) == {1}


@pytest.mark.parametrize("jump", [-timedelta(hours=1), timedelta(days=1)], ids=["back", "forward"])
async def test_jobs_keep_their_interval_after_the_hosts_clock_jumps(monkeypatch, jump):
    """The clock jumps for every module that reads it, including APScheduler's."""
    runs, planned, real = [], [], datetime

    async def run():
        runs.append(1)

    class AcceptsRealDatetimes(type):
        def __instancecheck__(cls, value):
            return isinstance(value, real)

    class Jumped(datetime, metaclass=AcceptsRealDatetimes):
        @classmethod
        def now(cls, tz=None):
            return real.now(tz) + jump

    def plan(trigger, previous, now, original=IntervalTrigger.get_next_fire_time):
        planned.append(1)
        return original(trigger, previous, now)

    monkeypatch.setattr(IntervalTrigger, "get_next_fire_time", plan)
    scheduler = Scheduler([Job("test", run, timedelta(seconds=0.1))])
    scheduler.start()
    try:
        await until(lambda: runs, "a first run")
        for module in list(sys.modules.values()):
            if vars(module).get("datetime") is real:
                monkeypatch.setattr(module, "datetime", Jumped)
        runs.clear()
        await until(lambda: len(runs) > 3, "more runs", seconds=20)
    finally:
        await scheduler.stop(1)
    assert len(planned) < 10_000, "each of the 864,000 missed runs was listed"

"""I22: whatever the clocks of the hosts say, no message comes twice, and none comes late."""

from __future__ import annotations

import asyncio
import sys
import time
from collections import Counter
from contextlib import asynccontextmanager
from datetime import datetime, timedelta

import pytest

from bot import clock
from bot.jobs import Alarm
from bot.slack_simulator import SlackSimulator
from storage import store as store_module
from storage.database import sqlite
from storage.facts import Act
from storage.store import open_store
from tests.bench import SECRET
from tests.cluster import open_cluster
from tests.databases import postgres_url, sqlite_url
from tests.faults.bot_process import BotProcess, set_wrong
from tests.faults.outbox_harness import post_office
from tests.faults.slack_requests import pending
from tests.services.world import Query
from tests.waiting import until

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
@pytest.mark.long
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
        came = Counter(e.metadata["event_payload"]["parcel"] for e in slack.ledger.posts() if e.metadata)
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


async def test_after_the_clock_was_set_back_by_an_hour_the_sweep_goes_round(monkeypatch):
    """For whatever module asks what time it is."""
    rounds, right = [], datetime

    async def go_round(_rest):
        rounds.append(1)

    class Earlier(datetime):
        @classmethod
        def now(cls, tz=None):
            return right.now(tz) - timedelta(hours=1)

    alarm = Alarm(go_round, 0.1)
    await until(lambda: rounds, "a first round")
    for module in list(sys.modules.values()):
        if vars(module).get("datetime") is right:
            monkeypatch.setattr(module, "datetime", Earlier)
    rounds.clear()
    await until(lambda: len(rounds) > 3, "more rounds", seconds=10)
    await alarm.silence(1)

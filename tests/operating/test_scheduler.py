"""APScheduler runs the table of jobs, survives their failures and stops cleanly."""

import asyncio
import logging
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from structlog.testing import capture_logs

from bot.app import Quorate
from bot.delivery.channel_bookmarks import ChannelBookmarks
from bot.jobs import periodic
from bot.jobs.scheduler import Job, Scheduler, list_bookmark_jobs, list_jobs
from bot.runtime.bookmark_file import BookmarkFile
from bot.runtime.settings import Settings
from bot.upgrades.runner import upgrade_data
from tests.bench import SECRET
from tests.bench.servers import stand_in
from tests.support.databases import sqlite_url
from tests.support.services.world import DEADLINE, World
from tests.support.storage.looking import list_open_decisions
from tests.support.waiting import TIMEOUT_SECONDS, until

TICK = timedelta(seconds=0.02)
NEVER = timedelta(days=1)


@pytest.fixture
async def start():
    schedulers = []

    def start_jobs(*table):
        schedulers.append(Scheduler(table))
        schedulers[-1].start()
        return schedulers[-1]

    yield start_jobs
    for scheduler in schedulers:
        await scheduler.stop(0)


class Work:
    """A job that counts its runs, and waits while `release` is clear."""

    def __init__(self, *, blocked=False):
        self.started = self.finished = 0
        self.release = asyncio.Event()
        if not blocked:
            self.release.set()

    async def __call__(self):
        self.started += 1
        await self.release.wait()
        self.finished += 1


async def test_each_kind_of_job_runs_when_the_table_says(start):
    frequent, daily, later = Work(), Work(), Work()
    scheduler = start(
        Job("frequent", frequent, TICK), Job("daily", daily, NEVER, is_housekeeping=True), Job("later", later, NEVER)
    )
    await until(lambda: frequent.finished > 5, "several runs")
    assert (daily.finished, later.started) == (1, 0)
    assert len(scheduler.list_heartbeats()) == 2, "a daily job would look stuck to /healthz"


async def test_a_slow_job_neither_overlaps_itself_nor_holds_up_another(start):
    slow, quick = Work(blocked=True), Work()
    scheduler = start(Job("slow", slow, TICK), Job("quick", quick, TICK))
    before = scheduler.list_heartbeats()
    await until(lambda: quick.finished > 5, "several runs")
    after = scheduler.list_heartbeats()
    assert (slow.started, after[0] == before[0], after[1] > before[1]) == (1, True, True)
    slow.release.set()
    await until(lambda: slow.finished > 1, "the slow job's next run")


@pytest.mark.parametrize("interval", [TICK, NEVER], ids=["frequent", "daily"])
async def test_a_failed_job_is_logged_without_its_message_and_soon_runs_again(start, monkeypatch, interval):
    monkeypatch.setattr("bot.jobs.scheduler.RETRY_DELAY", 2 * TICK)
    failures, successes = [OSError("canary")], []

    async def flaky():
        if failures:
            raise failures.pop()
        successes.append(1)

    with capture_logs() as lines:
        start(Job("flaky", flaky, interval, is_housekeeping=True))
        await until(lambda: successes, "a successful run")
    assert lines == [{"event": "sweep out of reach", "job": "flaky", "trouble": "OSError", "log_level": "warning"}]


async def test_a_stop_lets_a_running_job_finish_and_starts_no_other(start):
    running, other = Work(blocked=True), Work()
    scheduler = start(Job("running", running, TICK), Job("other", other, TICK))
    await until(lambda: running.started, "a run")
    stopping = asyncio.create_task(scheduler.stop(TIMEOUT_SECONDS))
    await asyncio.sleep(0)
    runs = other.started
    await asyncio.sleep(5 * TICK.total_seconds())
    assert not stopping.done()
    running.release.set()
    await stopping
    await asyncio.sleep(5 * TICK.total_seconds())
    assert (running.started, running.finished, other.started) == (1, 1, runs)


async def test_a_stop_cancels_a_job_that_hangs_and_logs_no_error(start, caplog):
    tasks = []

    async def hang():
        tasks.append(asyncio.current_task())
        await asyncio.Event().wait()

    scheduler = start(Job("hung", hang, TICK))
    await until(lambda: tasks, "a run")
    await scheduler.stop(0.01)
    await until(tasks[0].done, "the job's cancellation")
    assert [record for record in caplog.records if record.levelno >= logging.ERROR] == []


async def test_a_stop_straight_after_the_start_logs_no_error(start, caplog):
    for turns in range(4):
        scheduler = start(Job("daily", Work(), NEVER, is_housekeeping=True))
        for _ in range(turns):
            await asyncio.sleep(0)
        await scheduler.stop(0)
    await asyncio.sleep(TICK.total_seconds())
    assert [record for record in caplog.records if record.levelno >= logging.ERROR] == []


def test_the_table_holds_all_periodic_work_on_the_record():
    table = list_jobs(None, timedelta(seconds=5), periodic.sweep)
    assert [(job.run.func, job.interval, job.is_housekeeping) for job in table] == [
        (periodic.close_due_votes, timedelta(seconds=5), False),
        (periodic.sweep, timedelta(seconds=5), False),
        (periodic.clean_up, timedelta(days=1), True),
        (periodic.offer_new_terms, timedelta(days=1), True),
        (periodic.report_signatory_contacts, timedelta(days=1), True),
        (periodic.review_address_requests, timedelta(days=1), True),
        (upgrade_data, timedelta(minutes=1), True),
        (periodic.prepare_homes, timedelta(minutes=1), True),
        (periodic.record_heartbeat, timedelta(minutes=1), True),
    ]


def test_bookmarks_go_to_slack_each_minute_if_its_history_can_be_read():
    file, channels, sweep = BookmarkFile(None, None), ChannelBookmarks(None, None), timedelta(seconds=5)
    both = [(file.update, sweep), (channels.catch_up, timedelta(minutes=1))]
    assert [(job.run, job.interval) for job in list_bookmark_jobs(file, channels, sweep)] == both
    assert [(job.run, job.interval) for job in list_bookmark_jobs(file, None, sweep)] == both[:1]


@pytest.mark.parametrize("rows", [slice(0, 1), slice(1, 2), slice(None)], ids=["closing", "reminders", "all"])
async def test_a_vote_closes_at_its_deadline_and_not_before(tmp_path, start, rows):
    """The reminder job closes due votes too, so that after downtime it never reminds anyone of one."""
    world = await World.start(sqlite_url(tmp_path))
    await world.people()
    await world.adopt()
    await world.opened()
    world.now = DEADLINE - timedelta(microseconds=1)
    runs = []

    async def count(run):
        await run()
        runs.append(1)

    table = list_jobs(world.store, TICK, partial(periodic.sweep, world.store))[rows]
    scheduler = start(*(replace(job, run=partial(count, job.run)) for job in table))
    await until(lambda: len(runs) > 6, "several runs")
    assert len(await list_open_decisions(world.store)) == 1
    world.now = DEADLINE

    async def is_closed():
        return not await list_open_decisions(world.store)

    await until(is_closed, "the vote to close")
    await scheduler.stop(TIMEOUT_SECONDS)
    await world.store.stop()


async def test_the_running_app_sweeps_through_its_own_method(tmp_path):
    """A program can override `Quorate.sweep`, and that method also feeds the metrics."""
    cooldowns = []

    class Watched(Quorate):
        async def sweep(self, rest=timedelta()):
            cooldowns.append(rest)

    settings = Settings(
        slack_bot_token="xoxb-test", slack_signing_secret=SECRET, slack_api_url=await stand_in(0), quorate_port=0,
        database_url=sqlite_url(tmp_path), quorate_sweep_seconds=1,
    )  # fmt: skip
    app = Watched(settings)
    await app.start()
    try:
        assert (await until(lambda: cooldowns, "a sweep"))[0] == timedelta(seconds=2)
    finally:
        await app.stop()

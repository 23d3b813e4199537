"""The table of periodic jobs, and the APScheduler that runs them.

The schedule is kept in memory and only wakes a job. The database says what is due and what has been done, so a
restart loses nothing, and several processes can run the same jobs.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial

import structlog
from apscheduler.schedulers.asyncio import AsyncIOScheduler
from apscheduler.triggers.interval import IntervalTrigger

from bot.delivery.channel_bookmarks import ChannelBookmarks
from bot.jobs import periodic
from bot.runtime.bookmark_file import BookmarkFile
from bot.upgrades.runner import upgrade_data
from storage.store import Store

log = structlog.get_logger(__name__)

COOLDOWN_INTERVALS = 2
"""A committee with constant activity is checked only once in this many intervals."""
RETRY_DELAY = timedelta(minutes=1)
"""The longest wait before a failed job runs again."""
BOOKMARK_EDIT_INTERVAL = timedelta(minutes=1)
"""Bookmarks take at most one edit in this time, however many committees there are."""
_DAILY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class Job:
    """One row of the table."""

    name: str
    run: Callable[[], Awaitable[None]]
    interval: timedelta
    is_housekeeping: bool = False
    """Housekeeping first runs at start-up, and `/healthz` does not watch it. Other jobs wait one interval."""


def list_jobs(
    store: Store,
    interval: timedelta,
    sweep: Callable[[timedelta], Awaitable[None]],
    context: periodic.JobContext | None = None,
) -> list[Job]:
    """Return the record's jobs. `interval` is `QUORATE_SWEEP_SECONDS`, and `sweep` runs and times `jobs.sweep`."""
    return [
        Job("close-due-votes", partial(periodic.close_due_votes, store, context), interval),
        Job("reminders-and-ratification-prompts", partial(sweep, COOLDOWN_INTERVALS * interval), interval),
        Job("clean-up", partial(periodic.clean_up, store), _DAILY, is_housekeeping=True),
        Job("offer-new-terms", partial(periodic.offer_new_terms, store), _DAILY, is_housekeeping=True),
        Job("signatory-contacts", partial(periodic.report_signatory_contacts, store), _DAILY, is_housekeeping=True),
        Job("review-addresses", partial(periodic.review_address_requests, store), _DAILY, is_housekeeping=True),
        Job("finish-upgrade", partial(upgrade_data, store, is_server=True), RETRY_DELAY, is_housekeeping=True),
        Job("prepare-homes", partial(periodic.prepare_homes, store), timedelta(minutes=1), is_housekeeping=True),
        Job(
            "heartbeat", partial(periodic.record_heartbeat, store, context), timedelta(minutes=1), is_housekeeping=True
        ),
    ]


def list_bookmark_jobs(file: BookmarkFile, channels: ChannelBookmarks | None, interval: timedelta) -> list[Job]:
    """Return the jobs that keep bookmarks up to date. `channels` is None if Quorate could not read them back."""
    jobs = [Job("bookmark-file", file.update, interval)]
    if channels is not None:
        jobs.append(Job("bookmark-in-slack", channels.catch_up, BOOKMARK_EDIT_INTERVAL))
    return jobs


class Scheduler:
    """Runs jobs on the event loop. A job never overlaps itself, and a failed job is retried."""

    def __init__(self, table: Iterable[Job]) -> None:
        self._jobs = tuple(table)
        self._apscheduler = _ClockSafeScheduler(
            timezone=UTC, job_defaults={"coalesce": True, "max_instances": 1, "misfire_grace_time": None}
        )
        self._running: set[asyncio.Task[object]] = set()
        self._finished_at: dict[str, float] = {}
        self._stopping = False

    def start(self) -> None:
        for job in self._jobs:
            trigger = IntervalTrigger(seconds=job.interval.total_seconds(), timezone=UTC)
            first_run = {"next_run_time": datetime.now(UTC)} if job.is_housekeeping else {}
            self._apscheduler.add_job(self._run, trigger, args=[job], id=job.name, name=job.name, **first_run)
            self._finished_at[job.name] = asyncio.get_running_loop().time()
        self._apscheduler.start()

    def list_heartbeats(self) -> list[float]:
        """Return when each watched job last finished, by the event loop's clock."""
        return [self._finished_at[job.name] for job in self._jobs if not job.is_housekeeping]

    async def stop(self, timeout: float) -> None:  # noqa: ASYNC109  running jobs are cancelled, not the caller
        """Start no more jobs, give those that are running `timeout` seconds to finish, then cancel them."""
        if self._stopping:
            return
        self._stopping = True
        self._apscheduler.pause()
        try:
            if self._running:
                await asyncio.wait(self._running, timeout=timeout)
        finally:
            self._apscheduler.shutdown(wait=False)
        await asyncio.sleep(0)  # APScheduler shuts down, and cancels its jobs, in a callback on the event loop.

    async def _run(self, job: Job) -> None:
        task: asyncio.Task[object] | None = asyncio.current_task()
        if self._stopping or task is None:
            return
        self._running.add(task)
        try:
            await job.run()
        except asyncio.CancelledError:
            pass  # The job was stopped. APScheduler would log that as an error, with a traceback.
        except Exception as error:  # noqa: BLE001  usually the database is unavailable; the next run tries again
            log.warning("sweep out of reach", job=job.name, trouble=type(error).__name__)
            if job.interval > RETRY_DELAY and not self._stopping:
                self._apscheduler.modify_job(job.name, next_run_time=datetime.now(UTC) + RETRY_DELAY)
        finally:
            self._running.discard(task)
            self._finished_at[job.name] = asyncio.get_running_loop().time()


class _ClockSafeScheduler(AsyncIOScheduler):  # type: ignore[misc]
    """Keeps to its intervals when the host's clock jumps.

    APScheduler plans by the wall clock. After a jump back it would wait for the clock to catch up. After a jump forward
    it would list every missed run before coalescing them, which blocks the event loop for minutes after a long jump.
    """

    def wakeup(self) -> None:
        try:
            now = datetime.now(UTC)
            for job in self.get_jobs():
                if job.next_run_time is not None and abs(job.next_run_time - now) > job.trigger.interval:
                    job.modify(next_run_time=now)
        finally:
            super().wakeup()

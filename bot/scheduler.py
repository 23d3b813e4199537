"""The table of periodic jobs, and the APScheduler that runs them.

The schedule is kept in memory and only wakes a job. The database says what is due and what has been done, so a
restart loses nothing, and several processes can run the same jobs.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial

import structlog
from apscheduler.schedulers.asyncio import AsyncIOScheduler
from apscheduler.triggers.date import DateTrigger
from apscheduler.triggers.interval import IntervalTrigger

from bot import jobs
from storage.store import Store

log = structlog.get_logger(__name__)

COOLDOWN_INTERVALS = 2
"""A committee with constant activity is checked only once in this many intervals."""


@dataclass(frozen=True, slots=True)
class Job:
    """One row of the table. A job with no interval runs once."""

    name: str
    run: Callable[[], Awaitable[None]]
    interval: timedelta | None
    at_start: bool = False
    """Start-up work runs at once, and `/healthz` does not watch it. Other jobs first run after one interval."""
    on_success: Callable[[float], None] | None = None
    """Receives the duration of each successful run, in seconds."""


def list_jobs(store: Store, interval: timedelta, record_sweep: Callable[[float], None]) -> list[Job]:
    """Return all periodic work. `interval` is the setting `QUORATE_SWEEP_SECONDS`."""
    check_bodies = partial(jobs.check_bodies, store, COOLDOWN_INTERVALS * interval)
    return [
        Job("close-due-votes", partial(jobs.close_due_votes, store), interval),
        Job("reminders-and-ratification-prompts", check_bodies, interval, on_success=record_sweep),
        Job("clean-up", partial(jobs.clean_up, store), timedelta(days=1), at_start=True),
        Job("offer-new-terms", partial(jobs.offer_new_terms, store), None, at_start=True),
    ]


class Scheduler:
    """Runs jobs on the event loop. A job never overlaps itself, and a failed job runs again at its next interval."""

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
            trigger = (
                IntervalTrigger(seconds=job.interval.total_seconds(), timezone=UTC)
                if job.interval
                else DateTrigger(timezone=UTC)
            )
            first_run = {"next_run_time": datetime.now(UTC)} if job.at_start else {}
            self._apscheduler.add_job(self._run, trigger, args=[job], id=job.name, name=job.name, **first_run)
            self._finished_at[job.name] = asyncio.get_running_loop().time()
        self._apscheduler.start()

    def list_heartbeats(self) -> list[float]:
        """Return when each watched job last finished, by the event loop's clock."""
        return [self._finished_at[job.name] for job in self._jobs if not job.at_start]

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
        started = time.perf_counter()
        try:
            await job.run()
            if job.on_success is not None:
                job.on_success(time.perf_counter() - started)
        except asyncio.CancelledError:
            pass  # The job was stopped. APScheduler would log that as an error, with a traceback.
        except Exception as error:  # noqa: BLE001  usually the database is unavailable; the next run tries again
            log.warning("sweep out of reach", job=job.name, trouble=type(error).__name__)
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
                is_scheduled = isinstance(job.trigger, IntervalTrigger) and job.next_run_time is not None
                if is_scheduled and abs(job.next_run_time - now) > job.trigger.interval:
                    job.modify(next_run_time=now)
        finally:
            super().wakeup()

"""The released timer and round of periodic work. `bot.scheduler` replaces them."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from datetime import timedelta
from functools import partial

from bot import jobs
from bot.scheduler import COOLDOWN_INTERVALS, Job, Scheduler
from storage.store import Store


class Alarm:
    """Calls `round_of` every few seconds, starting as soon as it is created."""

    def __init__(self, round_of: Callable[[timedelta], Awaitable[None]], seconds: float) -> None:
        interval = timedelta(seconds=seconds)
        self._scheduler = Scheduler([Job("sweep", partial(round_of, COOLDOWN_INTERVALS * interval), interval)])
        self._scheduler.start()

    @property
    def round_at(self) -> float:
        """The event loop's time when the last round ended."""
        return self._scheduler.list_heartbeats()[0]

    async def silence(self, seconds: float) -> None:
        """Stop, giving a running round this long to finish."""
        await self._scheduler.stop(seconds)


async def sweep(store: Store, rest: timedelta = jobs.NO_COOLDOWN) -> None:
    """Do everything that is due, including a little of the clean-up, which is now a job of its own."""
    await jobs.sweep(store, rest)
    await store.clearing.clear(await store.now())

"""The released timer for periodic work. `bot.scheduler` replaces it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from datetime import timedelta
from functools import partial

from bot.scheduler import COOLDOWN_INTERVALS, Job, Scheduler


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

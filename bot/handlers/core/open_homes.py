"""Tracks who may still have Home open, so that it can follow what they do in messages and forms."""

from __future__ import annotations

import asyncio
import time
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from storage.facts import Act

OPEN_SECONDS = 3600.0
"""Slack reports when Home is opened, but not when it is left. It counts as open for this long."""
MAX_PEOPLE, MAX_WAITING = 1_000, 20


@dataclass(slots=True)
class OpenHomes:
    """Refreshes run one at a time and the excess is dropped, so that a burst of votes is not slowed by them.

    Losing one does little harm, because Home is published again whenever it is opened.
    """

    _opened_at: dict[tuple[str, str], float] = field(default_factory=dict)
    _waiting: set[tuple[str, str]] = field(default_factory=set)
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    def record_visit(self, act: Act) -> None:
        self._opened_at.pop((act.team, act.person), None)
        self._opened_at[act.team, act.person] = time.monotonic()
        if len(self._opened_at) > MAX_PEOPLE:
            del self._opened_at[next(iter(self._opened_at))]

    def is_open(self, act: Act) -> bool:
        opened_at = self._opened_at.get((act.team, act.person))
        return opened_at is not None and time.monotonic() - opened_at < OPEN_SECONDS

    async def refresh(self, act: Act, publish: Callable[[], Awaitable[None]]) -> None:
        """Call `publish` in its turn, unless this person's Home is already waiting or too many others are."""
        key = (act.team, act.person)
        if key in self._waiting or len(self._waiting) >= MAX_WAITING:
            return
        self._waiting.add(key)
        async with self._lock:
            self._waiting.discard(key)
            await publish()

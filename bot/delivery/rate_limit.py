"""Limits how fast messages are sent, to stay within Slack's rate limits and to give incoming votes priority."""

from __future__ import annotations

import asyncio
from bisect import insort
from collections.abc import Callable
from dataclasses import dataclass, field

from storage.store import Store

MAX_IN_FLIGHT = 8
"""The maximum number of messages in flight."""
MAX_REDRAWS_IN_FLIGHT = 2
"""How many of those may be redraws. It is small, because a new message shares the processor with their rendering."""
MESSAGES_PER_SECOND, MAX_BURST = 8.0, 60.0
"""The token bucket's rate and size. Slack allows several hundred messages a minute, with bursts."""
MULTI_TENANT_FACTOR = 8
"""Multiplies the limits above when there are several tenants, because Slack limits each workspace separately."""
MAX_UPDATES, UPDATE_WINDOW_SECONDS = 40, 60.0
"""The limit on message updates per workspace, and its window.

Slack allows about fifty a minute. The rest are kept for updates with priority: cards in channels, and messages to
someone who has just acted.
"""
PRIORITY_SECONDS = 10.0
"""How long after someone acts their messages have priority."""
CARD_SECONDS = 1.25
"""The minimum interval between updates of one card, which gives just under fifty a minute."""
BUSY_COMMANDS_PER_SECOND, BUSY_IN_FLIGHT = 150, 8
"""The app counts as busy above this rate of commands, or with this many in flight."""
LULL_SECONDS = 0.5
"""While the app is busy, delivery waits this long for a lull and then sends one message at a time."""
MIN_IDLE_SECONDS = 0.01
HELD_BACK_SECONDS = 0.05
"""While a channel is held back, the least time between a claim that found nothing and the next one."""


@dataclass(slots=True)
class RateLimiter:
    """The send rate of one process.

    `ending` returns True during shutdown, which cuts waits short. `many` is set when there are several tenants.
    """

    store: Store
    ending: Callable[[], bool]
    many: bool = False
    _channel_ready_at: list[float] = field(default_factory=list)
    _tokens: float = MAX_BURST
    _refilled_at: float = 0.0
    _last_sample: tuple[float, int] = (0.0, 0)
    _high_rate: bool = False
    _update_times: dict[str, list[float]] = field(default_factory=dict)
    """For each workspace, the times of updates in the last minute and of slots reserved for delayed ones."""
    _reserved: set[str] = field(default_factory=set)

    @property
    def _multiplier(self) -> int:
        return MULTI_TENANT_FACTOR if self.many else 1

    async def capacity(self, under_way: int) -> int:
        """Return how many messages may be claimed now, given that `under_way` are already in flight."""
        at_once = 1 if await self._wait_for_lull() else MAX_IN_FLIGHT * self._multiplier
        return max(0, min(at_once - under_way, self._refill_tokens()))

    def spend_tokens(self, count: int) -> None:
        """Spend a token for each message claimed. A redraw spends one only if it turns out to be an edit."""
        self._tokens -= count

    async def wait_for_token(self) -> None:
        """Wait for as long as one token takes to refill."""
        await asyncio.sleep(max(MIN_IDLE_SECONDS, 1 / (MESSAGES_PER_SECOND * self._multiplier)))

    def wake_after(self, seconds: float) -> None:
        """Note that a channel is held back for `seconds`, so that the delivery loop wakes when it is free."""
        self._channel_ready_at.append(asyncio.get_running_loop().time() + seconds)

    def reserve_update(self, ident: str, team: str, *, first: bool) -> float:
        """Reserve a slot for a message update, and return the seconds until it.

        A message is delayed at most once, and never if it has priority (`first`).
        """
        if ident in self._reserved:
            self._reserved.discard(ident)
            return 0.0
        now = asyncio.get_running_loop().time()
        times = self._update_times[team] = [
            at for at in self._update_times.get(team, ()) if at > now - UPDATE_WINDOW_SECONDS
        ]
        full = len(times) >= MAX_UPDATES and not first
        at = max(now, times[-MAX_UPDATES] + UPDATE_WINDOW_SECONDS) if full else now
        insort(times, at)
        if at > now:
            self._reserved.add(ident)
        return at - now

    def cancel_update(self, ident: str) -> None:
        """Forget that a message has a slot, because it no longer needs one."""
        self._reserved.discard(ident)

    def idle_seconds(self) -> float:
        """Return how long to wait for new messages: until a held-back channel is free, and at most a second."""
        now = asyncio.get_running_loop().time()
        self._channel_ready_at = [until for until in self._channel_ready_at if until > now]
        return max(MIN_IDLE_SECONDS, min([1.0, *(until - now for until in self._channel_ready_at)]))

    async def wait_for_messages(self) -> None:
        """Wait until there may be something to claim.

        Every vote wakes delivery, even if its messages are held back. Without a pause, each would cost an empty claim.
        """
        seconds = self.idle_seconds()
        pause = min(seconds, HELD_BACK_SECONDS) if self._channel_ready_at else 0.0
        await asyncio.sleep(pause)
        await self.store.wait_for_messages(seconds - pause)

    async def _wait_for_lull(self) -> bool:
        """Wait up to `LULL_SECONDS` while the app is busy. Returns True if it is still busy, or is shutting down."""
        loop = asyncio.get_running_loop()
        until = loop.time() + LULL_SECONDS
        while loop.time() < until and not self.ending():
            if not self._busy(loop.time()):
                return False
            await asyncio.sleep(LULL_SECONDS / 10)
        return True

    def _busy(self, now: float) -> bool:
        """Return whether the app is busy. The rate is sampled over an interval, as any one instant may be quiet."""
        since, before = self._last_sample
        if now - since >= LULL_SECONDS / 2:
            self._high_rate = self.store.acts - before > BUSY_COMMANDS_PER_SECOND * min(now - since, LULL_SECONDS)
            self._last_sample = (now, self.store.acts)
        return self._high_rate or self.store.under_way >= BUSY_IN_FLIGHT

    def _refill_tokens(self) -> int:
        """Top up the token bucket, and return the number of whole tokens in it."""
        now = asyncio.get_running_loop().time()
        self._tokens = min(
            MAX_BURST * self._multiplier,
            self._tokens + (now - self._refilled_at) * MESSAGES_PER_SECOND * self._multiplier,
        )
        self._refilled_at = now
        return int(self._tokens)

    # Names from earlier releases.
    room = capacity
    took = spend_tokens
    refill = wait_for_token
    rest = wake_after
    redraw_in = reserve_update

"""Limits how fast messages are sent, to stay within Slack's rate limits and to give incoming votes priority."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from enum import Enum, auto

from storage.store import Store

MAX_IN_FLIGHT = 8
"""The maximum number of messages in flight."""
MAX_REDRAWS_IN_FLIGHT = 2
"""How many of those may be redraws. It is small, because a new message shares the processor with their rendering."""
MAX_MEETING_REDRAWS_IN_FLIGHT = 16
"""The most redraws about one meeting. They share a read, so take only `MAX_REDRAWS_IN_FLIGHT` places between them."""
MESSAGES_PER_SECOND, MAX_BURST = 8.0, 60.0
"""The token bucket's rate and size. Slack allows several hundred messages a minute, with bursts."""
MULTI_TENANT_FACTOR = 8
"""Multiplies the limits above when there are several tenants, because Slack limits each workspace separately."""
MAX_UPDATES, UPDATE_WINDOW_SECONDS = 24, 60.0
"""An ordinary edit waits while its workspace has had this many edits within the window."""
KEPT_FOR_CHANNELS, KEPT_FOR_RECEIPTS = 18, 8
"""The rest of the fifty edits a minute that Slack promises. They are enough for a vote of a typical committee."""
MAKE_WAY_SECONDS = 2.0
"""The head start that urgent edits have over others."""
SLOW_CARD_SECONDS = 5.0
"""The interval between edits of a channel's message while edits are scarce and receipts are being sent."""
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


class Priority(Enum):
    URGENT = auto()
    """A receipt, or an edit that hides words. It waits only if Slack says so."""
    CHANNEL = auto()
    OTHER = auto()


@dataclass(slots=True)
class EditLimit:
    """Shares out one workspace's edits. Slack limits each method separately, so new messages never wait for this."""

    _made_at: list[float] = field(default_factory=list)
    _turns: dict[str, float] = field(default_factory=dict)
    """When each delayed ordinary edit comes back. They are spread out, because each attempt renders the message."""
    _edited_at: dict[str, float] = field(default_factory=dict)
    """The messages edited in the last `SLOW_CARD_SECONDS`."""
    _urgent_at: float = 0.0
    _channel_at: float = 0.0
    _paused_at: float = 0.0
    _paused_until: float = 0.0

    def reserve(self, ident: str, priority: Priority, now: float) -> float:
        """Count an edit and return 0 if it can be made now. Otherwise return the seconds until it should ask again."""
        self._made_at = [at for at in self._made_at if now - UPDATE_WINDOW_SECONDS < at <= now]
        self._edited_at = {other: at for other, at in self._edited_at.items() if 0 <= now - at < SLOW_CARD_SECONDS}
        ready_at = self._find_ready_time(ident, priority, now)
        if ready_at <= now:
            self.cancel(ident)
            self._made_at.append(now)
            self._edited_at[ident] = now
            if priority is Priority.URGENT:
                self._urgent_at = now
            elif priority is Priority.CHANNEL:
                self._channel_at = now
            return 0.0
        if priority is Priority.CHANNEL:
            return MAKE_WAY_SECONDS
        if priority is Priority.OTHER and ready_at > now + MAKE_WAY_SECONDS:
            ready_at = max(ready_at, self._take_turn(ident, now))
        return ready_at - now

    def cancel(self, ident: str) -> None:
        self._turns.pop(ident, None)

    def pause(self, seconds: float, now: float) -> None:
        """Stop all edits, because Slack has refused one."""
        self._paused_at = now
        self._paused_until = now + seconds

    def _find_ready_time(self, ident: str, priority: Priority, now: float) -> float:
        paused_until = self._paused_until if self._paused_at <= now else 0.0  # The clock may have gone back.
        if priority is Priority.URGENT:
            return paused_until
        if priority is Priority.CHANNEL:
            free_at = self._find_channel_time(ident, now)
        else:
            free_at = _find_free_time(self._made_at, MAX_UPDATES)
        return max(paused_until + MAKE_WAY_SECONDS, free_at)

    def _find_channel_time(self, ident: str, now: float) -> float:
        promised = MAX_UPDATES + KEPT_FOR_CHANNELS + KEPT_FOR_RECEIPTS
        if len(self._made_at) > promised:
            # Receipts have gone past the limit. Waiting for room would freeze a card until a minute after the last one.
            return self._channel_at + SLOW_CARD_SECONDS if self._channel_at <= now else 0.0
        if not 0 <= now - self._urgent_at < MAKE_WAY_SECONDS:
            return _find_free_time(self._made_at, promised)
        return _find_free_time(self._made_at, MAX_UPDATES + (0 if ident in self._edited_at else KEPT_FOR_CHANNELS))

    def _take_turn(self, ident: str, now: float) -> float:
        self._turns = {other: at for other, at in self._turns.items() if at > now}
        planned = sorted([*self._made_at, *self._turns.values()])
        return self._turns.setdefault(ident, _find_free_time(planned, MAX_UPDATES))


def _find_free_time(times: list[float], limit: int) -> float:
    """Return when fewer than `limit` of these sorted times will be within the window."""
    return times[-limit] + UPDATE_WINDOW_SECONDS if len(times) >= limit else 0.0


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
    edits: dict[str, EditLimit] = field(default_factory=lambda: defaultdict(EditLimit), init=False)
    """By workspace."""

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

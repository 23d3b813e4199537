"""How fast messages go out: votes come first, Slack asks for patience, and a channel rests between two messages."""

from __future__ import annotations

import asyncio
from bisect import insort
from collections.abc import Callable
from dataclasses import dataclass, field

from storage.store import Store

AT_ONCE = 8
MESSAGES_PER_SECOND, MAX_BURST = 8.0, 60.0
"""Messages sent a second over time, and at once after a pause: Slack takes several hundred a minute, and bursts."""
MANY_TIMES = 8
"""So much more goes out to many workspaces, each of which has Slack's limits for itself."""
REDRAWN, WITHIN_SECONDS = 40, 60.0
"""Messages to people that are drawn anew in a minute. Slack allows some fifty: cards in channels come first, and what
somebody has just tapped on."""
JUST_NOW_SECONDS = 10.0
CARD_SECONDS = 1.25
"""Between two drawings of one card: not quite fifty a minute."""
MANY_ACTS_A_SECOND, MANY_AT_ONCE = 150, 8
LULL_SECONDS = 0.5
"""While so many acts come in, or wait, messages wait so long for them, and then go one at a time: votes come first."""
MIN_IDLE_SECONDS = 0.01


@dataclass(slots=True)
class RateLimiter:
    """How fast one process sends. `ending`: whether it is to end, and waits for nothing more."""

    store: Store
    ending: Callable[[], bool]
    many: bool = False
    _rests: list[float] = field(default_factory=list)
    _allowed: float = MAX_BURST
    _counted: float = 0.0
    _acts: tuple[float, int] = (0.0, 0)
    _many: bool = False
    _redrawn: dict[str, list[float]] = field(default_factory=dict)
    """By workspace, when messages were drawn anew in the last minute, and when those are to be that wait for it."""
    _waiting: set[str] = field(default_factory=set)

    @property
    def _times(self) -> int:
        return MANY_TIMES if self.many else 1

    async def room(self, under_way: int) -> int:
        """How many more messages may be taken up now, beside those that are under way."""
        at_once = 1 if await self._lull() else AT_ONCE * self._times
        return max(0, min(at_once - under_way, self._allowance()))

    def took(self, count: int) -> None:
        """So many were taken up."""
        self._allowed -= count

    async def refill(self) -> None:
        """Wait until one more may be sent."""
        await asyncio.sleep(max(MIN_IDLE_SECONDS, 1 / (MESSAGES_PER_SECOND * self._times)))

    def rest(self, seconds: float) -> None:
        """A channel gets nothing more for so long."""
        self._rests.append(asyncio.get_running_loop().time() + seconds)

    def redraw_in(self, ident: str, team: str, *, first: bool) -> float:
        """In how many seconds a message may be drawn anew; none waits twice, and what comes `first` never."""
        if ident in self._waiting:
            self._waiting.discard(ident)
            return 0.0
        now = asyncio.get_running_loop().time()
        redrawn = self._redrawn[team] = [at for at in self._redrawn.get(team, ()) if at > now - WITHIN_SECONDS]
        full = len(redrawn) >= REDRAWN and not first
        at = max(now, redrawn[-REDRAWN] + WITHIN_SECONDS) if full else now
        insort(redrawn, at)
        if at > now:
            self._waiting.add(ident)
        return at - now

    def idle_seconds(self) -> float:
        """How long to wait for something new to send: until a channel has rested, at most a second."""
        now = asyncio.get_running_loop().time()
        self._rests = [until for until in self._rests if until > now]
        return max(MIN_IDLE_SECONDS, min([1.0, *(until - now for until in self._rests)]))

    async def _lull(self) -> bool:
        """Wait while many acts come in; whether they still do at the end of it."""
        loop = asyncio.get_running_loop()
        until = loop.time() + LULL_SECONDS
        while loop.time() < until and not self.ending():
            if not self._busy(loop.time()):
                return False
            await asyncio.sleep(LULL_SECONDS / 10)
        return True

    def _busy(self, now: float) -> bool:
        """Whether many acts come in: counted over a while, for between two of them a moment is always quiet."""
        since, before = self._acts
        if now - since >= LULL_SECONDS / 2:
            self._many = self.store.acts - before > MANY_ACTS_A_SECOND * min(now - since, LULL_SECONDS)
            self._acts = (now, self.store.acts)
        return self._many or self.store.under_way >= MANY_AT_ONCE

    def _allowance(self) -> int:
        """How many messages may be sent now."""
        now = asyncio.get_running_loop().time()
        self._allowed = min(
            MAX_BURST * self._times, self._allowed + (now - self._counted) * MESSAGES_PER_SECOND * self._times
        )
        self._counted = now
        return int(self._allowed)

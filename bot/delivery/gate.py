"""Which workspaces take messages now: the app may be gone from one, or one may have asked for patience."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field

from bot.oauth.accounts import AbsentError, Accounts
from storage.installed import ABSENT

ABSENT_SECONDS = 3600.0
"""So long a message waits where the app is gone; a new installation lets it go at once."""


@dataclass(slots=True)
class Hold:
    """Whom nothing may be sent to now, because Slack asked for patience, and whether that goes for everybody."""

    _until: dict[str, float] = field(default_factory=dict)
    _all_until: float = 0.0

    def asked(self, to: str, seconds: float) -> None:
        """Slack wants patience for one recipient. For a second one at the same time: it means all of us."""
        now = asyncio.get_running_loop().time()
        self._until = {who: until for who, until in self._until.items() if until > now}
        if self._until.keys() - {to}:
            self.all(seconds)
        self._until[to] = now + seconds

    def all(self, seconds: float) -> None:
        """Nothing at all is to be sent for so long."""
        self._all_until = max(self._all_until, asyncio.get_running_loop().time() + seconds)

    @property
    def seconds(self) -> float:
        """How long nothing may be sent to anybody; 0 where something may."""
        return max(0.0, self._all_until - asyncio.get_running_loop().time())


@dataclass(slots=True)
class Gate:
    """With one token there is one workspace, and what it says goes for everything. `accounts`: those of many."""

    accounts: Accounts | None = None
    _holds: dict[str, Hold] = field(default_factory=dict)

    def hold(self, team: str) -> Hold:
        """What a workspace has asked for."""
        return self._holds.setdefault("" if self.accounts is None else team, Hold())

    @property
    def seconds(self) -> float:
        """For how long nobody takes anything."""
        return self.hold("").seconds if self.accounts is None else 0.0

    async def shut(self, team: str) -> tuple[float, str] | None:
        """For how many seconds a workspace takes nothing, and why; None: it does."""
        if self.accounts is None:
            return None
        if held := self.hold(team).seconds:
            return held, "held back"
        try:
            await self.accounts.of(team)
        except AbsentError:
            return ABSENT_SECONDS, ABSENT
        return None

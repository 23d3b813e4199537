"""Pauses delivery to a workspace that is rate limited or has uninstalled the app."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field

from bot.oauth.accounts import AbsentError, Accounts
from storage.installed import ABSENT

ABSENT_SECONDS = 3600.0
"""How long to postpone a message for a workspace without the app. Reinstalling releases it at once."""
RECHECK_SECONDS = 60.0
"""How long to postpone an email while a single bot token is revoked."""


@dataclass(slots=True)
class Hold:
    """Tracks Slack's rate limits in one workspace, to decide when all its delivery must pause."""

    _until: dict[str, float] = field(default_factory=dict)
    _all_until: float = 0.0
    _uninstalled_until: float = 0.0

    def record_rate_limit(self, to: str, seconds: float) -> None:
        """Record a rate limit on one recipient.

        If another is still limited, assume it applies to the whole workspace.
        """
        now = asyncio.get_running_loop().time()
        self._until = {recipient: until for recipient, until in self._until.items() if until > now}
        if self._until.keys() - {to}:
            self.pause(seconds)
        self._until[to] = now + seconds

    def pause(self, seconds: float) -> None:
        """Pause all delivery to the workspace."""
        self._all_until = max(self._all_until, asyncio.get_running_loop().time() + seconds)

    def record_uninstalled(self, seconds: float) -> None:
        """Stop email too. Unlike a rate limit or an outage, this means that the workspace has removed the app."""
        self._uninstalled_until = asyncio.get_running_loop().time() + seconds

    @property
    def is_uninstalled(self) -> bool:
        return asyncio.get_running_loop().time() < self._uninstalled_until

    @property
    def seconds(self) -> float:
        """The time left in the workspace's pause, or 0 if there is none."""
        return max(0.0, self._all_until - asyncio.get_running_loop().time())


@dataclass(slots=True)
class Gate:
    """One `Hold` per tenant. `accounts` is None with a single bot token, and then one hold covers everything."""

    accounts: Accounts | None = None
    _holds: dict[str, Hold] = field(default_factory=dict)

    def hold(self, team: str) -> Hold:
        """Return the workspace's hold."""
        return self._holds.setdefault("" if self.accounts is None else team, Hold())

    @property
    def seconds(self) -> float:
        """The time for which the whole delivery loop should pause. Always 0 with several tenants."""
        return self.hold("").seconds if self.accounts is None else 0.0

    async def check_pause(self, team: str) -> tuple[float, str] | None:
        """Return `(seconds, reason)` if this tenant's messages must be postponed, otherwise None."""
        if self.accounts is None:
            return None
        if held := self.hold(team).seconds:
            return held, "held back"
        return await self.check_installed(team)

    async def check_installed(self, team: str) -> tuple[float, str] | None:
        """Like `check_pause`, for an email. Only the removal of the app stops that."""
        if self.accounts is None:
            return (RECHECK_SECONDS, ABSENT) if self.hold(team).is_uninstalled else None
        try:
            await self.accounts.of(team)
        except AbsentError:
            return ABSENT_SECONDS, ABSENT
        return None

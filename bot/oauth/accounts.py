"""With which token each workspace is spoken to: read once, renewed in time, forgotten when the app is taken out."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

import structlog

from bot.clock import Clock
from bot.oauth.vault import Tokens, Vault
from storage.facts.installed import Installed
from storage.store import Store

log = structlog.get_logger(__name__)

BELIEVED = timedelta(seconds=60)
"""So long what was read is believed: another program may have installed the app anew meanwhile."""
BEFORE = timedelta(hours=2)
"""Tokens that expire live for twelve hours; so long before, new ones are asked for."""
RENEWING = timedelta(seconds=30)
Renew = Callable[[Tokens], Awaitable[tuple[Tokens, timedelta | None]]]
"""Asks Slack for new tokens, and how long they live."""


class AbsentError(Exception):
    """The app is not installed there, or no longer: what is owed waits."""


@dataclass(slots=True)
class Account:
    """What is known of one workspace."""

    installed: Installed
    tokens: Tokens
    read_at: datetime


@dataclass(slots=True)
class Accounts:
    """By workspace. `renew` is set once there is a client to ask with."""

    store: Store
    vault: Vault
    clock: Clock
    renew: Renew | None = None
    began: Callable[[str], None] = lambda _team: None
    """Told of each workspace into which the app comes."""
    _known: dict[str, Account] = field(default_factory=dict)
    _locks: dict[str, asyncio.Lock] = field(default_factory=dict)

    def at_hand(self, team: str) -> Account | None:
        """What was read of a workspace last."""
        return self._known.get(team)

    async def of(self, team: str) -> Account:
        """What is true of a workspace now. AbsentError: the app is not there."""
        now = self.clock.now()
        known = self._known.get(team)
        if known is None or now - known.read_at > BELIEVED:
            known = await self._read(team, now)
        expires = known.installed.expires_at
        if expires is not None and expires - now < BEFORE and known.tokens.refresh and self.renew is not None:
            async with self._locks.setdefault(known.installed.team, asyncio.Lock()):
                known = await self._renewed(team, now)
        return known

    def may(self, team: str, scope: str) -> bool:
        """Whether a workspace has given the app this scope, as far as was read."""
        account = self._known.get(team)
        return account is not None and scope in account.installed.scopes.split(",")

    async def begin(self, installed: Installed, tokens: Tokens) -> None:
        """The app was installed, or installed again: its messages go on."""
        await self.store.installations.save(self._sealed(installed, tokens))
        self.began(installed.team)
        self._known.clear()  # an organisation's goes for workspaces of which nobody here knows that they are its

    async def end(self, team: str) -> None:
        """It was taken out, or its tokens revoked. Nothing else is forgotten."""
        await self.store.installations.end(team, self.clock.now())
        self._known.clear()
        log.warning("the app was taken out of a workspace", team=team)

    async def belongs(self, team: str, organisation: str) -> None:
        """A workspace is spoken to with the token of its organisation: so Slack says with each thing that happens."""
        if organisation and self._known.get(team) is None and await self.store.installations.find(team) is None:
            above = await self.store.installations.find(organisation)
            if above is not None and above.ended_at is None:
                own = replace(above, team=team, organisation=organisation, name="", sealed="", expires_at=None)
                await self.store.installations.save(own)

    async def _read(self, team: str, now: datetime) -> Account:
        own = await self.store.installations.find(team)
        found = own
        if own is not None and own.ended_at is None and not own.sealed and own.organisation:
            found = await self.store.installations.find(own.organisation)
        if found is None or found.ended_at is not None:
            self._known.pop(team, None)
            raise AbsentError(team)
        self._known[team] = Account(found, self.vault.open(found.sealed), now)
        return self._known[team]

    async def _renewed(self, team: str, now: datetime) -> Account:
        """One program renews, and keeps what it got before anybody uses it; others go on with the old ones."""
        known = await self._read(team, now)
        installed, expires = known.installed, known.installed.expires_at
        if expires is None or expires - now >= BEFORE or self.renew is None:
            return known
        if not await self.store.installations.begin_renewal(installed, now, now + RENEWING):
            return known
        tokens, life = await self.renew(known.tokens)
        until = None if life is None else now + life
        await self.store.installations.save_tokens(installed.team, self.vault.seal(tokens), until)
        return await self._read(team, now)

    def _sealed(self, installed: Installed, tokens: Tokens) -> Installed:
        return replace(installed, sealed=self.vault.seal(tokens))

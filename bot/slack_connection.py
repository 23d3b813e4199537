"""How Slack is spoken to: with the one token from the settings, or with those of every workspace that has the app."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field
from typing import Any

import aiohttp

from bot.clock import Clock
from bot.delivery.gate import Gate
from bot.delivery.slack_client import CountingClient, ManyWorkspaces, reads_files
from bot.handlers.core.context import HandlerContext
from bot.handlers.core.slack_people import get_to_know_everybody
from bot.oauth.accounts import Accounts
from bot.oauth.routes import InstallRoutes, renewing
from bot.oauth.vault import Vault
from bot.settings import Settings
from bot.tenant import TEAM
from bot.web.metrics import Metrics
from storage.store import Store

AT_ONCE = 4
"""Workspaces whose people are listed at a time; each has Slack's limits for itself."""


@dataclass(slots=True)
class Connection:
    """`door`: where the app is installed by others, if it may be."""

    client: CountingClient
    gate: Gate = field(default_factory=Gate)
    door: InstallRoutes | None = None
    _new: asyncio.Queue[str] = field(default_factory=asyncio.Queue)

    async def introduce(self, desk: HandlerContext) -> None:
        """Learn who we are. What Slack or the way to it raises: the one token that there is opens nothing."""
        accounts = desk.accounts = self.gate.accounts
        if accounts is None:
            known = await self.client.auth_test()
            desk.files = reads_files(known)
            self._new.put_nowait(str(known["team_id"]))
            return
        accounts.began = self._new.put_nowait
        for one in await accounts.store.installations.all():
            if one.team.startswith("T"):
                self._new.put_nowait(one.team)

    async def get_to_know_everybody(self, desk: HandlerContext) -> None:
        """Page through the people of each workspace, now and whenever one is added."""
        await asyncio.gather(*(self._list_people(desk) for _ in range(AT_ONCE)))

    async def _list_people(self, desk: HandlerContext) -> None:
        while True:
            team = await self._new.get()
            TEAM.set(team)
            await get_to_know_everybody(desk, team)


def connect(
    settings: Settings, store: Store, clock: Clock, session: aiohttp.ClientSession, metrics: Metrics
) -> Connection:
    """Nothing is asked of Slack yet."""
    given: dict[str, Any] = {"failed": metrics.slack_failed, "base_url": settings.slack_api_url, "session": session}
    ident, secret, key = settings.slack_client_id, settings.slack_client_secret, settings.quorate_key
    if not ident or secret is None or key is None:
        token = settings.slack_bot_token
        return Connection(CountingClient(token=token.get_secret_value() if token else None, **given))
    accounts = Accounts(store, Vault(key.get_secret_value()), clock)
    client = ManyWorkspaces(accounts, **given)
    app = {"ident": ident, "secret": secret.get_secret_value()}
    accounts.renew = renewing(client, **app)
    return Connection(client, Gate(accounts), InstallRoutes(accounts, client, site=settings.quorate_url, **app))

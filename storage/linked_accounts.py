"""A short-lived cache of each workspace's linked Slack accounts, so that a vote needs no extra read."""

import time
from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from storage.database.connection import DbConnection
from storage.queries.addresses import read_links

CACHE_SECONDS = 5.0
"""How long another process may take to notice a new link."""


class LinkedAccounts:
    def __init__(self, read: Callable[[Callable[[DbConnection], Any]], Awaitable[Any]]) -> None:
        self._read = read
        self._accounts: dict[str, Mapping[str, str]] = {}
        self._expires_at: dict[str, float] = {}

    def get_cached(self, team: str) -> Mapping[str, str]:
        return self._accounts.get(team, {})

    async def load(self, team: str, *, fresh: bool = False) -> Mapping[str, str]:
        """Return the Slack account of each linked person, by the person's ID."""
        if fresh or time.monotonic() >= self._expires_at.get(team, 0.0):
            expires_at = time.monotonic() + CACHE_SECONDS
            accounts = await self._read(lambda link: read_links(link, team))
            if expires_at >= self._expires_at.get(team, 0.0):  # A later read may have finished first.
                self._accounts[team], self._expires_at[team] = accounts, expires_at
        return self._accounts[team]

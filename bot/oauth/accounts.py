"""Supply each workspace's bot token: store it encrypted, cache it, renew it in time and delete it on uninstall."""

import asyncio
import base64
import hashlib
import json
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

import aiohttp
import structlog
from cryptography.fernet import Fernet, InvalidToken, MultiFernet
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.runtime.clock import Clock
from storage.facts.installed import Installed
from storage.store import Store

log = structlog.get_logger(__name__)

BELIEVED = timedelta(seconds=60)
"""How long a cached account is trusted. Another process may have handled a reinstall in the meantime."""
BEFORE = timedelta(hours=2)
"""How long before expiry a token is renewed. Rotating tokens last twelve hours."""
RENEWING = timedelta(seconds=30)


REVOKED = frozenset({"account_inactive", "invalid_refresh_token", "token_revoked"})
"""Slack's codes for a token that will never work again. `invalid_auth` can also mean a disallowed IP address."""
GONE = frozenset({"account_inactive", "invalid_auth", "not_authed", "token_expired", "token_revoked"})
"""Slack's codes for a token that it does not accept now."""


class WrongKeyError(Exception):
    """The stored tokens were encrypted with a key that is not in the settings."""


@dataclass(frozen=True, slots=True)
class Tokens:
    """The tokens of one installation. `refresh` is "" unless the access token expires."""

    access: str
    refresh: str = ""


class Vault:
    """Encrypts with the first key and decrypts with any of them, so that keys can be rotated without downtime."""

    def __init__(self, keys: str) -> None:
        derived = [base64.urlsafe_b64encode(hashlib.sha256(key.strip().encode()).digest()) for key in keys.split(",")]
        self._lock = MultiFernet([Fernet(key) for key in derived])
        self._first = Fernet(derived[0])

    def seal(self, tokens: Tokens) -> str:
        """Encrypt tokens for storage."""
        return self._lock.encrypt(json.dumps([tokens.access, tokens.refresh]).encode()).decode()

    def open(self, sealed: str) -> Tokens:
        """Decrypt stored tokens. Raises WrongKeyError if none of the keys fits."""
        try:
            access, refresh = json.loads(self._lock.decrypt(sealed.encode()))
        except InvalidToken:
            raise WrongKeyError("QUORATE_KEY cannot decrypt the workspace tokens") from None
        return Tokens(access, refresh)

    def uses_first_key(self, sealed: str) -> bool:
        """Return whether these stored tokens could be decrypted without the other keys."""
        try:
            self._first.decrypt(sealed.encode())
        except InvalidToken:
            return False
        return True


Renew = Callable[[Tokens], Awaitable[tuple[Tokens, timedelta | None]]]
"""A function that asks Slack for new tokens, and returns them with their lifetime."""


class AbsentError(SlackClientError):
    """The app is not installed in the workspace. Its outbox messages wait until it is."""


def is_workspace(team: str) -> bool:
    """Return whether this is the ID of a workspace. An organisation's starts with E."""
    return team.startswith("T")


@dataclass(slots=True)
class Account:
    """One workspace's cached installation and decrypted tokens."""

    installed: Installed
    tokens: Tokens
    read_at: datetime

    def expires_within(self, now: datetime, period: timedelta = timedelta()) -> bool:
        return self.installed.expires_at is not None and self.installed.expires_at - now <= period


@dataclass(slots=True)
class Accounts:
    """A cache of accounts by workspace. `renew` is set once there is a Slack client to renew tokens with."""

    store: Store
    vault: Vault
    clock: Clock
    renew: Renew | None = None
    began: Callable[[str], None] = lambda _team: None
    """Called with the ID of each workspace in which the app becomes available."""
    _known: dict[str, Account] = field(default_factory=dict)
    _locks: dict[str, asyncio.Lock] = field(default_factory=dict)

    def at_hand(self, team: str) -> Account | None:
        """Return a workspace's cached account, however old, or None if it has not been loaded."""
        return self._known.get(team)

    async def load(self, team: str) -> Account:
        """Return a workspace's stored installation, without calling Slack. Raise AbsentError if it has none."""
        now = self.clock.now()
        account = self._known.get(team)
        return account if account is not None and now - account.read_at <= BELIEVED else await self._read(team, now)

    async def of(self, team: str) -> Account:
        """Like `load`, but first renew a token that is about to expire."""
        account, now = await self.load(team), self.clock.now()
        if self.renew is None or not account.tokens.refresh or not account.expires_within(now, BEFORE):
            return account
        lock, leased_until = (
            self._locks.setdefault(account.installed.team, asyncio.Lock()),
            account.installed.renewed_until,
        )
        is_being_renewed = lock.locked() or (leased_until is not None and leased_until >= now)
        if is_being_renewed and not account.expires_within(now):
            return account
        async with lock:
            return await self._renew_tokens(team, now)

    def may(self, team: str, scope: str) -> bool:
        """Return whether a workspace has granted the app this scope, according to the cache."""
        account = self._known.get(team)
        return account is not None and scope in account.installed.scopes.split(",")

    async def begin(self, installed: Installed, tokens: Tokens) -> None:
        """Save a new or repeated installation. Messages that waited for it are sent."""
        await self.store.installations.save(self._attach_tokens(installed, tokens))
        self._forget(installed.team)
        for team in (installed.team, *await self.store.installations.list_sharing(installed.team)):
            if is_workspace(team):
                self.began(team)

    async def encrypt_with_first_key(self) -> None:
        """Encrypt again any tokens that need an older key, so that it can be removed from the settings."""
        for installed in await self.store.installations.all():
            if not installed.sealed or self.vault.uses_first_key(installed.sealed):
                continue
            try:
                sealed = self.vault.seal(self.vault.open(installed.sealed))
            except WrongKeyError:
                continue  # They are kept in case the key is found. `quorate doctor` reports them.
            if await self.store.installations.replace_encryption(installed, sealed):
                log.info("token encrypted with the new key", team=installed.team)

    async def end(self, team: str) -> None:
        """Delete the tokens of a workspace or organisation that has removed the app. All other data is kept."""
        await self._end(team, None)

    async def end_revoked(self, account: Account) -> None:
        """End the installation whose token Slack has rejected, unless it has been given a new token since."""
        await self._end(account.installed.team, account.installed.sealed)

    async def belongs(self, team: str, organisation: str) -> None:
        """Let a workspace with no token of its own use its organisation's, if there is one."""
        if not organisation or not is_workspace(team) or team in self._known:
            return
        installed = await self.store.installations.find(team)
        if installed is not None and installed.ended_at is None:
            return
        parent = await self.store.installations.find(organisation)
        if parent is not None and parent.ended_at is None:
            sharing = replace(parent, team=team, organisation=organisation, name="", sealed="", expires_at=None)
            await self.store.installations.save(replace(sharing, installed_at=self.clock.now()))
            self.began(team)

    async def _end(self, team: str, sealed: str | None) -> None:
        if await self.store.installations.end(team, self.clock.now(), sealed):
            log.warning("the app was taken out of a workspace", team=team)
        self._forget(team)

    def _forget(self, team: str) -> None:
        """Drop the cached account of a workspace, or of an organisation and the workspaces that share its token."""
        self._known = {
            key: account for key, account in self._known.items() if team not in (key, account.installed.team)
        }

    async def _read(self, team: str, now: datetime) -> Account:
        own = await self.store.installations.find(team)
        installed = own
        if own is not None and own.ended_at is None and not own.sealed and own.organisation:
            installed = await self.store.installations.find(own.organisation)
        if installed is None or installed.ended_at is not None:
            self._known.pop(team, None)
            raise AbsentError(team)
        self._known[team] = Account(installed, self.vault.open(installed.sealed), now)
        return self._known[team]

    async def _renew_tokens(self, team: str, now: datetime) -> Account:
        """Renew the tokens in one process only, and store them before they are used.

        If renewal fails, the old token is used for as long as it lasts. The lease is kept to space out retries.
        """
        account = await self._read(team, now)
        if self.renew is None or not account.expires_within(now, BEFORE):
            return account
        if not await self.store.installations.begin_renewal(account.installed, now, now + RENEWING):
            return account
        try:
            tokens, lifetime = await self.renew(account.tokens)
        except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
            code = _describe_error(error)
            log.warning("token not renewed", team=account.installed.team, error=code)
            if code in REVOKED and account.expires_within(now):
                await self.end_revoked(account)
        else:
            until = None if lifetime is None else now + lifetime
            await self.store.installations.save_tokens(account.installed.team, self.vault.seal(tokens), until)
        return await self._read(team, now)

    def _attach_tokens(self, installed: Installed, tokens: Tokens) -> Installed:
        return replace(installed, sealed=self.vault.seal(tokens))


def _describe_error(error: Exception) -> str:
    """Return Slack's error code, or else the name of the exception."""
    data = getattr(error.response, "data", None) if isinstance(error, SlackApiError) else None
    return str(data["error"]) if isinstance(data, dict) and "error" in data else type(error).__name__

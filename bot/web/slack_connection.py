"""Builds the Slack client: for one workspace with a token from the settings, or for many through OAuth."""

import asyncio
from dataclasses import dataclass, field
from typing import Any

import aiohttp
import structlog
from slack_sdk.errors import SlackApiError

from bot.delivery.rate_limits import Gate
from bot.delivery.slack_client import CountingClient, MultiWorkspaceClient, can_read_files
from bot.handlers.core.context import HandlerContext, get_error_code
from bot.handlers.core.people import fetch_all_people
from bot.handlers.core.private_answers import prepare_for_slack
from bot.oauth.accounts import REVOKED, AbsentError, Accounts, Vault, is_workspace
from bot.oauth.routes import InstallRoutes, renewing
from bot.runtime.clock import Clock
from bot.runtime.settings import Settings
from bot.runtime.tenant import TEAM
from bot.web.metrics import Metrics
from storage.store import Store

log = structlog.get_logger(__name__)

RELIST_SECONDS = 600.0
"""How long a workspace whose people could not be listed stays out of the queue."""
MAX_CONCURRENT_SYNCS = 4
"""Workspaces whose people are listed at the same time. Slack's rate limits apply to each separately."""


@dataclass(slots=True)
class Connection:
    """The Slack client and its rate limit gate. `door` holds the OAuth routes, if OAuth is configured."""

    client: CountingClient
    gate: Gate = field(default_factory=Gate)
    door: InstallRoutes | None = None
    _teams_to_sync: asyncio.Queue[str] = field(default_factory=asyncio.Queue)

    async def load_workspaces(self, context: HandlerContext) -> None:
        """Find the workspaces that have the app. With a single token, raise if Slack is unreachable or rejects it."""
        accounts = context.accounts = self.gate.accounts
        if accounts is None:
            identity = await self.client.auth_test()
            context.files = can_read_files(identity)
            self._teams_to_sync.put_nowait(str(identity["team_id"]))
            return
        await accounts.encrypt_with_first_key()
        accounts.began = self._teams_to_sync.put_nowait
        for installation in await accounts.store.installations.all():
            if is_workspace(installation.team):
                self._teams_to_sync.put_nowait(installation.team)

    async def sync_people(self, context: HandlerContext) -> None:
        """List the people of each workspace, now and whenever one installs the app. Runs until cancelled."""
        await asyncio.gather(*(self._list_people(context) for _ in range(MAX_CONCURRENT_SYNCS)))

    async def _list_people(self, context: HandlerContext) -> None:
        while True:
            team = await self._teams_to_sync.get()
            TEAM.set(team)
            try:
                await _fetch_people_or_end(context, team)
            except AbsentError:
                continue  # A new installation queues the workspace again.
            except Exception as error:  # noqa: BLE001  one workspace must not stop the listing of the others
                code = get_error_code(error) if isinstance(error, SlackApiError) else type(error).__name__
                log.warning("people not listed", team=team, trouble=code)
                asyncio.get_running_loop().call_later(RELIST_SECONDS, self._teams_to_sync.put_nowait, team)


async def _fetch_people_or_end(context: HandlerContext, team: str) -> None:
    """List a workspace's people. End its installation if it turns out to have removed the app unnoticed."""
    account = None if context.accounts is None else await context.accounts.of(team)
    try:
        await fetch_all_people(context, team)
    except SlackApiError as error:
        if context.accounts is not None and account is not None and get_error_code(error) in REVOKED:
            await context.accounts.end_revoked(account)
        raise


def connect(
    settings: Settings, store: Store, clock: Clock, session: aiohttp.ClientSession, metrics: Metrics
) -> Connection:
    """Build the client without calling Slack."""
    options: dict[str, Any] = {"failed": metrics.slack_failed, "base_url": settings.slack_api_url, "session": session}
    options["prepare"] = lambda arguments: prepare_for_slack(store, TEAM.get(), arguments)
    ident, secret, key = settings.slack_client_id, settings.slack_client_secret, settings.quorate_key
    if not ident or secret is None or key is None:
        token = settings.slack_bot_token
        return Connection(CountingClient(token=token.get_secret_value() if token else None, **options))
    accounts = Accounts(store, Vault(key.get_secret_value()), clock)
    client = MultiWorkspaceClient(accounts, **options)
    app = {"ident": ident, "secret": secret.get_secret_value()}
    accounts.renew = renewing(client, **app)
    return Connection(client, Gate(accounts), InstallRoutes(accounts, client, site=settings.quorate_url, **app))

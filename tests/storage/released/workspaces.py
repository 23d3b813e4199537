"""Slack installations, saved through the stores that the OAuth flow uses. The key and the tokens are sample data."""

from types import SimpleNamespace

from slack_sdk.oauth.installation_store import Installation

from bot.oauth.accounts import Accounts, Vault
from bot.oauth.routes import KeptInstallations, KeptStates
from tests.support.services.world import SECRETARY, TEAM

KEY, TOKEN, REFRESH_TOKEN = "sample-key-of-the-released-databases", "sample-token", "sample-refresh-token"
UNINSTALLED_TEAM = "T2"


def open_accounts(world):
    return Accounts(world.store, Vault(KEY), SimpleNamespace(now=lambda: world.now))


async def install(world):
    """Install the app in two workspaces, and remove it from the second."""
    installations = KeptInstallations(open_accounts(world))
    bot = {"bot_user_id": "UBOT", "bot_token": TOKEN, "bot_refresh_token": REFRESH_TOKEN, "bot_scopes": "chat:write"}
    for team in (TEAM, UNINSTALLED_TEAM):
        await installations.async_save(Installation(team_id=team, team_name="Sample", user_id=SECRETARY, **bot))
    await installations.async_delete_bot(enterprise_id=None, team_id=UNINSTALLED_TEAM)


async def start_installing(world):
    await KeptStates(open_accounts(world)).async_issue()

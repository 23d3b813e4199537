"""Installs the app in the simulated workspaces, as an administrator would."""

import aiohttp
from yarl import URL

from bot.oauth.accounts import Tokens
from bot.runtime.settings import Settings
from storage.facts.installed import Installed
from tests.bench import SECRET

KEY = "k" * 32
GRID = {"id": "E1", "name": "Health Wales"}
WHOLE_ORGANISATION = {"team": None, "enterprise": GRID, "is_enterprise_install": True, "opens": "T1"}


def settings(slacks, url):
    return Settings(
        slack_client_id="1.2", slack_client_secret=SECRET, slack_signing_secret=SECRET, quorate_key=KEY, database_url=url,
        slack_api_url=slacks.url, quorate_url="http://127.0.0.1:1", quorate_port=0,
    )  # fmt: skip


async def install(bot, slacks, **about):
    """Install the app through the "Add to Slack" flow.

    Return the final page's status and text, the redirect URL and the state cookie.
    """
    async with aiohttp.ClientSession(cookie_jar=aiohttp.CookieJar(unsafe=True)) as browser:
        async with browser.get(f"{bot.url}/slack/install", allow_redirects=False) as redirect:
            assert redirect.status == 302
            cookie = redirect.headers["Set-Cookie"].split(";")[0]
            authorize_url = URL(redirect.headers["Location"])
        assert authorize_url.path == "/oauth/v2/authorize"
        assert "chat:write" in authorize_url.query["scope"]
        slacks.codes["c0de"] = about
        callback_url = f"{bot.url}/slack/oauth_redirect?code=c0de&state={authorize_url.query['state']}"
        async with browser.get(callback_url, headers={"Cookie": cookie}) as page:
            return page.status, await page.text(), callback_url, cookie


def team(ident, organisation=None):
    return {
        "team": {"id": ident, "name": f"Board of {ident}"},
        "enterprise": organisation,
        "is_enterprise_install": False,
    }


def cards(slack):
    return [message for message in slack.messages("C0CLUSTER", "U0LEAD") if "A clinic" in str(message)]


async def store_installation(bot, ident, token, organisation=""):
    """Store an installation without the OAuth flow, as an earlier release or another process would have."""
    facts = {"name": ident, "sealed": "", "bot": "UBOT", "scopes": "chat:write", "installed_by": "U0LEAD"}
    installed = Installed(team=ident, organisation=organisation, installed_at=bot.clock.now(), **facts)
    await bot.delivery.gate.accounts.begin(installed, Tokens(token))


async def list_installed(bot):
    """Return the workspaces and organisations that have the app now."""
    return [installed.team for installed in await bot.store.installations.all()]

"""The app is taken out of a workspace, or its tokens are revoked: nothing is lost, and all goes on once it is back."""

from __future__ import annotations

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.handlers.core.context import Answer, HandlerContext, word_of
from bot.handlers.core.interactions import Interaction
from bot.oauth.accounts import AbsentError

GONE = frozenset({"account_inactive", "invalid_auth", "not_authed", "token_expired", "token_revoked"})


async def left(desk: HandlerContext, tap: Interaction) -> Answer:
    """Slack may tell it late, when the app is there again: so it is asked whether the token still opens anything."""
    if desk.accounts is None:
        return None
    try:
        await desk.in_time(desk.client.auth_test())
    except SlackApiError as error:
        if word_of(error) in GONE:
            await desk.accounts.end(tap.act.team)
    except (AbsentError, SlackClientError, aiohttp.ClientError, TimeoutError):
        return None  # what is owed next finds out
    return None


EVENTS = {"app_uninstalled": left, "tokens_revoked": left}

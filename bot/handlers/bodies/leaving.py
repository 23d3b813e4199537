"""Handles the app being uninstalled or its tokens revoked. No data is deleted, and work resumes after a reinstall."""

from __future__ import annotations

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.handlers.core.context import Answer, HandlerContext, get_error_code
from bot.handlers.core.interactions import Interaction
from bot.oauth.accounts import AbsentError

GONE = frozenset({"account_inactive", "invalid_auth", "not_authed", "token_expired", "token_revoked"})


async def on_uninstall(desk: HandlerContext, tap: Interaction) -> Answer:
    """The event can arrive after a reinstall, so check first that the token is really revoked."""
    if desk.accounts is None:
        return None
    try:
        await desk.call_with_deadline(desk.client.auth_test())
    except SlackApiError as error:
        if get_error_code(error) in GONE:
            await desk.accounts.end(tap.act.team)
    except (AbsentError, SlackClientError, aiohttp.ClientError, TimeoutError):
        return None  # The next outbox message will find out.
    return None


EVENTS = {"app_uninstalled": on_uninstall, "tokens_revoked": on_uninstall}

"""Handles the app being uninstalled or its tokens revoked. No data is deleted, and work resumes after a reinstall."""

from __future__ import annotations

from contextlib import suppress

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.handlers.core.context import Answer, HandlerContext, get_error_code
from bot.handlers.core.interactions import Interaction
from bot.oauth.accounts import GONE, Accounts


async def on_uninstall(desk: HandlerContext, tap: Interaction) -> Answer:
    """End the installation if its token is really revoked. The uninstall event can arrive after a reinstall."""
    # If Slack cannot be reached, the next outbox message will find out.
    with suppress(SlackClientError, aiohttp.ClientError, TimeoutError):
        if desk.accounts is None:  # There is no installation to end, but a refusal shows in the metrics.
            await desk.call_with_deadline(desk.client.auth_test())
        else:
            await desk.call_with_deadline(_end_if_revoked(desk, desk.accounts, tap.act.team))
    return None


async def _end_if_revoked(desk: HandlerContext, accounts: Accounts, team: str) -> None:
    account = await accounts.of(team)
    try:
        await desk.client.auth_test(token=account.tokens.access)
    except SlackApiError as error:
        if get_error_code(error) in GONE:
            await accounts.end_revoked(account)


EVENTS = {"app_uninstalled": on_uninstall, "tokens_revoked": on_uninstall}

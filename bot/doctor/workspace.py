"""Slack: the tokens, what they may do, the clock by which Slack signs, and the channels of the bodies."""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterable
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.web.async_client import AsyncWebClient
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from bot.clock import Clock
from bot.delivery.slack_answers import code_of, status_of
from bot.doctor.remark import Remark, note, trouble, well
from bot.manifests import optional_scopes, scopes
from bot.settings import Settings
from storage.facts import Body

TIMEOUT_SECONDS = 10.0
SIGNED_SECONDS, APART_SECONDS = 300, 30
"""Slack's requests are believed for five minutes; half a minute is a clock that nobody keeps."""
MAX_CHANNELS = 40
"""Asked about at a time: Slack allows some fifty such questions a minute."""
_HISTORY = frozenset({"channels:history", "groups:history", "im:history"})
_KINDS = {
    "not_allowed_token_type": "Wrong type of token. Copy the bot token (xoxb-...) from “OAuth & Permissions”.",
    "token_revoked": "Install the app again, and set the new token.",
    "token_expired": "Turn token rotation off in the app's settings, install it again, and set the new token.",
    "account_inactive": "The app was removed from the workspace. Install it again, and set the new token.",
}


async def look_at_slack(settings: Settings, bodies: Iterable[Body]) -> list[Remark]:
    """All that Slack says of this app; nothing is posted."""
    if settings.slack_bot_token is None:
        return []
    async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)) as session:
        base = settings.slack_api_url
        client = AsyncWebClient(
            token=settings.slack_bot_token.get_secret_value(), base_url=base, session=session, retry_handlers=[]
        )
        try:
            known = await client.auth_test()
        except SlackApiError as error:
            code = code_of(error) or str(status_of(error))
            return [trouble(f"Slack refuses SLACK_BOT_TOKEN: {code}.", _KINDS.get(code, "Copy the bot token again."))]
        except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
            advice = "Allow HTTPS to slack.com. A firewall or proxy may be blocking it."
            return [trouble(f"Slack cannot be reached: {type(error).__name__}.", advice)]
        found = [well(f"SLACK_BOT_TOKEN belongs to the workspace {known['team']} ({known['team_id']}).")]
        found += _clock(known)
        found += _scopes(known, history=settings.slack_history)
        if settings.slack_app_token is not None:
            found.append(await _line(client, settings.slack_app_token.get_secret_value()))
        own = [body for body in bodies if body.team == known["team_id"]]
        found += [one async for one in _channels(client, own)]
        return found


def _heading(answer: AsyncSlackResponse, name: str) -> str:
    return str({key.lower(): said for key, said in answer.headers.items()}.get(name, ""))


def _clock(known: AsyncSlackResponse) -> list[Remark]:
    said = _heading(known, "date")
    if not said:
        return []
    apart = abs((parsedate_to_datetime(said).astimezone(UTC) - _now()).total_seconds())
    if apart < APART_SECONDS:
        return [well("The clock of this machine agrees with Slack's.")]
    advice = "Synchronise this machine with NTP, for example with chrony."
    words = f"The clock of this machine is {apart:.0f} seconds from Slack's."
    if apart >= SIGNED_SECONDS:
        return [trouble(f"{words} Every HTTP request from Slack will be rejected.", advice)]
    return [trouble(words, advice)]


def _now() -> datetime:
    return Clock().now()


def _scopes(known: AsyncSlackResponse, *, history: bool) -> list[Remark]:
    given = {one.strip() for one in _heading(known, "x-oauth-scopes").split(",") if one.strip()}
    if not given:
        return []
    optional = optional_scopes()
    lacking = sorted(scopes() - optional - given - (frozenset() if history else _HISTORY))
    if lacking:
        advice = "Add them under “OAuth & Permissions”, and install the app again."
        return [trouble(f"The app is missing required scopes: {', '.join(lacking)}.", advice)]
    if left := sorted(optional - given):
        advice = "No action needed. docs/slack.md explains each scope."
        return [
            well("The app has the scopes that it needs."),
            note(f"Optional scopes not granted: {', '.join(left)}.", advice),
        ]
    return [well("The app has every scope that it can use.")]


async def _line(client: AsyncWebClient, token: str) -> Remark:
    """A ticket is asked for, and not used: with a second line Slack would send some taps here."""
    try:
        await client.apps_connections_open(app_token=token)
    except SlackApiError as error:
        code = code_of(error) or str(status_of(error))
        advice = (
            "Create an app-level token with the scope connections:write, and turn Socket Mode on in the app's settings."
        )
        return trouble(f"Slack refused a Socket Mode connection for SLACK_APP_TOKEN: {code}.", advice)
    except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
        return trouble(f"The Socket Mode connection failed: {type(error).__name__}.", "Try again in a minute.")
    return well("Socket Mode can connect.")


async def _channels(client: AsyncWebClient, bodies: list[Body]) -> AsyncIterator[Remark]:
    for body in bodies[:MAX_CHANNELS]:
        try:
            answer = await client.conversations_info(channel=body.channel)
        except SlackApiError as error:
            code = code_of(error) or str(status_of(error))
            advice = "Invite Quorate with /invite. If the channel was deleted, choose another with /quorate move."
            yield trouble(f"The channel of {body.name} is not found ({code}).", advice)
            continue
        except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
            yield trouble(f"The channels could not be checked: {type(error).__name__}.", "Try again in a minute.")
            return
        channel = answer["channel"]
        if channel.get("is_archived"):
            yield trouble(f"The channel of {body.name} is archived.", "Unarchive it, or use /quorate move.")
        elif not channel.get("is_member"):
            yield trouble(
                f"Quorate is not in the channel of {body.name}.", f"Type /invite @Quorate in #{channel['name']}."
            )
    if len(bodies) > MAX_CHANNELS:
        left = len(bodies) - MAX_CHANNELS
        yield note(f"The channels of {left} more committees were not checked.", "Slack limits the rate of requests.")
    elif bodies:
        yield well(f"Channels checked: {len(bodies)}.")

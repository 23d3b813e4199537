"""Check Slack: each workspace's tokens and scopes, the OAuth credentials, this machine's clock and the channels."""

import asyncio
from collections.abc import AsyncIterator, Iterable
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.web.async_client import AsyncWebClient
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from bot.cli.doctor.remarks import (
    CALL_ERRORS,
    CannotCheckError,
    Remark,
    create_client,
    describe_error,
    get_granted_scopes,
    get_header,
    note,
    trouble,
    well,
)
from bot.delivery.slack_client import Meaning, code_of, meaning_of, status_of
from bot.oauth.accounts import Vault, WrongKeyError
from bot.runtime.clock import Clock
from bot.runtime.http_proxy import open_session
from bot.runtime.manifests import optional_scopes, scopes
from bot.runtime.settings import Settings
from storage.facts import Body
from storage.facts.installed import Installed

_WRONG_SETTING = {"bad_client_secret": "SLACK_CLIENT_SECRET", "invalid_client_id": "SLACK_CLIENT_ID"}

TIMEOUT_SECONDS = 10.0
SIGNED_SECONDS, APART_SECONDS = 300, 30
"""The clock skew at which Slack's signed requests are rejected, and the skew that is reported as a problem."""
MAX_CHANNELS = 40
"""The most channels checked in one run. Slack allows about fifty such calls a minute."""
MAX_CONCURRENT_WORKSPACES = 8
_HISTORY = frozenset({"channels:history", "groups:history", "im:history"})
_ADVICE_BY_ERROR = {
    "not_allowed_token_type": "Wrong type of token. Copy the bot token (xoxb-...) from “OAuth & Permissions”.",
    "token_revoked": "Install the app again, and set the new token.",
    "token_expired": (
        "The app has token rotation on, which Slack cannot turn off. Create a new app from `quorate manifest` "
        "(paste it into the YAML tab), or install by OAuth (SLACK_CLIENT_ID), which renews tokens."
    ),
    "account_inactive": "The app was removed from the workspace. Install it again, and set the new token.",
}


@dataclass(frozen=True, slots=True)
class WorkspaceToken:
    """A workspace's bot token, or else the `problem` that prevents its use."""

    team: str
    token: str = field(default="", repr=False)
    problem: Remark | None = None


def uses_oauth(settings: Settings) -> bool:
    """Return whether all the OAuth settings are present. As in the app, they then override SLACK_BOT_TOKEN."""
    return bool(settings.slack_client_id and settings.slack_client_secret and settings.quorate_key)


def read_tokens(settings: Settings, installations: Iterable[Installed]) -> list[WorkspaceToken]:
    """Decrypt each installation's token. An expired one is not renewed, because the doctor changes nothing."""
    if settings.quorate_key is None:
        return []
    vault = Vault(settings.quorate_key.get_secret_value())
    by_team = {installation.team: installation for installation in installations}
    return [
        _read_token(vault, team, own if own.sealed else by_team.get(own.organisation, own))
        for team, own in by_team.items()
    ]


def check_key_rotation(settings: Settings, installations: Iterable[Installed]) -> list[Remark]:
    """If QUORATE_KEY holds several keys, say whether the later ones are still needed."""
    keys = settings.quorate_key.get_secret_value() if settings.quorate_key else ""
    if "," not in keys:
        return []
    vault = Vault(keys)
    if waiting := [row.team for row in installations if row.sealed and not vault.uses_first_key(row.sealed)]:
        problem = f"These tokens don't use the first key in QUORATE_KEY: {', '.join(waiting)}."
        return [note(problem, "Keep the other keys for now. Restart Quorate, then run this command again.")]
    return [well("Every token uses the first key in QUORATE_KEY, so you can remove the others.")]


def _read_token(vault: Vault, team: str, holder: Installed) -> WorkspaceToken:
    """Decrypt and check a workspace's token. `holder` is its own installation, or its organisation's."""
    if not holder.sealed:
        return WorkspaceToken(team, problem=trouble("No token is stored.", "Install the app there again."))
    try:
        tokens = vault.open(holder.sealed)
    except WrongKeyError:
        advice = "Add the key that was in use at its installation to QUORATE_KEY, after a comma, or install again."
        return WorkspaceToken(team, problem=trouble("QUORATE_KEY cannot decrypt the token.", advice))
    if tokens.refresh and holder.expires_at is not None and holder.expires_at <= Clock().now():
        advice = "Quorate renews it on its next use. Open Quorate's Home tab there, then run this command again."
        return WorkspaceToken(team, problem=note("The token has expired, so it was not checked.", advice))
    return WorkspaceToken(team, tokens.access)


async def check_client_secret(client: AsyncWebClient, settings: Settings) -> Remark:
    """Offer Slack an authorisation code that cannot be valid, and see whether it objects to the credentials instead."""
    secret = settings.slack_client_secret.get_secret_value() if settings.slack_client_secret else ""
    try:
        await client.oauth_v2_access(client_id=settings.slack_client_id, client_secret=secret, code="quorate-doctor")
    except CALL_ERRORS as error:
        code = code_of(error) if isinstance(error, SlackApiError) else ""
        if code in _WRONG_SETTING:
            problem = f"Slack refuses {_WRONG_SETTING[code]}, so installing and renewing tokens fail."
            return trouble(problem, "Copy it again from “Basic Information” in the app's settings.")
        if code != "invalid_code":
            problem = f"SLACK_CLIENT_SECRET could not be checked: {describe_error(error)}."
            return trouble(problem, "Check that this machine can reach slack.com, and try again.")
    return well("Slack did not object to SLACK_CLIENT_ID or SLACK_CLIENT_SECRET.")


async def look_at_slack(
    settings: Settings, bodies: Iterable[Body], *, installations: Iterable[Installed] | None = None, team: str = ""
) -> list[Remark]:
    """Check each workspace, or only `team`. Nothing is posted. `installations` is None if they could not be read.

    Raises CannotCheckError if Quorate is not installed in `team`.
    """
    async with open_session(aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)) as session:
        client = create_client(settings, session, None)
        if uses_oauth(settings):
            remarks = await _check_installations(settings, session, tuple(bodies), installations, team)
            remarks.append(await check_client_secret(client, settings))
        elif settings.slack_bot_token is not None:
            token = WorkspaceToken(team, settings.slack_bot_token.get_secret_value())
            remarks = await _check_workspace(settings, session, tuple(bodies), token)
        else:
            return []
        if settings.slack_app_token is not None:
            remarks.append(await _check_socket_mode(client, settings.slack_app_token.get_secret_value()))
        return remarks


async def _check_installations(
    settings: Settings,
    session: aiohttp.ClientSession,
    bodies: tuple[Body, ...],
    installations: Iterable[Installed] | None,
    team: str,
) -> list[Remark]:
    if installations is None:
        return [note("No workspace's token was checked, because they are stored in the database.", "")]
    installations = tuple(installations)
    tokens = [token for token in read_tokens(settings, installations) if team in ("", token.team)]
    if team and not tokens:
        raise CannotCheckError(f"Quorate is not installed in the workspace {team}.")
    advice = f"An administrator of the workspace can install it from {settings.quorate_url}/slack/install."
    remarks = [] if tokens else [note("Quorate is not installed in any workspace.", advice)]
    remarks += check_key_rotation(settings, installations)
    absent = sorted({body.team for body in bodies} - {token.team for token in tokens})
    remarks += [note(f"{name}: It has committees, but Quorate is not installed there.", advice) for name in absent]
    limit = asyncio.Semaphore(MAX_CONCURRENT_WORKSPACES)

    async def check(token: WorkspaceToken) -> list[Remark]:
        async with limit:
            results = [token.problem] if token.problem else await _check_workspace(settings, session, bodies, token)
        return [replace(remark, said=f"{token.team}: {remark.said}") for remark in results]

    return remarks + [remark for results in await asyncio.gather(*map(check, tokens)) for remark in results]


async def _check_workspace(
    settings: Settings, session: aiohttp.ClientSession, bodies: tuple[Body, ...], token: WorkspaceToken
) -> list[Remark]:
    client, oauth = create_client(settings, session, token.token), uses_oauth(settings)
    try:
        identity = await client.auth_test()
    except CALL_ERRORS as error:
        return [explain_failed_login(settings, error)]
    team = token.team if oauth else str(identity["team_id"])
    if token.team not in ("", team):
        raise CannotCheckError(f"SLACK_BOT_TOKEN belongs to the workspace {team}, not {token.team}.")
    remarks = [
        well(f"Slack accepts the token of {identity.get('team')}.")
        if oauth
        else well(f"SLACK_BOT_TOKEN belongs to the workspace {identity['team']} ({team})."),
        *_clock(identity),
        *check_scopes(identity, history=settings.slack_history),
    ]
    return remarks + [
        remark async for remark in _check_channels(client, [body for body in bodies if body.team == team])
    ]


def explain_failed_login(settings: Settings, error: Exception) -> Remark:
    """Explain an error from `auth.test`. Only an answer about the token itself calls for a new token."""
    reason = describe_error(error)
    if not isinstance(error, SlackApiError) or meaning_of(error) in (Meaning.OPEN, Meaning.PASSING, Meaning.PATIENCE):
        advice = "Try again in a minute. If it persists, a firewall or proxy may be blocking HTTPS to slack.com."
        return trouble(f"Slack cannot be reached: {reason}.", advice)
    if uses_oauth(settings):
        advice = f"An administrator of the workspace must install it again from {settings.quorate_url}/slack/install."
        return trouble(f"Slack refuses the workspace's token: {reason}.", advice)
    return trouble(
        f"Slack refuses SLACK_BOT_TOKEN: {reason}.", _ADVICE_BY_ERROR.get(reason, "Copy the bot token again.")
    )


def _clock(known: AsyncSlackResponse) -> list[Remark]:
    header = get_header(known, "date")
    if not header:
        return []
    apart = abs((parsedate_to_datetime(header).astimezone(UTC) - _now()).total_seconds())
    if apart < APART_SECONDS:
        return [well("The clock of this machine agrees with Slack's.")]
    advice = "Synchronise this machine with NTP, for example with chrony."
    problem = f"The clock of this machine is {apart:.0f} seconds from Slack's."
    if apart >= SIGNED_SECONDS:
        return [trouble(f"{problem} Every HTTP request from Slack will be rejected.", advice)]
    return [trouble(problem, advice)]


def _now() -> datetime:
    return Clock().now()


def check_scopes(identity: AsyncSlackResponse, *, history: bool) -> list[Remark]:
    granted = get_granted_scopes(identity)
    if not granted:
        return []
    optional = optional_scopes()
    lacking = sorted(scopes() - optional - granted - (frozenset() if history else _HISTORY))
    if lacking:
        advice = "Add them under “OAuth & Permissions”, and install the app again."
        return [trouble(f"The app is missing required scopes: {', '.join(lacking)}.", advice)]
    if left := sorted(optional - granted):
        advice = "No action needed. docs/administration/slack.md explains each scope."
        return [
            well("The app has the scopes that it needs."),
            note(f"Optional scopes not granted: {', '.join(left)}.", advice),
        ]
    return [well("The app has every scope that it can use.")]


async def _check_socket_mode(client: AsyncWebClient, token: str) -> Remark:
    """Check that Socket Mode can connect, by requesting a URL without opening it.

    A second connection would receive some of the running app's interactions.
    """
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


async def _check_channels(client: AsyncWebClient, bodies: list[Body]) -> AsyncIterator[Remark]:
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

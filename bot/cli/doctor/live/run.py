"""Find the self-test's channel, run the live checks, clean up whatever happens, and print what is left to check."""

import asyncio
import platform
import re
import signal
import threading
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from importlib.metadata import version
from typing import Any, TextIO

import aiohttp
from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_client import AsyncWebClient

from bot.cli.doctor.live.checks import NETWORK_ADVICE, REPORT_IT, SelfTest, SelfTestClient, StoppedError, clean_up
from bot.cli.doctor.remarks import (
    CALL_ERRORS,
    CannotCheckError,
    Grade,
    Remark,
    describe_error,
    has_trouble,
    note,
    print_remarks,
    trouble,
)
from bot.cli.doctor.storage import check_database
from bot.cli.doctor.workspace import TIMEOUT_SECONDS, explain_failed_login, read_tokens, uses_oauth
from bot.delivery.slack_client import code_of
from bot.runtime.clock import Clock
from bot.runtime.http_proxy import open_session
from bot.runtime.settings import Settings, read_settings
from bot.services.consequences import open_store

_ADVICE = "Create a private channel, type /invite @Quorate in it, and give its name or ID."

_ALWAYS = (
    "Paste the output of `quorate manifest` into the YAML tab of the app's “App Manifest” page. Slack accepts it.",
    (
        "Make a private channel with Quorate, you and two helpers: a secretary and a signatory. Type the commands "
        "below there."
    ),
    (
        "The secretary types `/quorate setup` and chooses the cluster model. In “Your rules”, they change “Members” "
        "by deleting all but the first two “Roles with a vote”. They skip the optional questions."
    ),
    (
        "They name you as Cluster Lead, themselves in the other voting role and as secretary, and the other helper "
        "as signatory. They choose “Send for approval”, and you choose “Approve”."
    ),
    (
        "On a phone, type `/quorate new` and start a vote on: That we spend £100 on paint. Leave the cost blank, and "
        "attach a PDF. Then choose “More options” and give a “Reason for confidentiality”. The PDF is still attached."
    ),
    (
        "Choose “Start vote”. The form asks about the £100, with no error from Slack, and still has the PDF. Enter "
        "100 as the cost, and choose “Start vote” again."
    ),
    (
        "The secretary's message and notifications, on a computer and on a phone, do not show the vote's title or "
        "wording. “Read and vote” opens them in a window, from which the secretary can open the PDF."
    ),
    "In their request to vote, “View the card and its thread” opens the card, on the computer and on the phone.",
    (
        "Choose “Read and vote” on the card, then “Declare an interest” from the menu, and describe one. The "
        "secretary is asked to rule, and their notification on the computer does not show what you wrote. They "
        "choose “Read in confidence”, then “Can vote”."
    ),
    (
        "Both of you vote “For” in the window, the secretary from a phone. The window shows the vote, and no "
        "notification does. Five minutes later, the card says “Carried, not yet final”."
    ),
    "The signatory is asked to sign, and can open the PDF. They choose “Sign”, and your result says who signed.",
    (
        "Wait two minutes. Type `/quorate meetings` and choose “Call a meeting”. Enter one for a minute ago, which "
        "must be after the vote closed, with one agenda item and notice given two weeks ago. Choose “None” "
        "as confidential. For the ratification, choose “Not in my list: keep it”. Choose “Save meeting”."
    ),
    (
        "The secretary types `/quorate agenda` and chooses “Add papers”. They put a PDF and a Word file under one "
        "item, and an Excel file under another, on the computer and then on a phone. Each time, the form takes all "
        "three. “Papers”, then “Download all: Part I”, sends you the pack and the files that are not in it."
    ),
    (
        "On the phone, type `/quorate run` and choose “Everyone is here”, then “Start meeting” without touching "
        "anything else. Every member is marked present, and you are not asked to submit again."
    ),
    (
        "On the computer, open “Run meeting” from Home and continue to your item. Type a motion and notes, choose "
        "“Hide”, and open it again. Both are there."
    ),
    "Add to the notes, close the window with ×, and open it again. The new words are there.",
    "Repeat the last two checks on an iPhone and on Android, or on whichever you have. Note any words that are lost.",
    "Use “Go to another item” to reach the ratification. Choose “Ratified without a count”, then “Record outcome”.",
    (
        "Choose “Close meeting”, and confirm the financial log. The secretary is asked to confirm the ratification. "
        "Once they have, the card says “Carried and final”."
    ),
    (
        "Start a vote that is not confidential, on: That the door be turquoise. Note whether Slack adds a preview of "
        "the card to the secretary's request. Erase the word turquoise with `/quorate erase`. No message or preview "
        "keeps it."
    ),
    "If a member is a single-channel guest, have them vote, and open Home and the PDF. Note what they can't do.",
)
_SOCKET_MODE = ("Type `/quorate help all`, and open a long page. Both appear in full.",)
_HTTP = ("In “Event Subscriptions” in the app's settings, the request URL is verified. Quorate's Home tab loads.",)
_MAIL = (
    (
        "Have Quorate email someone outside your organisation. The email's headers show that SPF, DKIM and DMARC "
        "passed, and the sender's name is complete."
    ),
    (
        "In Gmail on an iPhone, open the link in a member's email and choose “Send code”. Close the page, read the "
        "code, and open the link again. The page asks for the code, and accepts it."
    ),
    "Open a meeting's notice in Outlook and Gmail. Each offers to add the meeting to the calendar, at the right time.",
)
_OAUTH = ("Install the app in a second workspace, remove it, and install it again. The first workspace keeps working.",)

COULD_NOT = 2


async def find_private_channel(client: AsyncWebClient, name_or_id: str, team: str) -> str:
    """Return the channel's ID. Raises CannotCheckError unless it is an open private channel that Quorate is in."""
    if re.fullmatch(r"[DUW][A-Z0-9]{8,}", name_or_id):
        raise CannotCheckError(f"{name_or_id} is a person or a direct conversation, not a private channel. {_ADVICE}")
    if re.fullmatch(r"[CG][A-Z0-9]+", name_or_id):
        channel = await _get_by_id(client, name_or_id)
    else:
        channel = await _get_by_name(client, name_or_id.removeprefix("#").lower(), team)
    if channel is None or not channel.get("is_member", True):
        raise CannotCheckError(f"Quorate is not in a private channel called {name_or_id}. {_ADVICE}")
    if channel.get("is_mpim") or not channel.get("is_private"):
        raise CannotCheckError(f"{name_or_id} is not a private channel, so nothing was posted. {_ADVICE}")
    if channel.get("is_archived"):
        raise CannotCheckError(f"{name_or_id} is archived, so nothing was posted. {_ADVICE}")
    return str(channel["id"])


async def find_only_person(client: AsyncWebClient, channel: str, bot: str) -> str:
    """Return the channel's only member besides Quorate, or "". Among several, the administrator is unknown."""
    members = (await client.conversations_members(channel=channel, limit=200))["members"]
    others = [member for member in members if member != bot]
    return str(others[0]) if len(others) == 1 else ""


async def _get_by_id(client: AsyncWebClient, channel: str) -> Mapping[str, Any] | None:
    try:
        return dict((await client.conversations_info(channel=channel))["channel"])
    except SlackApiError as error:
        if code_of(error) != "channel_not_found":
            raise
        return None


async def _get_by_name(client: AsyncWebClient, name: str, team: str) -> Mapping[str, Any] | None:
    """Find a private channel by name among those that the app is in. An organisation's token needs `team`."""
    cursor = None
    while True:
        page = await client.conversations_list(types="private_channel", limit=200, cursor=cursor, team_id=team or None)
        for channel in page["channels"]:
            if channel["name"] == name:
                return dict(channel)
        if not (cursor := (page.get("response_metadata") or {}).get("next_cursor")):
            return None


def list_manual_checks(settings: Settings) -> list[str]:
    """Return the checks that apply to these settings."""
    return [
        *_ALWAYS,
        *(_SOCKET_MODE if settings.socket_mode else _HTTP),
        *(_MAIL if settings.smtp_url is not None else ()),
        *(_OAUTH if uses_oauth(settings) else ()),
    ]


def run_self_test(channel: str, *, team: str = "", out: TextIO, err: TextIO) -> int:
    """Return 0 if no check failed, 1 if one did, or 2 if the self-test could not start or was interrupted.

    The report goes to `out`, and progress to `err`. Raises SettingsError.
    """
    settings = read_settings()
    try:
        remarks, interrupted = asyncio.run(_run(settings, channel.strip(), team, err))
    except CannotCheckError as error:
        print(error, file=err)
        return COULD_NOT
    print(*_describe_setup(settings), "", sep="\n", file=out)
    print_remarks(remarks, out)
    print("\nCheck these by hand, in order, with two helpers:", file=out)
    for check in list_manual_checks(settings):
        print(f"[ ] {check}", file=out)
    return COULD_NOT if interrupted else int(has_trouble(remarks))


async def _run(settings: Settings, channel: str, team: str, err: TextIO) -> tuple[list[Remark], bool]:
    team, token = await _choose_workspace(settings, team)
    async with open_session(aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)) as session:
        client = SelfTestClient(token=token, base_url=settings.slack_api_url, session=session)
        test = await _prepare(settings, client, channel, team)
        _stop_on_signal(client.stop)
        remarks = []
        try:
            for title, check in test.list_checks():
                if not client.stop.is_set():
                    _show_progress(f"Checking: {title}", err)
                remarks.append(_with_title(title, await _run_check(client, check)))
        finally:
            _show_progress("Removing the test messages and files. This cannot be interrupted.", err)
            remarks.append(_with_title("Cleaning up", await clean_up(test)))
        return remarks, client.stop.is_set()


async def _choose_workspace(settings: Settings, team: str) -> tuple[str, str]:
    """Return the workspace's ID, if known, and its token. The database is needed only for OAuth installations."""
    if not uses_oauth(settings):
        return team, settings.slack_bot_token.get_secret_value() if settings.slack_bot_token else ""
    database = await asyncio.to_thread(check_database, settings.database_url)
    if not database.can_read:
        problem = min(database.remarks, key=lambda remark: remark.grade is not Grade.TROUBLE)
        raise CannotCheckError(f"{problem.said} {problem.mend}")
    store = open_store(settings.database_url)
    try:
        await store.start()
        installations = await store.installations.all()
    finally:
        await store.stop()
    organisations = {installation.organisation for installation in installations}
    tokens = [
        token
        for token in read_tokens(settings, installations)
        if team in ("", token.team) and token.team not in organisations
    ]
    if not tokens:
        raise CannotCheckError(f"Quorate is not installed in {f'the workspace {team}' if team else 'any workspace'}.")
    if len(tokens) > 1:
        teams = ", ".join(token.team for token in tokens)
        raise CannotCheckError(f"Quorate is installed in more than one workspace ({teams}). Choose one with --team.")
    if (unusable := tokens[0].problem) is not None:
        raise CannotCheckError(f"{unusable.said} {unusable.mend}")
    return tokens[0].team, tokens[0].token


async def _prepare(settings: Settings, client: SelfTestClient, channel: str, team: str) -> SelfTest:
    """Check the token and the channel. Nothing is posted."""
    try:
        identity = await client.auth_test()
    except CALL_ERRORS as error:
        problem = explain_failed_login(settings, error)
        raise CannotCheckError(f"{problem.said} {problem.mend}") from None
    if not uses_oauth(settings) and team not in ("", identity["team_id"]):
        raise CannotCheckError(f"SLACK_BOT_TOKEN belongs to the workspace {identity['team_id']}, not {team}.")
    try:
        channel = await find_private_channel(client, channel, team if identity.get("is_enterprise_install") else "")
        person = await find_only_person(client, channel, identity["user_id"])
    except CALL_ERRORS as error:
        reason = describe_error(error)
        raise CannotCheckError(f"The channel could not be looked up: {reason}. Run `quorate doctor`.") from None
    return SelfTest(client=client, identity=identity, channel=channel, person=person, history=settings.slack_history)


async def _run_check(client: SelfTestClient, check: Callable[[], Awaitable[Remark]]) -> Remark:
    """Run one check. A failure lists the calls that Slack refused, and does not stop the other checks."""
    errors = len(client.errors)
    try:
        await client.pause(0)
        remark = await check()
    except StoppedError:
        return note("Not run, because the self-test was interrupted.", "")
    except Exception as error:  # noqa: BLE001  an answer of an unexpected shape is a result too
        is_file_transfer = len(client.errors) == errors and isinstance(error, CALL_ERRORS)
        remark = trouble(f"Failed with {describe_error(error)}.", NETWORK_ADVICE if is_file_transfer else REPORT_IT)
    if remark.grade is Grade.TROUBLE and (failed_calls := dict.fromkeys(client.errors[errors:])):
        return replace(remark, said=f"{remark.said} [{'; '.join(failed_calls)}]")
    return remark


def _with_title(title: str, remark: Remark) -> Remark:
    return replace(remark, said=f"{title}: {remark.said}")


def _stop_on_signal(stop: asyncio.Event) -> None:
    """Turn Ctrl-C, `kill` and a closed terminal into an orderly stop. Only the main thread can receive signals."""
    if threading.current_thread() is threading.main_thread():
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            asyncio.get_running_loop().add_signal_handler(number, stop.set)


def _show_progress(line: str, err: TextIO) -> None:
    with suppress(OSError):  # A closed terminal must not prevent the clean-up.
        print(line, file=err, flush=True)


def _describe_setup(settings: Settings) -> list[str]:
    versions = ", ".join(f"{package} {version(package)}" for package in ("quorate", "slack-sdk", "slack-bolt"))
    transport = "Socket Mode" if settings.socket_mode else "HTTP"
    return [
        f"Quorate self-test, {Clock().now():%Y-%m-%d %H:%M} UTC",
        f"{versions}, Python {platform.python_version()}, {platform.system()} {platform.machine()}",
        f"{transport}, {'installed by OAuth' if uses_oauth(settings) else 'one workspace'}",
        "This report holds no secrets or names. You can paste it into a bug report.",
    ]

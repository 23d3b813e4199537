"""Runs the live checks, cleans up whatever happens, and prints the report."""

from __future__ import annotations

import asyncio
import platform
import signal
import threading
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import replace
from importlib.metadata import version
from typing import TextIO

import aiohttp

from bot.clock import Clock
from bot.doctor.database import check_database
from bot.doctor.installations import read_tokens, uses_oauth
from bot.doctor.live.channel import find_only_person, find_private_channel
from bot.doctor.live.checklist import list_manual_checks
from bot.doctor.live.checks import NETWORK_ADVICE, REPORT_IT, SelfTest
from bot.doctor.live.cleanup import clean_up
from bot.doctor.live.client import SelfTestClient, StoppedError
from bot.doctor.remark import CannotCheckError, Grade, Remark, has_trouble, note, print_remarks, trouble
from bot.doctor.slack_calls import CALL_ERRORS, describe_error
from bot.doctor.workspace import TIMEOUT_SECONDS, explain_failed_login
from bot.proxies import open_session
from bot.services.consequences import open_store
from bot.settings import Settings, read_settings

COULD_NOT = 2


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

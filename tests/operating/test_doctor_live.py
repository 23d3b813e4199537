"""`quorate doctor --live` against the simulator: each check passes, each can fail, and nothing is left behind."""

import asyncio
import re
import signal
import sys
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from bot import text
from bot.cli.doctor.live import checks
from bot.cli.doctor.live.run import list_manual_checks
from bot.delivery import uploading
from bot.demo.simulator import SlackSimulator
from bot.demo.simulator.api.methods import METHODS
from bot.demo.simulator.errors import SlackError
from bot.demo.simulator.workspace.manifest import read_manifest
from bot.demo.simulator.workspace.world import SharedFile
from bot.runtime import manifests
from bot.runtime.settings import Settings
from bot.views.components import blocks
from tests.bench import SECRET
from tests.operating.helpers.doctor import slack
from tests.operating.helpers.doctor_live import (
    ADMIN,
    CHANNEL,
    Report,
    add_test_channel,
    change_method,
    list_contents,
    run,
    short_waits,
)
from tests.support.waiting import until

__all__ = ["short_waits", "slack"]
CHANNEL_METADATA, DIRECT_METADATA = "Finding a message in a channel", "Finding a direct message"
FILE_CHECKS = {"Sending files", "Repeating an upload", "Downloading files"}


@pytest.fixture
async def before(slack):
    """Add the private channel, with a message from a person and one from the running app. Return all messages."""
    add_test_channel(slack)
    world = slack.world
    metadata = {"event_type": "quorate_parcel", "event_payload": {"parcel": "a-real-one"}}
    for channel in (world.channels[CHANNEL], world.direct_message(ADMIN)):
        world.post(channel, ADMIN, "Hello")
        world.post(channel, world.app.bot_user, "Your vote was recorded.", metadata=metadata)
    return list_contents(slack)


def remove_scopes(slack, *scopes):
    manifest = yaml.safe_load(manifests.manifest_text())
    manifest["oauth_config"]["scopes"]["bot"] = sorted(manifests.scopes() - set(scopes))
    slack.stage.manifest = read_manifest(manifest)


@pytest.mark.parametrize("channel", [CHANNEL, "#try-quorate", "Try-Quorate"])
async def test_every_check_passes_and_the_workspace_is_left_as_it_was(slack, before, channel):
    report = await run(channel)
    assert (report.status, report.results("mend"), report.results("note")) == (0, {}, {})
    assert len(report.results("ok")) == 13
    assert "in one direct message" in report.results("ok")["Sending files"]
    assert list_contents(slack) == before
    assert "[ ] Paste the output of `quorate manifest`" in report.out
    assert "request URL is verified" in report.out
    assert "SPF" not in report.out
    world = slack.world
    for private in (
        world.app.bot_token,
        SECRET,
        world.team_id,
        world.team_name,
        CHANNEL,
        "try-quorate",
        ADMIN,
        slack.url,
    ):
        assert private not in report.out


def missing_scope(slack, _monkeypatch):
    remove_scopes(slack, "users:read")


def drops_metadata_in(kind):
    def arrange(_slack, monkeypatch):
        def post(call, usual):
            return usual(replace(call, args={**call.args, "metadata": None}) if call["channel"][0] in kind else call)

        change_method(monkeypatch, "chat.postMessage", post)

    return arrange


def opens_another_conversation(slack, monkeypatch):
    other = slack.world.direct_message("U0LEAD").id
    change_method(monkeypatch, "conversations.open", lambda _call, _usual: {"channel": {"id": other}})


def refuses(method, code, condition):
    def arrange(_slack, monkeypatch):
        def refuse(call, usual):
            if condition(call):
                raise SlackError(code)
            return usual(call)

        change_method(monkeypatch, method, refuse)

    return arrange


def is_longest_card(call):
    return len(call["blocks"]) == blocks.BLOCKS_IN_MESSAGE


def is_longest_list(call):
    return "rich_text_list" in str(call["blocks"]) and blocks.characters(call["blocks"]) > 11_000


def fault(**rule):
    return lambda slack, _monkeypatch: slack.weather.add(**rule)


def shares_only_one_file(_slack, monkeypatch):
    def share(call, usual):
        return usual(replace(call, args={**call.args, "files": call["files"][:1]}))

    change_method(monkeypatch, "files.completeUploadExternal", share)


def shares_twice(slack, monkeypatch):
    def share(call, usual):
        for file in slack.stage.files.values():
            file.shared = False
        return usual(call)

    monkeypatch.setattr(uploading, "SEEN_SECONDS", 0.1)
    change_method(monkeypatch, "files.completeUploadExternal", share)


def alters_files(slack, monkeypatch):
    def share(call, usual):
        for file in slack.stage.files.values():
            file.data = file.data.replace(b"\r\n", b"\n\n")
        return usual(call)

    change_method(monkeypatch, "files.completeUploadExternal", share)


def serves_a_sign_in_page(_slack, monkeypatch):
    monkeypatch.setattr(
        SharedFile,
        "as_json",
        lambda file, url="", usual=SharedFile.as_json: {**usual(file, url), "mimetype": "text/html"},
    )


def downloads_too_slowly(_slack, monkeypatch):
    monkeypatch.setattr(checks, "DOWNLOAD_SECONDS", 0)


def gives_short_pages(_slack, monkeypatch):
    change_method(
        monkeypatch, "conversations.history", lambda call, usual: usual(replace(call, args={**call.args, "limit": 15}))
    )


def limits_the_second_full_page(slack, monkeypatch):
    full_pages = []

    def read(call, usual):
        if len(slack.world.channels[CHANNEL].messages) > 15:
            full_pages.append(call)
            if len(full_pages) == 2:
                raise SlackError("ratelimited", status=429, headers={"Retry-After": "1"})
        return usual(call)

    change_method(monkeypatch, "conversations.history", read)


FAILURES = [
    (missing_scope, "Scopes", "missing required scopes: users:read"),
    (drops_metadata_in("C"), CHANNEL_METADATA, "posted it twice"),
    (drops_metadata_in("UD"), DIRECT_METADATA, "posted it twice"),
    (fault(kind="answer_lost", method="chat.postMessage", count=1), CHANNEL_METADATA, "chat.postMessage: ServerDisc"),
    (refuses("chat.postMessage", "msg_blocks_too_long", is_longest_card), "Longest card", "msg_blocks_too_long"),
    (refuses("chat.update", "cant_update_message", is_longest_card), "Longest card", "cant_update_message"),
    (refuses("chat.update", "msg_too_long", is_longest_list), "Longest list", "chat.update: msg_too_long"),
    (fault(kind="server_error", method="upload", status=502), "Sending files", "HTTP 502"),
    (fault(kind="error", method="files.get*", code="file_uploads_disabled"), "Sending files", "file_uploads_disabled"),
    (shares_only_one_file, "Sending files", "did not arrive together"),
    (fault(kind="error", method="files.complete*", skip=1, code="file_deleted"), "Repeating an upload", "file_deleted"),
    (shares_twice, "Repeating an upload", "posted the files twice"),
    (alters_files, "Downloading files", "differs"),
    (serves_a_sign_in_page, "Downloading files", "web page"),
    (downloads_too_slowly, "Downloading files", "A download took"),
    (gives_short_pages, "Reading history", "15 messages a page"),
    (limits_the_second_full_page, "Reading history", "conversations.history: ratelimited"),
    (refuses("blocks.validate", "invalid_view", lambda call: call["view"]), "Forms and screens", "refused 1 of 2"),
]


@pytest.mark.parametrize(("arrange", "title", "words"), FAILURES, ids=[words for _, _, words in FAILURES])
async def test_a_check_fails_alone_and_nothing_is_left(slack, before, monkeypatch, *, arrange, title, words):
    arrange(slack, monkeypatch)
    report = await run()
    assert (report.status, list(report.results("mend"))) == (1, [title])
    assert words in report.results("mend")[title]
    assert list_contents(slack) == before
    assert slack.url not in report.out


async def test_under_slacks_limit_on_history_the_other_checks_wait_and_nothing_is_left(slack, before):
    slack.stage.history_interval = 2.0
    assert list((await run()).results("mend")) == ["Reading history"]
    assert list_contents(slack) == before


async def test_the_self_test_does_not_send_loopback_calls_to_a_proxy(slack, before, monkeypatch):
    async with SlackSimulator() as wrong_server:
        monkeypatch.setenv("HTTPS_PROXY", wrong_server.url)
        assert (await run()).status == 0


async def test_a_direct_conversation_that_differs_is_reported(slack, before, monkeypatch):
    opens_another_conversation(slack, monkeypatch)
    assert "different conversations" in (await run()).results("mend")["Opening a direct conversation"]
    assert list_contents(slack) == before


@pytest.mark.parametrize(
    "rule",
    [
        {"kind": "answer_lost", "method": "files.completeUploadExternal", "count": 1},
        {"kind": "double_accept", "method": "chat.postMessage"},
        {"kind": "cut_off", "method": "chat.postMessage"},
        {"kind": "answer_lost", "method": "*.delete", "count": 2},
        {"kind": "rate_limited", "method": "chat.delete", "count": 1},
    ],
    ids=str,
)
async def test_what_slack_did_not_report_is_removed_too(slack, before, monkeypatch, rule):
    monkeypatch.setattr(uploading, "SEEN_SECONDS", 0.1)
    slack.weather.add(**rule)
    assert "Cleaning up" in (await run()).results("ok")
    assert list_contents(slack) == before


async def test_files_that_never_appear_fail_and_the_clean_up_does_not_claim_success(slack, before, monkeypatch):
    monkeypatch.setattr(checks, "MAX_SHARE_SECONDS", 0.1)
    monkeypatch.setattr(uploading, "SEEN_SECONDS", 0.1)
    change_method(monkeypatch, "files.completeUploadExternal", lambda _call, _usual: {})
    problems = (await run()).results("mend")
    assert "did not show them" in problems["Sending files"]
    assert "may be left" in problems["Cleaning up"]
    assert list_contents(slack) == before


async def test_files_that_appear_later_than_the_app_expects_are_noted(slack, before, monkeypatch):
    monkeypatch.setattr(uploading, "SEEN_SECONDS", 0)
    assert list((await run()).results("note")) == ["Sending files"]


async def test_what_cannot_be_removed_is_counted(slack, before):
    slack.weather.add(kind="error", method="files.delete", code="file_deleting_disabled")
    report = await run()
    assert report.status == 1
    assert report.results("mend") == {
        "Cleaning up": "Not removed (files.delete: file_deleting_disabled). Messages: 0. Files: 2."
    }
    assert list_contents(slack) - before == set(slack.stage.files)


async def test_no_one_is_sent_a_direct_message_if_the_channel_has_several_people(slack, before):
    slack.world.channels[CHANNEL].members["U0LEAD"] = None
    report = await run()
    assert (report.status, set(report.results("note"))) == (0, {DIRECT_METADATA, "Opening a direct conversation"})
    assert {entry.channel for entry in slack.ledger.entries if entry.channel} == {CHANNEL}
    assert list_contents(slack) == before


@pytest.mark.parametrize(("scope", "skipped"), [("files:write", FILE_CHECKS), ("files:read", {"Downloading files"})])
async def test_checks_that_need_an_optional_scope_are_skipped_without_it(slack, before, scope, skipped):
    remove_scopes(slack, scope)
    report = await run()
    assert (report.status, set(report.results("note"))) == (0, {"Scopes", *skipped})
    assert scope in report.results("note")["Scopes"]


@pytest.mark.parametrize(("setting", "status"), [("false", 0), ("true", 1)])
async def test_without_history_no_file_is_sent_because_its_message_could_not_be_found(
    slack, before, monkeypatch, setting, status
):
    remove_scopes(slack, "channels:history", "groups:history", "im:history")
    monkeypatch.setenv("SLACK_HISTORY", setting)
    report = await run()
    assert report.status == status
    assert not FILE_CHECKS & set(report.results("ok"))
    assert list_contents(slack) == before


@pytest.mark.parametrize(
    ("channel", "team", "words"),
    [
        ("C0CLUSTER", "", "not a private channel"),
        ("#cluster", "", "not in a private channel"),
        ("D0SECRETARY", "", "not a private channel"),
        ("C0NOWHERE", "", "not in a private channel"),
        ("", "", "not in a private channel"),
        ("C0PMG", "", "is archived"),
        (CHANNEL, "T0OTHER", "not T0OTHER"),
    ],
)
async def test_the_wrong_place_is_refused_in_one_line_before_anything_is_posted(slack, before, channel, team, words):
    slack.world.channels["C0PMG"].archived = True
    report = await run(channel, team=team)
    assert (report.status, report.out, report.err.count("\n")) == (2, "", 1)
    assert words in report.err
    assert not [entry for entry in slack.ledger.entries if entry.write]


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
async def test_an_interrupted_command_removes_even_the_message_that_was_on_its_way(slack, before, number):
    slow = slack.weather.add(kind="latency", method="chat.postMessage", skip=1, count=1, seconds=1)
    pipes = {"stdout": asyncio.subprocess.PIPE, "stderr": asyncio.subprocess.PIPE}
    process = await asyncio.create_subprocess_exec(sys.executable, "-m", "bot", "doctor", "--live", CHANNEL, **pipes)
    await until(lambda: slow.happened or process.returncode is not None, "the second message", 120)
    process.send_signal(number)
    await asyncio.sleep(0.1)
    process.send_signal(number)
    out, err = await process.communicate()
    report = Report(process.returncode, out.decode(), err.decode())
    assert (report.status, report.results("mend")) == (2, {}), report.err
    assert "interrupted" in report.results("note")["Reading history"]
    assert sum(entry.method == "chat.postMessage" for entry in slack.ledger.entries) == 2
    assert list_contents(slack) == before


def test_the_longest_samples_reach_the_limits_that_the_app_keeps_to():
    card, listing = checks.build_longest_card(1), checks.build_longest_list(1)
    assert len(card.blocks) == blocks.BLOCKS_IN_MESSAGE
    for message in (card, listing):
        assert 0.97 * blocks.TEXT_IN_MESSAGE <= sum(map(blocks.weight, message.blocks)) <= blocks.TEXT_IN_MESSAGE
        assert 0.97 * blocks.TOP_TEXT <= len(message.text.encode()) <= blocks.TOP_TEXT


async def test_a_refusal_to_replace_rich_text_is_a_note(slack, before, monkeypatch):
    def refuse(call, usual):
        if not any(block["type"] == "rich_text" for block in call["blocks"]):
            raise SlackError("block_mismatch")
        return usual(call)

    change_method(monkeypatch, "chat.update", refuse)
    report = await run()
    assert (report.status, set(report.results("note"))) == (0, {"Replacing rich text"})
    assert list_contents(slack) == before


def test_the_checklist_has_the_questions_that_only_real_clients_can_answer():
    without_mail = " ".join(list_manual_checks(Settings(smtp_url=None)))
    with_mail = " ".join(list_manual_checks(Settings(smtp_url="smtp://127.0.0.1", mail_from="a@example.org")))
    for words in (
        "“Hide”",
        "×",
        "notification",
        "iPhone and on Android",
        "opens the card",
        "PDF is still attached",
        "Leave the cost blank",
        "preview",
        "single-channel guest",
    ):
        assert words in without_mail
    for words in ("Gmail on an iPhone", "Outlook and Gmail"):
        assert (words in with_mail, words in without_mail) == (True, False)


def test_the_checklist_quotes_only_labels_that_exist():
    catalogue = "".join(file.read_text() for file in (Path(text.__file__).parent / "en").glob("*.ftl"))
    checklist = " ".join(list_manual_checks(Settings(smtp_url="smtp://127.0.0.1", mail_from="a@example.org")))
    unknown = {label for label in re.findall("“(.+?)”", checklist) if f"= {label}\n" not in catalogue}
    assert unknown == {"App Manifest", "Event Subscriptions"}, "only these two are Slack's"


async def test_an_unavailable_validator_is_a_note_and_does_not_fail_the_self_test(slack, before, monkeypatch):
    monkeypatch.delitem(METHODS, "blocks.validate")
    report = await run()
    assert report.status == 0
    assert report.results("note") == {
        "Forms and screens": "Slack's validator is unavailable (unknown_method), so 2 of 2 were not checked."
    }

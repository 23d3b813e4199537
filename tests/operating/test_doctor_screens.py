"""The self-test's check of forms and screens, against the simulator's `blocks.validate`."""

import asyncio
import json
import tempfile
import time
from unittest.mock import AsyncMock

import aiohttp
import pytest

from bot.cli.doctor.live import checks
from bot.cli.doctor.live.checks import Screen, SelfTestClient, StoppedError, check_screens
from bot.cli.doctor.remarks import Grade
from bot.demo.simulator import SlackSimulator
from tests.operating.helpers.doctor_live import change_method
from tests.support.waiting import until


def make_form(title):
    return Screen(title, "view", {"type": "modal", "title": {"type": "plain_text", "text": title}, "blocks": []})


GOOD, LONG_TITLE = make_form("x" * 24), make_form("x" * 25)
NO_TEXT = Screen("Message (card)", "message", {"blocks": [{"type": "divider"}, {"type": "header"}]})


@pytest.fixture
async def slack():
    async with SlackSimulator() as simulator:
        yield simulator


@pytest.fixture
async def client(slack, monkeypatch):
    monkeypatch.setattr(checks, "VALIDATE_SECONDS", 0)
    async with aiohttp.ClientSession() as session:
        yield SelfTestClient(token=slack.world.app.bot_token, base_url=slack.api_url, session=session)


@pytest.fixture
def check(client, monkeypatch):
    def run(*samples):
        monkeypatch.setattr(checks, "collect_screens", AsyncMock(return_value=samples))
        return check_screens(client)

    return run


@pytest.mark.e2e
async def test_the_real_screens_are_sent_and_no_setting_reaches_the_demo(slack, client, monkeypatch, tmp_path):
    monkeypatch.setenv("DATABASE_URL", f"sqlite:///{tmp_path}/real.db")
    monkeypatch.setenv("QUORATE_URL", "https://private.example")
    monkeypatch.setenv("SMTP_URL_FILE", str(tmp_path / "missing"))
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    sent = []
    change_method(monkeypatch, "blocks.validate", lambda call, usual: sent.append(call.args) or usual(call))
    remark = await check_screens(client)
    assert remark.said == f"Slack's validator accepted all {len(sent)}."
    assert 130 <= len(sent) <= 180, "the manual says about 150"
    forms = {arguments["view"].get("callback_id") for arguments in sent if "view" in arguments}
    assert {"decision.open", "meeting.run", "agenda.paper", "correct.save", "setup.rule", "setup.people"} <= forms
    assert {"console.close", "console.add-item", "console.sub-item"} <= forms
    everything = json.dumps(sent)
    for expected in ('"home"', '"message"', '"file_input"', '"write-up"', "Wound-care clinic"):
        assert expected in everything
    assert "private.example" not in everything
    assert {entry.method for entry in slack.ledger.entries} == {"blocks.validate"}
    assert not list(tmp_path.iterdir())


async def test_each_refused_screen_is_named_with_slacks_reason(check):
    remark = await check(LONG_TITLE, GOOD, NO_TEXT)
    assert (remark.grade, remark.said) == (Grade.TROUBLE, "Slack refused 2 of 3.")
    form, message, _advice = (line.strip() for line in remark.mend.splitlines())
    assert form == f"{LONG_TITLE.name}: must be less than 25 characters (at /title/text)"
    assert message == "Message (card): missing required field: text (at /blocks/1)"


@pytest.mark.parametrize(
    ("fault", "reason"),
    [
        ({"kind": "error", "code": "service_unavailable"}, "service_unavailable"),
        ({"kind": "server_error", "status": 503}, "HTTP 503"),
        ({"kind": "answer_lost"}, "ServerDisconnectedError"),
        ({"kind": "rate_limited", "seconds": 600}, "ratelimited"),
    ],
)
async def test_a_validator_that_fails_is_not_called_again_or_taken_for_a_refusal(slack, check, fault, reason):
    rule = slack.weather.add(method="blocks.validate", skip=1, **fault)
    remark = await check(GOOD, GOOD, GOOD)
    assert (remark.grade, rule.happened) == (Grade.NOTE, 1)
    assert remark.said == f"Slack's validator is unavailable ({reason}), so 2 of 3 were not checked."


async def test_a_refusal_is_still_reported_if_the_validator_then_fails(slack, check):
    slack.weather.add(method="blocks.validate", kind="error", code="fatal_error", skip=1)
    remark = await check(LONG_TITLE, GOOD)
    assert remark.grade is Grade.TROUBLE
    assert "refused 1 of 2" in remark.said
    assert "1 of 2 were not checked" in remark.said


async def test_calls_are_spaced_and_a_rate_limit_is_waited_out(slack, check, monkeypatch):
    monkeypatch.setattr(checks, "VALIDATE_SECONDS", 0.2)
    slack.weather.add(method="blocks.validate", kind="rate_limited", seconds=1, count=1)
    started = time.time()
    assert (await check(GOOD, GOOD)).grade is Grade.WELL
    first, second = (entry.at for entry in slack.ledger.entries)
    assert first - started >= 1
    assert second - first >= 0.19


async def test_a_demo_that_fails_is_not_taken_for_success(client, monkeypatch):
    monkeypatch.setattr(checks, "COLLECTOR", "bot.no_such_module")
    remark = await check_screens(client)
    assert remark.grade is Grade.NOTE
    assert remark.said == "Not run, because the demo that provides the samples stopped with status 1."


async def test_an_interruption_ends_the_demo_and_removes_its_files(client, monkeypatch, tmp_path):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    checking = asyncio.create_task(check_screens(client))
    await until(lambda: any(tmp_path.iterdir()), "the demo's folder")
    client.stop.set()
    with pytest.raises(StoppedError):
        await asyncio.wait_for(checking, 5)
    assert not list(tmp_path.iterdir())

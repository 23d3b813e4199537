"""A file comes once, whatever Slack says, loses or forgets, and whenever the program is killed between its steps."""

import asyncio
import io

import docx
import pytest

from bot.demo.simulator.workspace.world import World
from storage import tables as t
from tests.faults.crashing import Crashing
from tests.faults.outgoing.helpers.files import (
    READER,
    _asked,
    _called,
    _query,
    ask,
    bytes_of,
    files_of,
    office_with_a_meeting,
    soon,
)
from tests.support.faults.slack_requests import rows
from tests.support.simulated import list_dms
from tests.support.stories.workspace import shown
from tests.support.waiting import until

__all__ = ["soon"]

STEPS = ("files.getUploadURLExternal", "upload", "files.completeUploadExternal")


async def test_both_languages_come_as_two_files_in_one_message(database_url, soon):
    async with office_with_a_meeting(database_url) as office:
        await ask(office, tongue="both")
        await office.idle()
        (both,) = files_of(office)
        titles = [docx.Document(io.BytesIO(bytes_of(office, one))).core_properties.language for one in both]
        assert titles == ["en-GB", "cy-GB"]


@pytest.mark.parametrize("step", STEPS)
@pytest.mark.parametrize(
    "weather",
    [
        {"kind": "answer_lost"},
        {"kind": "dropped"},
        {"kind": "server_error", "accepted": True},
        {"kind": "rate_limited"},
    ],
    ids=lambda one: one["kind"],
)
async def test_a_lost_answer_before_or_after_each_step_makes_no_second_message(database_url, soon, step, weather):
    async with office_with_a_meeting(database_url) as office:
        rule = office.slack.weather.add(method=step, count=2, **weather)
        await ask(office)
        await office.idle()
        assert rule.happened >= 1
        assert len(files_of(office)) == 1


@pytest.mark.parametrize("times", [1, 2])
async def test_where_slack_says_yes_and_shows_nothing_the_file_is_sent_anew_and_then_as_text(
    database_url, soon, monkeypatch, times
):
    swallowed, post = [], World.post

    def forget(world, channel, user, text, **rest):
        message = post(world, channel, user, text, **rest)
        if rest.get("files") and len(swallowed) < times:
            swallowed.append(message)
            world.delete(channel, message)
        return message

    monkeypatch.setattr(World, "post", forget)
    async with office_with_a_meeting(database_url) as office:
        await ask(office)
        await office.idle()
        assert len(swallowed) == times
        assert len(files_of(office)) == (times == 1)
        assert ("to copy" in list_dms(office.slack, READER)[-1]["text"]) is (times == 2)


async def test_where_history_may_not_be_read_a_lost_answer_shares_the_same_file_and_no_other(database_url, soon):
    async with office_with_a_meeting(database_url, history=False) as office:
        office.slack.weather.add(method=STEPS[2], count=1, kind="answer_lost")
        await ask(office)
        await office.idle()
        assert len(files_of(office)) == 1
        assert len(office.slack.ledger.find(STEPS[0])) == 1


async def test_a_kind_of_file_that_slack_does_not_take_keeps_no_other_back(database_url, soon):
    async with office_with_a_meeting(database_url) as office:
        office.slack.weather.add(method=STEPS[0], kind="error", code="file_type_not_allowed", count=1)
        await ask(office, forms="pdf")
        await office.idle()
        await ask(office, number="2")
        await office.idle()
        assert len(files_of(office)) == 1
        assert not await rows(office.store, t.Outbox, "to", kind="files-barred")


@pytest.mark.parametrize("site", ["", "https://quorate.example.org"])
@pytest.mark.parametrize("code", ["missing_scope", "file_uploads_disabled"])
async def test_where_slack_takes_no_files_it_is_asked_once_and_everybody_gets_a_way_to_theirs(
    database_url, soon, code, site
):
    async with office_with_a_meeting(database_url) as office:
        office.carriers[0].uploads.site = site
        refused = office.slack.weather.add(method=STEPS[0], kind="error", code=code)
        await ask(office)
        await office.idle()
        await ask(office, number="2")
        await office.idle()
        first, second = list_dms(office.slack, READER)[-2:]
        for one in (first, second):
            assert ("private link" if site else "quorate file agenda --body cluster") in shown(one)
        assert refused.happened == 1, "it was tried again, and cannot work"
        told = await rows(office.store, t.Outbox, "to", kind="files-barred")
        assert len(told) == 1


@pytest.mark.parametrize("step", STEPS)
async def test_a_program_killed_after_any_step_leaves_one_message_to_the_next(database_url, step):
    async with Crashing(database_url) as stage:
        bot = await stage.bot()
        await stage.settled()
        stage.held, stage.unasked = (step, "") if step != "upload" else ("", "files.completeUploadExternal")
        stage.through.clear()
        await stage.store.run(_called, _query(stage.slack))
        await stage.store.run(_asked, _query(stage.slack))
        await until(lambda: any(one.method == step for one in stage.slack.ledger.entries), f"{step} taken by Slack")
        await asyncio.sleep(0.5)
        await asyncio.to_thread(bot.kill)
        (left,) = await rows(stage.store, t.Outbox, "state", kind="file")
        assert left == {"state": "pending"}, "it was settled before the kill: nothing is proved"
        assert len(files_of(stage)) == (step == STEPS[-1])
        stage.through.set()
        bot = await stage.bot()
        await stage.settled()
        await asyncio.to_thread(bot.stop)
        assert len(files_of(stage)) == 1


async def test_where_the_upload_host_is_blocked_the_private_link_comes_instead(database_url, soon):
    async with office_with_a_meeting(database_url) as office:
        office.carriers[0].uploads.site = "https://quorate.example.org"
        office.slack.weather.add(method="upload", kind="server_error", status=403)
        await ask(office)
        await office.idle()
        assert "private link" in shown(list_dms(office.slack, READER)[-1])

"""Slack asks somebody to send a form again, because the first answer came too late: it is the same act."""

import pytest

from storage import tables as t
from tests.support.faults.slack_requests import rows
from tests.support.stories.sent_forms import each_sent_twice
from tests.support.stories.workspace import CHANNEL, open_workspace
from tests.support.stories.years import YEAR


@pytest.fixture
async def workspace(database_url):
    async with open_workspace(database_url) as made:
        with each_sent_twice(made.slack):
            yield made


def option(workspace, field, value):
    blocks = workspace.slack.view("U0LEAD")["blocks"]
    offered = next(b["element"]["options"] for b in blocks if b.get("block_id", "").startswith(field))
    return next(one for one in offered if one["value"] == value)


async def test_a_decision_is_opened_once(workspace):
    moments = await workspace.moments()
    day = next(at for one, at in moments.items() if one.endswith(":close"))[:10]
    await workspace.slack.command("U0LEAD", CHANNEL, "/quorate open")
    about = {"title": "A second clinic", "text": "Why", "amount": "12500", "date": day, "time": "17:00"}
    entered = {**about, "class": option(workspace, "class", "financial")}
    assert (await workspace.slack.submit("U0LEAD", entered)).errors == {}
    await workspace.said("A second clinic")
    await workspace.slack.command("U0GP", CHANNEL, "/quorate decisions")
    register = workspace.slack.messages(CHANNEL, "U0GP")[-1]["text"]
    assert f"cluster-{YEAR}-2" in register
    assert f"cluster-{YEAR}-3" not in register


async def test_a_conflict_is_declared_once(workspace):
    await workspace.tap("U0DENTAL", "conflict.declare")
    words = {"kind": "financial", "nature": "My practice would rent the room out."}
    assert (await workspace.slack.submit("U0DENTAL", words)).errors == {}
    assert len(await rows(workspace.demo.bot.store, t.Conflicts, "id")) == 1

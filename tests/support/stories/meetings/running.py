"""Helpers for calling, starting and running a meeting in a story."""

from datetime import datetime, timedelta

import pytest

from tests.support.stories.agenda_check import submit_and_accept
from tests.support.stories.console import Console
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace

LEAD, SECRETARY, GP, MANAGER = "U0LEAD", "U0SECRETARY", "U0GP", "U0DEVELOPMENTMANAGER"
GUEST = "U0ALTERNATE1"
THERE = ("gp", "pharmacy", "dental", "optometry", "nursing", "ahp")


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as prepared:
        prepared.now = datetime.fromisoformat((await prepared.move(seconds=1))["now"])
        yield prepared


def day(workspace, ahead):
    return (workspace.now + timedelta(days=ahead)).date().isoformat()


def words(view):
    return str(view["blocks"])


async def confirmed(workspace, user, outcome):
    """Check that a form has closed, and wait for its outcome in the channel."""
    assert not workspace.slack.view(user)
    await workspace.until(lambda: any(outcome in m["text"] for m in workspace.slack.messages(CHANNEL, user)), outcome)


async def called(workspace, ahead=10, matters="Winter pressures\nFlu clinics"):
    """Call an additional meeting as the Lead, and return its notice in the channel."""
    await workspace.slack.command(LEAD, CHANNEL, "/quorate meeting new")
    await workspace.slack.press_view(LEAD, "call.kind", "additional")
    await workspace.slack.press_view(LEAD, "call.date", day(workspace, 3))
    assert "7 clear days’ notice" in words(workspace.slack.view(LEAD))
    assert "or later." in words(workspace.slack.view(LEAD))
    values = {
        "date": day(workspace, 3),
        "time": "14:00",
        "place": "Town hall",
        "matters": matters,
    }
    outcome = await workspace.slack.submit(LEAD, values)
    assert set(outcome.errors) == {"date"}
    outcome = await submit_and_accept(workspace.slack, LEAD, {**values, "date": day(workspace, ahead)})
    assert outcome.errors == {}
    await confirmed(workspace, LEAD, "Meeting called.")
    return await workspace.said("Additional meeting on ")


async def run_page(workspace, user=LEAD):
    """Open the "Run meeting" screen from the agenda message."""
    panel = await workspace.said("Agenda")
    await workspace.slack.press(user, CHANNEL, panel["ts"], "meeting.run")


async def begun(workspace):
    """Call a meeting, move the clock to its start time, and start it with seven members present."""
    await called(workspace)
    moment = f"{day(workspace, 10)}T14:00:00+00:00"
    await workspace.move(to=moment)
    await console(workspace).start("lead", *THERE)
    await workspace.said("In the chair: ")


def console(workspace, user=LEAD, channel=CHANNEL):
    return Console(workspace.slack, user, channel)


async def fill_in(workspace, action, values, user=LEAD):
    """Open a form from the current screen, submit it, and return that screen's blocks as a string."""
    await workspace.slack.press_view(user, action)
    outcome = await workspace.slack.submit(user, values)
    assert outcome.errors == {}, outcome
    page = workspace.slack.view(user)
    assert page["callback_id"] in {"meeting.run", "page.minutes"}, page
    return words(page)

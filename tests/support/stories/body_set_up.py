"""Helpers that take a committee through the set-up form, up to its activation."""

import asyncio
from pathlib import Path

import pytest

from tests.support.stories.forms import submit_pages
from tests.support.stories.workspace import open_prepared_workspace
from tests.support.waiting import LONG_TIMEOUT_SECONDS

GENERAL = "C0GENERAL"
OWN = Path(__file__).parents[2] / "rules" / "example" / "allotments.yaml"
BLANKS = {
    "fill.cluster_name": "Blaenau",
    "fill.members": "12",
    "fill.quorum": "4",
    "fill.majority": "7",
    "fill.three_quarters": "9",
    "fill.agreed_on": "2026-04-14",
    "fill.review_on": "2027-04-14",
}
ROSTER = "place,person\nlead,Carys Llewellyn,2026-04-01\nGeneral Practice Collaborative Lead;\ndental,Huw Bevan\nsecretariat,U0SECRETARY"


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as prepared:
        yield prepared


def shown(workspace, user):
    """Return the callback ID of the user's open modal, and its blocks as a string."""
    view = workspace.slack.view(user)
    return view["callback_id"], str(view["blocks"])


async def send_for_activation(workspace, user):
    """Submit the review page once the terms have finished being checked."""
    async with asyncio.timeout(LONG_TIMEOUT_SECONDS):
        while "still being checked" in shown(workspace, user)[1]:
            await workspace.slack.submit(user, {})
    assert (await workspace.slack.submit(user, {})).result == "clear"


async def start_setup(workspace, source, user="U0SECRETARY"):
    world = workspace.slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    await workspace.slack.command(user, GENERAL, "/quorate setup")
    assert (await workspace.slack.submit(user, {"source": source, "name": "Blaenau"})).result == "update"


async def open_details(workspace, user):
    """Go from "Your rules" to the details that the terms of reference leave open."""
    await workspace.slack.press_view(user, "setup.to.blanks")


async def set_up(workspace, user="U0SECRETARY"):
    """Fill in the set-up form as far as the people step, closing and resuming it once on the way."""
    slack = workspace.slack
    slack.stage.world.join(slack.stage.world.channels[GENERAL], slack.stage.world.app.bot_user)
    await slack.command(user, GENERAL, "/quorate setup")
    first = {"source": "cluster", "name": "Blaenau Cluster", "key": "blaenau", "channel": GENERAL, "language": "both"}
    assert (await slack.submit(user, first)).result == "update"
    await slack.close(user)
    await slack.command(user, GENERAL, "/quorate setup")
    assert "Continue: Blaenau Cluster" in shown(workspace, user)[1]
    await slack.press_view(user, "setup.resume")
    assert shown(workspace, user)[0] == "setup.blanks"
    await slack.submit(user, {name: value for name, value in BLANKS.items() if name.endswith("_on")})
    await open_details(workspace, user)
    wrong = await submit_pages(workspace, user, {**BLANKS, "fill.majority": "13"})
    assert wrong.errors == {"fill.majority": "Change this answer. It must be from 1 to 12, as the clause requires."}
    assert (await submit_pages(workspace, user, {"fill.majority": "7"})).result == "update"
    await slack.submit(user, {})
    assert shown(workspace, user)[0] == "setup.people"

import pytest

from tests.support.stories.forms import read_store
from tests.support.stories.meetings.running import SECRETARY, THERE, called, console, day

MOTION = "That each practice holds one flu clinic."


async def read_item(workspace, title):
    meeting = workspace.meeting
    return next(item for item in await read_store(workspace, lambda tx: tx.items(meeting)) if item.title == title)


async def list_motions(workspace):
    meeting = workspace.meeting
    return await read_store(workspace, lambda tx: [tx.decision(put.decision) for put in tx.tabled_at(meeting)])


async def at_start(workspace):
    await called(workspace)
    await workspace.move(to=f"{day(workspace, 10)}T14:00:00+00:00")


@pytest.fixture
async def chair(workspace):
    """The Lead's screen at Winter pressures, with ten members present and declarations taken."""
    await at_start(workspace)
    screen = console(workspace)
    await screen.start("lead", *THERE, "medicines", "third-sector", "mental-health")
    workspace.meeting = screen.view["private_metadata"]
    await screen.open_business()
    await screen.go_to("Winter pressures")
    return screen


@pytest.fixture
async def secretary(workspace, chair):
    screen = console(workspace, SECRETARY)
    await screen.open()
    return screen

"""Start the cluster's next meeting with some imported actions open."""

from __future__ import annotations

from bot.services.imports.taking_in import EarlierTaken, TakeEarlier, take_earlier
from storage.facts import Act
from tests.stories.forms import read_store
from tests.stories.meetings.running import GP, SECRETARY, THERE, console
from tests.stories.workspace import CHANNEL


async def reach_matters_arising(workspace, tasks):
    """Return the secretary's screen, at the step that has the tick boxes."""
    store = workspace.demo.bot.store
    body = next(body for body in await store.bodies() if body.channel == CHANNEL)
    act = Act(team=body.team, person=SECRETARY, request="earlier", via="test")
    sheets = {"Actions": [["Action", "Who"], *([task, GP] for task in tasks)]}
    sheets["Minutes"] = [["Meeting held on", "Link to the minutes"], ["1 May 2025", "https://files.example/minutes"]]
    assert isinstance(await store.run(take_earlier, TakeEarlier(act=act, body=body.id, sheets=sheets)), EarlierTaken)
    meeting = await read_store(workspace, lambda tx: tx.meetings(body.id, after=tx.now())[0])
    await workspace.move(to=meeting.held_at.isoformat())
    screen = console(workspace, SECRETARY)
    await screen.start("lead", *THERE)
    await screen.open_business()
    await screen.go_to("inutes")
    return screen


async def count_closed(workspace):
    actions = await read_store(workspace, lambda tx: [row for body in tx.bodies() for row in tx.actions(body.id)])
    return sum(bool(action.done_meeting) for action in actions)

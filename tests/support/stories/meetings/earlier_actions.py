"""Start the cluster's next meeting with some imported actions open."""

from datetime import timedelta

from bot.services.imports.record_imports import EarlierTaken, TakeEarlier, take_earlier
from storage.facts import Act
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.running import GP, SECRETARY, THERE, console
from tests.support.stories.workspace import CHANNEL


async def start_with_actions(workspace, tasks, days_later=0):
    """Return the secretary's screen once she has started the meeting."""
    store = workspace.demo.bot.store
    body = next(body for body in await store.bodies() if body.channel == CHANNEL)
    act = Act(team=body.team, person=SECRETARY, request="earlier", via="test")
    sheets = {"Actions": [["Action", "Who"], *([task, GP] for task in tasks)]}
    sheets["Minutes"] = [["Meeting held on", "Link to the minutes"], ["1 May 2025", "https://files.example/minutes"]]
    assert isinstance(await store.run(take_earlier, TakeEarlier(act=act, body=body.id, sheets=sheets)), EarlierTaken)
    meeting = await read_store(workspace, lambda tx: tx.meetings(body.id, after=tx.now())[0])
    await workspace.move(to=(meeting.held_at + timedelta(days=days_later)).isoformat())
    screen = console(workspace, SECRETARY)
    await screen.start("lead", *THERE)
    return screen


async def reach_matters_arising(workspace, tasks):
    screen = await start_with_actions(workspace, tasks)
    await screen.open_business()
    await screen.go_to("inutes")
    return screen


async def count_closed(workspace):
    actions = await read_store(workspace, lambda tx: [row for body in tx.bodies() for row in tx.actions(body.id)])
    return sum(bool(action.done_meeting) for action in actions)

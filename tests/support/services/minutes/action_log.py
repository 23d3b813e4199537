from bot.handlers.core.meeting_answers import add_action_and_store, change_action_and_store
from bot.services.minutes.actions import (
    AddAction,
    ChangeAction,
)
from tests.support.services.world import SECRETARY


async def add(world, meeting, task="Book the hall", by=SECRETARY, **facts):
    return await world.do(add_action_and_store, AddAction, by, meeting=meeting, words=task, **facts)


async def change(world, action, task="Book the hall", by=SECRETARY, **facts):
    return await world.do(change_action_and_store, ChangeAction, by, action=action, words=task, **facts)

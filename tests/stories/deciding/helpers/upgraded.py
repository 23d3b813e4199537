"""Run the bot in a simulated workspace, on the upgraded database of a release."""

from contextlib import asynccontextmanager
from datetime import timedelta
from functools import partial
from unittest.mock import patch

from bot.demo.simulator import SlackSimulator
from storage.facts import PersonKind
from tests.storage.released.kept import upgraded
from tests.storage.released.story import Told
from tests.support.services.reminded import jumps_to
from tests.support.services.world import TEAM
from tests.support.stories.workspace import open_workspace


@asynccontextmanager
async def open_upgraded_workspace(release, folder, now):
    """Start a minute after `now`, with no message waiting."""
    url = upgraded(release, "sqlite", folder)
    world = await Told.start(url)
    await jumps_to(world, now)
    await world.carry()
    simulator = partial(make_simulator, await world.look(describe_workspace))
    await world.store.stop()
    with patch("bot.demo.app.SlackSimulator", simulator):
        async with open_workspace(url, story=False, begins=now + timedelta(minutes=1)) as workspace:
            yield workspace


def describe_workspace(tx):
    """Describe a Slack workspace with the people and channels that a database knows."""
    people = (person for person in tx.everybody() if person.kind is not PersonKind.OUTSIDE)
    return {
        "team": {"id": TEAM},
        "people": [
            {"id": user.id, "name": user.id, "real_name": user.name, "kind": user.kind.value} for user in people
        ],
        "channels": [{"id": body.channel, "name": body.key, "members": ["everyone", "bot"]} for body in tx.bodies()],
    }


def make_simulator(workspace, **options):
    """Earlier messages are edited, so everyone's conversation with Quorate must already exist."""
    simulator = SlackSimulator(workspace=workspace, **options)
    for person in workspace["people"]:
        simulator.world.direct_message(person["id"])
    return simulator

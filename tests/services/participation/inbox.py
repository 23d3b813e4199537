"""Read the messages about interests as their recipients see them."""

from bot.message_loading import load_message_data
from bot.text import words
from bot.views.messages import render
from storage.facts import OutboxMessage
from tests.services.duties.owing import owed
from tests.support.services.world import TEAM
from tests.support.views.reading import buttons, read

REQUESTS, ANSWERS = ("conflict-ruling", "item-ruling"), ("conflict-ruled", "item-ruled")


class Inbox:
    """As in Slack, a message that has been read stays as it was until the product refreshes it."""

    def __init__(self, world, person, kinds=REQUESTS):
        self.world, self.person, self.kinds, self.seen = world, person, kinds, {}

    async def read(self):
        """Return the first line and the button labels of each message, oldest first."""
        rows = [row for row in await self.world.parcels() if row["to"] == self.person and row["kind"] in self.kinds]
        for row in rows:
            if (row["key"], row["version"]) not in self.seen:
                message = OutboxMessage(team=TEAM, id="", body=self.world.body, **row)
                about, _ = await load_message_data(self.world.store, message)
                blocks = render(row["kind"], about, row["data"], (words(),)).blocks
                self.seen[row["key"], row["version"]] = read(blocks)[0], [b["text"]["text"] for b in buttons(blocks)]
        return [self.seen[row["key"], row["version"]] for row in rows]

    async def count(self, label="Must withdraw"):
        """Return how many messages offer this button."""
        return sum(label in labels for _, labels in await self.read())


async def list_ruling_tasks(world):
    return [task for task in (await owed(world)).values() if task.name.startswith("rule-on-")]


async def find_task_owners(world):
    return {owner for task in await list_ruling_tasks(world) for owner in task.owners}

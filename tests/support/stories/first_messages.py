"""Copy the demo's first messages from one simulator to others. Sending them is most of the cost of starting a story."""

import json
import pickle
from contextlib import contextmanager
from unittest.mock import patch

from bot.demo.simulator import SlackSimulator

_WORLD = ("channels", "direct", "read", "_last", "_count")
_LEDGER = ("entries", "_by_method")


def _list_fields(slack: SlackSimulator) -> list[tuple[object, str]]:
    return [*((slack.world, name) for name in _WORLD), *((slack.ledger, name) for name in _LEDGER)]


class FirstMessages:
    """A simulator's conversations, and its log of the calls that filled them."""

    def __init__(self, slack: SlackSimulator) -> None:
        self._url = slack.url
        self._values = pickle.dumps([getattr(owner, name) for owner, name in _list_fields(slack)])

    @contextmanager
    def copy_to_next_simulator(self):
        """Fill the simulator as it starts, before the bot can ask it for a message."""
        start = SlackSimulator.start

        async def start_with_messages(slack: SlackSimulator) -> None:
            await start(slack)
            self._copy_to(slack)

        with patch.object(SlackSimulator, "start", start_with_messages):
            yield

    def _copy_to(self, slack: SlackSimulator) -> None:
        values = pickle.loads(self._values)  # noqa: S301  this process wrote it
        for (owner, name), value in zip(_list_fields(slack), values, strict=True):
            setattr(owner, name, value)
        for channel in slack.world.channels.values():
            for message in channel.messages.values():
                message.blocks = json.loads(json.dumps(message.blocks).replace(self._url, slack.url))

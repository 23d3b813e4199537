"""Hold back traffic between the simulator and the bot, so that a test decides the order and the machine's speed doesn't."""

import asyncio
from contextlib import contextmanager
from unittest.mock import patch

from bot.demo.simulator.api import dispatch
from bot.demo.simulator.deliveries import Deliveries


def hold_calls(method, count=1):
    """Hold the bot's next `count` calls of an API method until the `with` block ends. Yield the list of those held."""
    return hold(dispatch, "through_weather", lambda _stage, _request, name, _accept: name == method, count)


def hold_deliveries(kind, count=1):
    """Like `hold_calls`, for what Slack sends to the bot: `events_api`, `interactive` or `slash_commands`."""
    return hold(Deliveries, "send", lambda _deliveries, name, _payload: name == kind, count)


@contextmanager
def hold(owner, name, matches, count=1):
    """Hold the next calls of the coroutine function `owner.name` whose positional arguments satisfy `matches`."""
    original, held, released = getattr(owner, name), [], asyncio.Event()

    async def wait_then_call(*arguments, **options):
        if len(held) < count and matches(*arguments):
            held.append(arguments)
            await released.wait()
        return await original(*arguments, **options)

    try:
        with patch.object(owner, name, wait_then_call):
            yield held
        assert len(held) == count, "the traffic that the test meant to hold never came"
    finally:
        released.set()

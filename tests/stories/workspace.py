"""A rehearsal on a stage of its own: people tap, type and read; the clock moves; the bot is the real one."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from datetime import datetime, timedelta
from typing import Any

import aiohttp

from bot.cli.demo import Demo
from bot.clock import Clock
from bot.delivery import outbox as delivery
from bot.slack_simulator import SlackSimulator
from bot.slack_simulator.workspace import passes
from bot.web import demo_clock
from bot.web.demo_clock import PATH
from tests.stories.years import START
from tests.views.reading import read
from tests.waiting import TIMEOUT_SECONDS, until

CHANNEL = "C0CLUSTER"
CARD = re.compile(r"^cluster-\d{4}-\d\. ", re.MULTILINE)


def shown(message: dict[str, Any]) -> str:
    """What a notification says of a message, and what stands in it."""
    return "\n".join([message["text"], *read(message.get("blocks") or ())])


class Workspace:
    """What a person could do and see. `told` waits, because messages come when they come."""

    def __init__(self, demo: Demo) -> None:
        self.demo = demo
        self.slack = demo.rehearsal

    async def until(self, look: Callable[[], Any], what: str) -> Any:
        """The first thing that `look` finds; fails naming `what` when nothing comes."""
        return await until(look, what)

    def cards(self, user: str = "U0LEAD") -> list[dict[str, Any]]:
        """What the clock was moved to may lie in another year, and the number of a decision with it."""
        return [m for m in self.slack.messages(CHANNEL, user) if m["bot"] and CARD.search(shown(m))]

    def card(self, user: str = "U0LEAD") -> dict[str, Any]:
        return self.cards(user)[0]

    async def card_says(self, words: str) -> dict[str, Any]:
        await self.until(
            lambda: words in self.card()["text"], f"a card that says {words!r}; it says {self.card()['text']!r}"
        )
        return self.card()

    async def tap(self, user: str, action: str) -> None:
        """Tap a button of the card in the channel."""
        await self.slack.press(user, CHANNEL, self.card(user)["ts"], action)

    async def told(self, user: str, words: str) -> dict[str, Any]:
        """The direct message in which the bot tells `user` these words."""

        def found() -> dict[str, Any] | None:
            return next((m for m in reversed(self.slack.dms(user)) if words in shown(m)), None)

        return await self.until(found, f"{words!r} to {user}; got {[m['text'] for m in self.slack.dms(user)]}")

    async def said(self, words: str) -> dict[str, Any]:
        """The message in the channel that says these words."""

        def found() -> dict[str, Any] | None:
            return next((m for m in reversed(self.slack.messages(CHANNEL, "U0LEAD")) if words in m["text"]), None)

        return await self.until(found, f"{words!r} in the channel")

    async def answer(self, user: str, words: str, action: str) -> None:
        """Tap a button in the direct message that says `words`."""
        message = await self.told(user, words)
        await self.slack.press(user, self.slack.dm_channel(user), message["ts"], action)

    async def fill_in(self, user: str, **values: Any) -> Any:
        return await self.slack.submit(user, values)

    async def move(self, **by: Any) -> dict[str, Any]:
        """Move the clock as the page does: `moment=`, `seconds=` or `to=`."""
        async with aiohttp.ClientSession() as session, session.post(self.demo.bot.url + PATH, json=by) as answer:
            assert answer.status == 200, await answer.text()
            return await answer.json()

    async def moments(self, by: str = "id") -> dict[str, str]:
        """What the clock can go to, and when that is; by its id, or by the `label` that the page gives it."""
        async with aiohttp.ClientSession() as session, session.get(self.demo.bot.url + PATH) as answer:
            return {one[by]: one["at"] for one in (await answer.json())["moments"]}

    async def advance(self, step: timedelta) -> None:
        await self.move(seconds=int(step.total_seconds()))


@asynccontextmanager
async def open_workspace(
    database: str, *, socket: bool = False, story: bool = True, begins: datetime = START
) -> AsyncIterator[Workspace]:
    """A rehearsal on any free ports, on a migrated database; with the story, once all of it is in the channel."""
    async with AsyncExitStack() as stack:
        clock = Clock(begins - Clock().now())
        demo = Demo(port=0, bot_port=0, socket=socket, database=database, story=story, clock=clock)
        workspace = await _raise_the_curtain(demo, stack)
        yield workspace


async def _raise_the_curtain(demo: Demo, stack: AsyncExitStack) -> Workspace:
    """Without the pace at which a channel takes messages: from here on it holds as always."""
    pace, delivery.CHANNEL_PACE_SECONDS = delivery.CHANNEL_PACE_SECONDS, 0.0
    try:
        await demo.start(stack)
        _be_patient(demo.rehearsal, stack)
        workspace = Workspace(demo)
        if demo.story:
            await workspace.until(workspace.cards, "the card")
            await workspace.card_says("5 of 12 have voted")
            await workspace.said("Try this first")
    finally:
        delivery.CHANNEL_PACE_SECONDS = pace
    return workspace


def _be_patient(slack: SlackSimulator, stack: AsyncExitStack) -> None:
    """Slack's three seconds are not what a story is about, nor how soon the clock answers: a busy machine takes longer."""
    slack.deliveries.deadline_seconds = TIMEOUT_SECONDS
    for module, name in ((passes, "TRIGGER_SECONDS"), (demo_clock, "SETTLE_SECONDS")):
        stack.callback(setattr, module, name, getattr(module, name))
        setattr(module, name, TIMEOUT_SECONDS)

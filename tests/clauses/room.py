"""A body's room as people know it: they type, tap, send forms off, read what came, and the days go by."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import aiohttp

from bot.slack_simulator.errors import DeskError
from tests.stories.console import Console
from tests.stories.forms import submit_pages
from tests.stories.workspace import Workspace, shown
from tests.views.reading import read

LONDON = ZoneInfo("Europe/London")
COLLECTED, MORNING = time(7, 45), time(9)


def fields(block: dict[str, Any]) -> list[dict[str, Any]]:
    """What can be filled in, chosen or tapped there."""
    return [*block.get("elements", ()), *(block[name] for name in ("element", "accessory") if name in block)]


class Room:
    """Who acts is named by the end of their id: LEAD is U0LEAD. What an act gives back is what they then see."""

    def __init__(self, workspace: Workspace, channel: str, now: datetime) -> None:
        self.workspace, self.slack, self.channel, self.now = workspace, workspace.slack, channel, now

    def day(self, ahead: int) -> date:
        return self.now.astimezone(LONDON).date() + timedelta(days=ahead)

    def at(self, ahead: int, hour: int) -> datetime:
        """That hour of a day ahead, by the clocks of the body."""
        return datetime.combine(self.day(ahead), time(hour), LONDON)

    def window(self, who: str) -> str:
        """What stands in the window that they have open; nothing where none is."""
        view = self.slack.view(f"U0{who}")
        return "\n".join(read(view["blocks"])) if view else ""

    def console(self, who: str) -> Console:
        """Their "Run meeting" screen."""
        return Console(self.slack, f"U0{who}", self.channel)

    async def runs(self, who: str) -> Console:
        """Open "Run meeting" afresh."""
        await self.console(who).open()
        return self.console(who)

    def places(self, who: str) -> tuple[str, ...]:
        """Where they meet the bot: their own messages, and the body's channel if they can see it."""
        world = self.slack.world
        there = world.sees(f"U0{who}", world.channels[self.channel])
        return (self.slack.dm_channel(f"U0{who}"), *((self.channel,) if there else ()))

    async def types(self, who: str, words: str) -> str:
        place = self.places(who)[-1]
        await self.slack.command(f"U0{who}", place, words)
        return self.window(who) or shown(self.slack.messages(place, f"U0{who}")[-1])

    async def taps(self, who: str, action: str, value: Any = None, *, on: str = "") -> str:
        """In the window that is open; `on`: in the message that says so, in the channel or to them alone."""
        user = f"U0{who}"
        if on:
            place, message = await self._with(who, on, action)
            await self.slack.press(user, place, message["ts"], action, value)
        else:
            await self.slack.press_view(user, action, value)
        return self.window(who)

    def choice(self, who: str, label: str) -> str:
        """The value of what their open window offers under these words."""
        view = self.slack.view(f"U0{who}")
        offered = [one for block in view["blocks"] for element in fields(block) for one in element.get("options", ())]
        return next(one["value"] for one in offered if label in one["text"]["text"])

    async def sends(self, who: str, **values: Any) -> str:
        """Fill the open form in and send it off; it must be taken."""
        outcome = await self.slack.submit(f"U0{who}", values)
        assert not outcome.errors, outcome.errors
        return self.window(who)

    async def sends_pages(self, who: str, **values: Any) -> str:
        """Fill in and submit every page of a set-up step."""
        outcome = await submit_pages(self, f"U0{who}", values)
        assert not outcome.errors, outcome.errors
        return self.window(who)

    async def wrong(self, who: str, **values: Any) -> str:
        """Send the open form off, and read what it says at its fields."""
        outcome = await self.slack.submit(f"U0{who}", values)
        assert outcome.errors, f"taken: {self.window(who)}"
        return "\n".join(outcome.errors.values())

    async def told(self, who: str, words: str) -> str:
        """The newest direct message to them that says so."""
        return shown(await self.workspace.told(f"U0{who}", words))

    async def confirmation(self, who: str, words: str) -> str:
        """Wait for the private message that follows a form once it has closed."""

        def find() -> dict[str, Any] | None:
            messages = (message for place in self.places(who) for message in self.slack.messages(place, f"U0{who}"))
            return next((message for message in messages if words in message["text"]), None)

        return shown(await self.workspace.until(find, f"{words!r} for {who}"))

    async def opens_task(self, who: str, words: str) -> None:
        """Press the button on the row that has these words, in the newest message that has one."""
        place, message = await self._with(who, words, "task.open")
        row = next(block for block in message["blocks"] if words in "\n".join(read([block])))
        await self.slack.press(f"U0{who}", place, message["ts"], "task.open", block_id=row["block_id"])

    async def reminded(self, who: str, title: str, due: date, clause: str) -> None:
        """Check that a digest has raised this task of the terms. A digest shows five, so look it up by its key."""
        await self.types(who, "/quorate done")
        name = self.choice(who, title[:40]).split(":")[1]
        await self.leaves(who)
        async with aiohttp.ClientSession() as session, session.get(f"{self.slack.url}/desk/timeline") as response:
            lines = [line for line in (await response.json())["lines"] if line["what"] == "message"]
        sent = [entry for line in lines if line["to"]["id"] == f"U0{who}" for entry in line["why"].get("duties", ())]
        ending = f"due {due}, clause {clause}" if clause else f"due {due}"
        assert any(f": {name} for the" in entry and entry.endswith(ending) for entry in sent), sent

    def heard(self, who: str) -> str:
        """Everything that they were told alone."""
        return "\n".join(shown(message) for message in self.slack.dms(f"U0{who}"))

    async def said(self, words: str) -> str:
        """The newest message in the channel that says so."""
        return shown(await self.workspace.until(lambda: self._in_channel(words), f"{words!r} in the channel"))

    async def explains(self, who: str, words: str) -> str:
        """What stands behind “Explain” on the newest result that says so."""
        explained = await self.taps(who, "decision.explain", on=words)
        await self.leaves(who)
        return explained

    def _in_channel(self, words: str) -> dict[str, Any] | None:
        messages = reversed(self.slack.messages(self.channel, "U0SECRETARY"))
        return next((message for message in messages if words in shown(message)), None)

    async def _with(self, who: str, words: str, action: str) -> tuple[str, dict[str, Any]]:
        """The newest message that says so and has the button; and where it is."""

        def found() -> tuple[str, dict[str, Any]] | None:
            for place in self.places(who):
                for message in reversed(self.slack.messages(place, f"U0{who}")):
                    if words in shown(message) and action in self.slack.actions(message):
                        return place, message
            return None

        return await self.workspace.until(found, f"{action} on {words!r} for {who}")

    async def leaves(self, *who: str) -> None:
        """Close every window that they have open."""
        for user in [f"U0{one}" for one in who] or list(self.slack.world.people):
            while self.slack.view(user):
                try:
                    await self.slack.close(user)
                except DeskError:
                    break

    async def goes_to(self, moment: datetime) -> None:
        """At once: what lies between is done then."""
        state = await self.workspace.move(to=moment.isoformat(), settle=True)
        self.now = datetime.fromisoformat(state["now"])

    async def wakes_on(self, day: date) -> None:
        """At once: reminders are collected at half past seven, and told at eight."""
        for hour in (COLLECTED, MORNING):
            await self.goes_to(datetime.combine(day, hour, LONDON))

    async def days_go_by(self, until: date) -> None:
        """Morning by morning, so that each reminder comes on its day."""
        while (ahead := self.day(1)) <= until:
            await self.wakes_on(ahead)

"""Drive one committee in the Slack simulator: type commands, press buttons, submit forms and move the clock."""

from datetime import UTC, date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import aiohttp

from bot.demo.simulator.errors import SimulatedUserError
from bot.services.agenda.automatic_items import update_agendas
from bot.services.results.write_ups import find_held_batch
from bot.views.components.message_parts import WINDOW
from bot.views.votes.details import CALLBACK_ID
from storage.facts import Act, Meeting
from tests.support.services.world import Query
from tests.support.simulated import list_dms
from tests.support.stories.agenda_check import submit_and_accept
from tests.support.stories.console import Console
from tests.support.stories.forms import read_store, submit_pages
from tests.support.stories.workspace import Workspace, shown
from tests.support.views.reading import read

LONDON = ZoneInfo("Europe/London")
COLLECTED, MORNING = time(7, 45), time(9)


def fields(block: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the elements of a Block Kit block, including its input and accessory."""
    return [*block.get("elements", ()), *(block[name] for name in ("element", "accessory") if name in block)]


class Room:
    """A test driver for one committee's channel.

    `who` is a user ID without its prefix: LEAD is U0LEAD. Most actions return the text that the user then sees.
    """

    def __init__(self, workspace: Workspace, channel: str, now: datetime) -> None:
        self.workspace, self.slack, self.channel, self.now = workspace, workspace.slack, channel, now

    def day(self, ahead: int) -> date:
        """Return the local date `ahead` days from now."""
        return self.now.astimezone(LONDON).date() + timedelta(days=ahead)

    def at(self, ahead: int, hour: int) -> datetime:
        """Return the given local hour, `ahead` days from now."""
        return datetime.combine(self.day(ahead), time(hour), LONDON)

    def window(self, who: str) -> str:
        """Return the text of the user's open modal, or an empty string if there is none."""
        return self.workspace.window(f"U0{who}")

    def console(self, who: str) -> Console:
        """Return a driver for the user's "Run meeting" screen."""
        return Console(self.slack, f"U0{who}", self.channel)

    async def runs(self, who: str) -> Console:
        """Open "Run meeting" for the user and return its driver."""
        await self.console(who).open()
        return self.console(who)

    def places(self, who: str) -> tuple[str, ...]:
        """Return the user's direct message channel, then the committee's channel if they can see it."""
        world = self.slack.world
        sees_channel = world.sees(f"U0{who}", world.channels[self.channel])
        return (self.slack.dm_channel(f"U0{who}"), *((self.channel,) if sees_channel else ()))

    async def types(self, who: str, words: str) -> str:
        """Send a slash command, and return the text of the open modal or else the latest message."""
        place = self.places(who)[-1]
        await self.slack.command(f"U0{who}", place, words)
        return self.window(who) or shown(self.slack.messages(place, f"U0{who}")[-1])

    async def taps(self, who: str, action: str, value: Any = None, *, on: str = "") -> str:
        """Press a button in the open modal or, if `on` is given, in the newest message containing that text."""
        user = f"U0{who}"
        if on:
            place, message = await self._find_message_with_button(who, on, action)
            await self.slack.press(user, place, message["ts"], action, value)
        else:
            await self.slack.press_view(user, action, value)
        return self.window(who)

    def choice(self, who: str, label: str) -> str:
        """Return the value of the first option in the user's open modal whose text contains `label`."""
        view = self.slack.view(f"U0{who}")
        options = [
            option for block in view["blocks"] for element in fields(block) for option in element.get("options", ())
        ]
        return next(option["value"] for option in options if label in option["text"]["text"])

    async def sends(self, who: str, **values: Any) -> str:
        """Submit the open form, assert that it was accepted, and return the text of any modal left open."""
        outcome = await submit_and_accept(self.slack, f"U0{who}", values)
        assert not outcome.errors, outcome.errors
        return self.window(who)

    async def changes_details(self, who, day, **values):
        """Change the details of the terms of reference from this ISO date, and return the review."""
        await self.types(who, "/quorate terms")
        await self.taps(who, "setup.to.blanks")
        await self.sends_pages(who, **values)
        return await self.sends(who, holds_from=day, agreed="The last meeting")

    async def sends_pages(self, who: str, **values: Any) -> str:
        """Fill in and submit every page of a set-up step."""
        outcome = await submit_pages(self, f"U0{who}", values)
        assert not outcome.errors, outcome.errors
        return self.window(who)

    async def wrong(self, who: str, **values: Any) -> str:
        """Submit the open form, assert that it was rejected, and return its field errors."""
        outcome = await self.slack.submit(f"U0{who}", values)
        assert outcome.errors, f"taken: {self.window(who)}"
        return "\n".join(outcome.errors.values())

    async def told(self, who: str, words: str) -> str:
        """Wait for a direct message to the user that contains `words`, and return its text."""
        return shown(await self.workspace.told(f"U0{who}", words))

    async def reads(self, who: str, words: str) -> str:
        """Open the confidential message that has `words`, close it again, and return its text."""
        text = await self.workspace.told_in_confidence(f"U0{who}", words)
        await self.leaves(who)
        return text

    async def taps_in_confidence(self, who: str, action: str, *, on: str) -> None:
        """Open the confidential message that has this text and button, press the button, and close the window."""
        await self.workspace.answer_in_confidence(f"U0{who}", on, action)
        if (self.slack.view(f"U0{who}") or {}).get("callback_id") in (WINDOW, CALLBACK_ID):
            await self.leaves(who)

    async def confirmation(self, who: str, words: str) -> str:
        """Wait for the private message that follows a form once it has closed."""

        def find() -> dict[str, Any] | None:
            messages = (message for place in self.places(who) for message in self.slack.messages(place, f"U0{who}"))
            return next((message for message in messages if words in message["text"]), None)

        return shown(await self.workspace.until(find, f"{words!r} for {who}"))

    async def opens_task(self, who: str, words: str) -> None:
        """Press the button on the row that has these words, in the newest message that has one."""
        place, message = await self._find_message_with_button(who, words, "task.open")
        row = next(block for block in message["blocks"] if words in "\n".join(read([block])))
        await self.slack.press(f"U0{who}", place, message["ts"], "task.open", block_id=row["block_id"])

    async def reminded(self, who: str, title: str, due: date, clause: str) -> None:
        """Assert that a digest reminded the user of this task. A digest shows only five, so look it up by key."""
        await self.types(who, "/quorate done")
        name = self.choice(who, title[:40]).split(":")[1]
        await self.leaves(who)
        async with aiohttp.ClientSession() as session, session.get(f"{self.slack.url}/desk/timeline") as response:
            lines = [line for line in (await response.json())["lines"] if line["what"] == "message"]
        sent = [entry for line in lines if line["to"]["id"] == f"U0{who}" for entry in line["why"].get("duties", ())]
        ending = f"due {due}, clause {clause}" if clause else f"due {due}"
        assert any(f": {name} for the" in entry and entry.endswith(ending) for entry in sent), sent

    async def books(self, day: date) -> None:
        """Add an ordinary meeting to the committee's calendar."""

        def add(tx, _):
            body, held_at = tx.body_in_channel(self.channel).id, datetime.combine(day, MORNING, LONDON).astimezone(UTC)
            tx.add(Meeting(team=tx.team, id=tx.new_id(), body=body, kind="ordinary", held_at=held_at, zone=LONDON.key))
            update_agendas(tx, body)

        act = Act(team=await read_store(self.workspace, lambda tx: tx.team), person="", request="", via="scheduler")
        await self.workspace.demo.bot.store.run(add, Query(act=act))

    async def had_on_agenda(self, title: str, due: date) -> None:
        """Assert that Quorate put the business that is due on this day on an agenda."""
        items = await read_store(self.workspace, lambda tx: tx.task_items(tx.body_in_channel(self.channel).id))
        assert any(item.title.startswith(title) and item.task.endswith(str(due)) for item in items), items

    def heard(self, who: str) -> str:
        """Return the text of all direct messages sent to the user."""
        return "\n".join(shown(message) for message in list_dms(self.slack, f"U0{who}"))

    async def said(self, words: str) -> str:
        """Wait for a channel message that contains `words`, and return the text of the newest."""
        return shown(await self.workspace.until(lambda: self._find_in_channel(words), f"{words!r} in the channel"))

    async def explains(self, who: str, words: str) -> str:
        """Return the explanation of the newest result that contains `words`."""
        explained = await self.opens_result(who, words)
        await self.leaves(who)
        return explained

    async def opens_result(self, who: str, words: str) -> str:
        """Open a result from its message. One that waits for its meeting's summary is opened by its reference."""
        headline, _, title = words.rpartition(": ")

        def find_held(tx):
            meeting = tx.sitting_now(tx.body_in_channel(self.channel).id)
            motions = (tx.decision(tabled.decision) for tabled in (tx.tabled_at(meeting) if meeting else ()))
            return next((row.ref for row in motions if row.title.endswith(title) and find_held_batch(tx, row)), "")

        if not (ref := await read_store(self.workspace, find_held)):
            return await self.taps(who, "decision.explain", on=words)
        explained = await self.types(who, f"/quorate explain {ref}")
        assert headline in explained, explained
        return explained

    def _find_in_channel(self, words: str) -> dict[str, Any] | None:
        messages = reversed(self.slack.messages(self.channel, "U0SECRETARY"))
        return next((message for message in messages if words in shown(message)), None)

    async def _find_message_with_button(self, who: str, words: str, action: str) -> tuple[str, dict[str, Any]]:
        """Wait for a message that contains `words` and the button `action`. Return its channel and the message."""

        def found() -> tuple[str, dict[str, Any]] | None:
            for place in self.places(who):
                for message in reversed(self.slack.messages(place, f"U0{who}")):
                    if words in shown(message) and action in self.slack.actions(message):
                        return place, message
            return None

        return await self.workspace.until(found, f"{action} on {words!r} for {who}")

    async def leaves(self, *who: str) -> None:
        """Close all open modals of these users, or of everyone if none is named."""
        for user in [f"U0{name}" for name in who] or list(self.slack.world.people):
            while self.slack.view(user):
                try:
                    await self.slack.close(user)
                except SimulatedUserError:
                    break

    async def goes_to(self, moment: datetime) -> None:
        """Move the clock to `moment` in one step, and wait for the jobs that became due."""
        state = await self.workspace.move(to=moment.isoformat(), settle=True)
        self.now = datetime.fromisoformat(state["now"])

    async def wakes_on(self, day: date) -> None:
        """Move the clock to 9am on `day`, stopping at 7:45am so that reminders are queued before they are sent."""
        for hour in (COLLECTED, MORNING):
            await self.goes_to(datetime.combine(day, hour, LONDON))

    async def days_go_by(self, until: date) -> None:
        """Advance one morning at a time, so that each reminder is sent on its own day."""
        while (ahead := self.day(1)) <= until:
            await self.wakes_on(ahead)

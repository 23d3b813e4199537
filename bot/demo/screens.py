"""Use a private demo as its people would, and write the forms and screens that it shows to a JSON file.

`quorate doctor --live` runs this in a process of its own, without any of the installation's settings.
"""

import asyncio
import json
import sys
from collections.abc import Awaitable, Iterator
from contextlib import AsyncExitStack, suppress
from pathlib import Path
from typing import Any

from bot.delivery import outbox
from bot.demo.app import Demo
from bot.demo.history import SECRETARY, Cast
from bot.demo.simulator.blocks.elements import elements_of, options_of
from bot.demo.simulator.errors import Json, SimulatedUserError
from bot.views.components.help import GROUPS

CHANNEL, NEW_CHANNEL = "C0CLUSTER", "C0BOARD"
CHAIR, MEMBER = "U0LEAD", "U0DENTAL"
SETUP_PAGES = 5
"""The pages of set-up after the first, all of which can be submitted as they open."""
WRITE_UP_DELAY_SECONDS = 24 * 3600
ANSWER_SECONDS = 30.0
"""Longer than Slack allows, so that a slow machine collects the same screens."""


class ScreenCollector:
    """Keeps one example of each layout of each form, Home tab and message."""

    def __init__(self, demo: Demo) -> None:
        self.demo, self.slack = demo, demo.rehearsal
        self.cast = Cast(demo.bot.store, self.slack.world.team_id, demo.clock)
        self.screens: dict[tuple[str, frozenset[str]], Json] = {}
        self._pressed: set[tuple[str, str]] = set()

    async def collect(self) -> list[Json]:
        self.slack.deliveries.deadline_seconds = ANSWER_SECONDS
        await self._visit_homes()
        for command in (verb for verbs in GROUPS.values() for verb in verbs):
            await self._type(MEMBER if command in GROUPS["stand-in"] else CHAIR, command)
        await self._keep_messages()
        await self._hold_meeting()
        await self._keep_messages()
        await self._write_up_meeting()
        await self._set_up_committee()
        return list(self.screens.values())

    async def _hold_meeting(self) -> None:
        cast = self.cast
        await cast.choose_committee("cluster")
        await cast.call_meeting(CHAIR, 20, time="14:00", place="Health centre")
        await cast.add_item(SECRETARY, "Falls prevention")
        await self._type(SECRETARY, "agenda")
        await cast.reach_meeting()
        await self._type(CHAIR, "run", explore=False)
        await cast.start_meeting()
        await self._type(CHAIR, "run", explore=False)
        await cast.put_motion(title="Referral forms", text="That all practices use one form.", consensus="vote")
        await self._type(CHAIR, "run")
        await cast.close_meeting()
        await self._visit_homes()
        await self._type(SECRETARY, "minutes")

    async def _write_up_meeting(self) -> None:
        await self.cast.call_meeting(CHAIR, 20, time="14:00", place="Health centre")
        await self.cast.add_item(SECRETARY, "Winter plan")
        await self.cast.reach_meeting()
        await self.slack.clock.move({"seconds": WRITE_UP_DELAY_SECONDS, "settle": True})
        await self._act(SECRETARY, self.slack.command(SECRETARY, CHANNEL, "/quorate run"))
        await self._act(SECRETARY, self.slack.press_view(SECRETARY, "console.everyone"))
        await self._act(SECRETARY, self.slack.submit(SECRETARY))  # Start meeting leads to the agenda.
        await self._act(SECRETARY, self.slack.submit(SECRETARY))  # Close meeting asks about the untouched items.
        self.slack.stage.modals.clear(SECRETARY)
        await self._type(SECRETARY, "run")

    async def _set_up_committee(self) -> None:
        world = self.slack.world
        world.join(world.channels[NEW_CHANNEL], world.app.bot_user)
        await self._act(SECRETARY, self.slack.command(SECRETARY, NEW_CHANNEL, "/quorate setup"))
        answers = {"source": "council", "name": "Sample Council", "channel": NEW_CHANNEL}
        await self._act(SECRETARY, self.slack.submit(SECRETARY, answers))
        for _ in range(SETUP_PAGES):
            await self._act(SECRETARY, self.slack.submit(SECRETARY))

    async def _visit_homes(self) -> None:
        for user in (MEMBER, CHAIR, SECRETARY):
            await self._act(user, self.slack.home(user))
            if (home := self.slack.stage.modals.homes.get(user)) is not None:
                self._keep("Home", "view", home.given)
                for block, action in self._list_new_actions(home.blocks):
                    await self._act(user, self.slack.press_view(user, action, block_id=block, home=True))
                    await self._explore(user)

    async def _type(self, user: str, command: str, *, explore: bool = True) -> None:
        await self._act(user, self.slack.command(user, CHANNEL, f"/quorate {command}"))
        if explore:
            await self._explore(user)
        self.slack.stage.modals.clear(user)

    async def _explore(self, user: str) -> None:
        """Try each control of the top modal that has not been tried elsewhere, and then close the modal."""
        modals = self.slack.stage.modals
        if (view := modals.top(user)) is None:
            return
        shown = view.given
        for block, action in self._list_new_actions(view.blocks):
            await self._act(user, self.slack.press_view(user, action, block_id=block))
            if modals.top(user) is not view:
                await self._explore(user)
            if modals.top(user) is not view:
                return
            modals.update(view, shown)
        modals.close(user)

    def _list_new_actions(self, blocks: list[Json]) -> Iterator[tuple[str | None, str]]:
        """Yield each untried action. One row of a list stands for all, but each rule has its own form and block."""
        for block in blocks:
            for _, element in elements_of(block) if block["type"] != "input" else ():
                options = [option["value"].partition("|") for option in options_of(element)]
                commands = [name for name, separator, _ in options if separator]
                for action in [element["action_id"]] if element["type"] == "button" else commands:
                    rule = element["value"].partition(":")[2] if action == "rules.change" else ""
                    key = (action, rule)
                    if key not in self._pressed and not action.startswith("language."):
                        self._pressed.add(key)
                        yield block["block_id"] if rule else None, action

    async def _act(self, user: str, action: Awaitable[object]) -> None:
        with suppress(SimulatedUserError):  # An earlier button may have removed this one.
            await action
        if (view := self.slack.stage.modals.top(user)) is not None:
            self._keep(f"“{view.given['title']['text']}” ({view.given.get('callback_id')})", "view", view.given)

    async def _keep_messages(self) -> None:
        await self.slack.clock.move({"seconds": 0, "settle": True})
        for channel in self.slack.world.channels.values():
            for message in channel.messages.values():
                kind = (message.metadata or {}).get("event_payload", {}).get("kind")
                if kind and message.blocks:
                    self._keep(f"Message ({kind})", "message", {"blocks": message.blocks})

    def _keep(self, name: str, argument: str, payload: Json) -> None:
        screen = {"name": name, "argument": argument, "payload": payload}
        self.screens.setdefault((name, frozenset(_list_types(payload))), screen)


def _list_types(node: Any) -> Iterator[str]:
    """Yield the type of every block and element."""
    if isinstance(node, dict):
        yield node.get("type", "")
    if isinstance(node, dict | list):
        for child in node.values() if isinstance(node, dict) else node:
            yield from _list_types(child)


async def _write_screens(file: Path) -> None:
    outbox.CHANNEL_PACE_SECONDS = 0.0  # The simulator has no limit on posting.
    async with AsyncExitStack() as stack:
        demo = Demo(port=0, bot_port=0, database=f"sqlite:///{file.with_suffix('.db')}")
        await demo.start(stack)
        screens = await ScreenCollector(demo).collect()
    await asyncio.to_thread(file.write_text, json.dumps(screens), encoding="utf-8")


if __name__ == "__main__":
    asyncio.run(_write_screens(Path(sys.argv[1])))

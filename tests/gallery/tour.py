"""Follow the demo's decision from vote to minutes, and collect every screen that people can reach on the way."""

import json
from contextlib import suppress
from pathlib import Path
from unittest.mock import patch

from bot.delivery import outbox
from bot.demo.simulator.errors import SimulatedUserError
from bot.views.components.help import GROUPS, UNLISTED
from tests.gallery.screens import Screen, from_view
from tests.support.stories.console import Console
from tests.support.stories.workspace import CHANNEL, Workspace, open_prepared_workspace
from tests.support.views.reading import buttons

MEMBER, CHAIR, SECRETARY, DEPUTY, OUTSIDER = "U0DENTAL", "U0LEAD", "U0SECRETARY", "U0ALTERNATE1", "U0ALTERNATE2"
ROLES = {MEMBER: "member", CHAIR: "Chair", SECRETARY: "secretary", DEPUTY: "deputy", OUTSIDER: "no committee"}
COMMANDS = (
    *(verb for verbs in GROUPS.values() for verb in verbs if verb not in {*UNLISTED, "move"}),
    "help all",
    "xyz",
)
MEMBERS_COMMANDS = ("help", "vote", "declare", "away", "meetings", "decisions", "todo", "status", "explain", "new")
VOTERS = ("U0PHARMACY", DEPUTY, "U0DEVELOPMENTMANAGER", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH")


class Tour:
    def __init__(self, workspace: Workspace) -> None:
        self.workspace, self.slack = workspace, workspace.slack
        self.screens: dict[str, Screen] = {}

    def keep(self, screen: Screen) -> None:
        content = [{key: value for key, value in block.items() if key != "block_id"} for block in screen.blocks]
        self.screens.setdefault(json.dumps(content, sort_keys=True), screen)

    async def collect_messages(self, note: str) -> None:
        await self.workspace.move(seconds=1, settle=True)
        for channel in self.slack.world.channels.values():
            for message in channel.messages.values():
                kind = (message.metadata or {}).get("event_payload", {}).get("kind")
                if kind and message.blocks:
                    self.keep(Screen(kind=kind, note=note, surface="message", blocks=message.blocks, text=message.text))

    async def collect_modals(self, user: str, note: str) -> None:
        while view := self.slack.view(user):
            self.keep(from_view(view, note))
            await self.slack.close(user)

    async def type(self, user: str, command: str) -> None:
        before = {message["ts"] for message in self.slack.messages(CHANNEL, user)}
        await self.slack.command(user, CHANNEL, f"/quorate {command}")
        for message in self.slack.messages(CHANNEL, user):
            if message["ts"] not in before and message.get("ephemeral"):
                blocks = message["blocks"] or [{"type": "section", "text": {"type": "mrkdwn", "text": message["text"]}}]
                self.keep(Screen(kind=f"/quorate {command}", note=ROLES[user], surface="answer", blocks=blocks))
        await self.collect_modals(user, f"{ROLES[user]}, /quorate {command}")

    async def visit_home(self, user: str, stage: str) -> None:
        """Collect Home, and whatever its buttons and menus open. Votes are left out, because they act at once."""
        home = await self.slack.home(user)
        self.keep(from_view(home, f"{ROLES[user]}, {stage}"))
        for action in dict.fromkeys(button["action_id"] for button in buttons(home["blocks"])):
            if not action.startswith(("vote.", "language.")):
                with suppress(SimulatedUserError):  # An earlier button may have finished the task.
                    await self.slack.press_view(user, action, home=True)
                await self.collect_modals(user, f"{ROLES[user]}, from Home")

    async def look_around(self, stage: str, *, all_commands: bool = False) -> None:
        await self.collect_messages(stage)
        for command in COMMANDS if all_commands else ():
            await self.type(CHAIR, command)
            await self.type(SECRETARY, command)
        for command in MEMBERS_COMMANDS:
            await self.type(MEMBER, command)
        for user in ROLES:
            await self.visit_home(user, stage)

    async def move(self, label: str) -> None:
        await self.workspace.move(to=(await self.workspace.moments("label"))[label], settle=True)

    async def run(self) -> None:
        await self.look_around("vote open", all_commands=True)
        await self.type(OUTSIDER, "help")
        await self.workspace.tap("U0OPTOMETRY", "away.open")
        assert not (await self.slack.submit("U0OPTOMETRY", {"person": DEPUTY})).errors
        await self.collect_messages("deputy asked")
        await self.workspace.answer(DEPUTY, "Can you deputise", "alternate.accept")
        await self.visit_home(DEPUTY, "deputising")
        await self.workspace.tap(MEMBER, "conflict.declare")
        assert not (await self.slack.submit(MEMBER, {"kind": "financial", "nature": "I let the room."})).errors
        for voter in (*VOTERS, OUTSIDER):
            await self.workspace.tap(voter, "vote.for")
        await self.collect_messages("interest declared")
        await self.workspace.answer(CHAIR, "I let the room", "conflict.rule.speak")
        await self.collect_messages("interest ruled on")
        await self.move("To the deadline")
        await self.look_around("vote closed")
        await self.move("To the next meeting (cluster)")
        await self.slack.command(CHAIR, CHANNEL, "/quorate run")
        await self.collect_modals(CHAIR, "meeting about to start")
        console = Console(self.slack, CHAIR, CHANNEL)
        await console.start()
        self.keep(from_view(console.view, "declarations"))
        await console.open_business()
        await self.collect_modals(CHAIR, "meeting started")
        await self.look_around("during the meeting")
        await self.slack.command(CHAIR, CHANNEL, "/quorate run")
        await self.slack.press_view(CHAIR, "meeting.close")
        assert not (await self.slack.submit(CHAIR, {"confirmed": "yes"})).errors
        await self.collect_modals(CHAIR, "meeting closed")
        await self.look_around("after the meeting")


async def take_tour(folder: Path) -> list[Screen]:
    with patch.object(outbox, "CHANNEL_PACE_SECONDS", 0.0):
        async with open_prepared_workspace(folder) as workspace:
            tour = Tour(workspace)
            await tour.run()
    return list(tour.screens.values())

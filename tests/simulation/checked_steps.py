"""Take one step at a time in the simulator, wait for its effects, and check them."""

from __future__ import annotations

import asyncio
import json
import logging
import sqlite3
from collections.abc import AsyncIterator, Awaitable
from contextlib import ExitStack, asynccontextmanager, closing
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import patch

from structlog.testing import capture_logs

from bot import app
from bot.delivery import outbox, rate_limit
from bot.handlers import listeners
from bot.handlers.core.context import HandlerContext
from bot.rules.facts.findings import Refusal
from bot.services.common.permissions import PERMISSIONS
from bot.slack_simulator.errors import DeskError
from bot.views.components import pages
from tests.log_guard import is_fault
from tests.simulation.parts import MARKER, Parts
from tests.simulation.screens import HOME, MODAL, Button, Screen, Screens, list_buttons
from tests.stories.workspace import Workspace, open_prepared_workspace
from tests.waiting import TIMEOUT_SECONDS

NO_PERMISSION = {permission.otherwise for permission in PERMISSIONS.values()} | {
    *("may-not-call", "may-not-close", "may-not-open", "may-not-ratify", "no-seat")
}
OPEN_TO_ANYONE = (
    *("person:", "language:", "calendar-address:", "browser:", "account:"),
    *("alternate:answered", "action:done", "ballot:objected", "objection:withdrawn", "count:denied"),
)
"""Events that need no part: personal settings, answering what one was asked, and objecting to a record in one's name."""
ROUTINE_REFUSALS = {"hash_conflict", "already_in_channel"}
"""Slack's answers that Quorate expects in normal use."""


class Fault(NamedTuple):
    """`summary` is the same each time that a fault recurs. `step` counts from 1."""

    summary: str
    step: int
    detail: str


@dataclass
class Effects:
    """What a step caused: the audit events of the person's own acts, and the codes of any refusals."""

    events: list[str] = field(default_factory=list)
    refusals: set[str] = field(default_factory=set)


class CheckedSteps:
    """A workspace in which every step is logged and checked."""

    def __init__(
        self, workspace: Workspace, desk: HandlerContext, database: sqlite3.Connection, logs: list[Any]
    ) -> None:
        self.workspace, self.slack, self.database = workspace, workspace.slack, database
        self.desk, self.screens = desk, Screens(self.slack)
        self.parts = Parts(database, workspace.demo.clock.now())
        self.log: list[str] = []
        self.faults: list[Fault] = []
        self.actions: set[str] = set()
        self.forms: set[str] = set()
        self.requests: dict[tuple[str, str], list[Button]] = {}
        """The primary or only button of each direct message, by action and value."""
        self.effects = Effects()
        self.history: list[Effects] = []
        self._logs = logs
        self._public: set[str] = set()
        self._fresh: set[tuple[str, str]] = set()
        self._last_event = database.execute("SELECT max(rowid) FROM events").fetchone()[0]

    def report(self, summary: str, detail: str = "") -> None:
        self.faults.append(Fault(summary, len(self.log), detail))

    async def type(self, person: str, channel: str, text: str) -> None:
        await self.take(person, f"types {text} in {channel}", self.slack.command(person, channel, text))

    async def open_home(self, person: str) -> Screen:
        await self.take(person, "opens Home", self.slack.home(person))
        home = self.screens.get_home(person)
        self._fresh.add(home[:2])
        return home

    async def submit(self, person: str, values: dict[str, Any]) -> dict[str, str]:
        """Submit the open form, and return its errors by block ID."""
        name = self.slack.view(person)["callback_id"]
        outcome = await self.take(person, f"submits {name} {values}", self.slack.submit(person, values))
        errors = outcome.errors if outcome else {}
        self.log[-1] += f" {errors}" if errors else ""
        return errors

    async def close_all(self, person: str) -> None:
        async def close() -> None:
            while self.slack.view(person):
                await self.slack.close(person)

        if self.slack.view(person):
            await self.take(person, "closes every modal", close())

    async def press(self, person: str, button: Button) -> None:
        screen, choice = button.screen, (button.action, button.value)
        is_fresh = screen.is_private and screen[:2] in self._fresh
        if screen.place in {HOME, MODAL}:
            where = screen.title
            action = self.slack.press_view(person, *choice, block_id=button.block, home=screen.place == HOME)
        else:
            where = "a message"
            action = self.slack.press(person, screen.place, screen.id, *choice, block_id=button.block, state={})
        await self.take(person, f"presses {button.name} ({button.value}) on {screen.title[:70]!r}", action)
        if is_fresh:
            for code in sorted(self.effects.refusals & NO_PERMISSION):
                self.report(f"offered but refused: {button.name} on {where}, {code}")

    async def take(self, person: str, description: str, action: Awaitable[Any]) -> Any:
        """Take a step and check it. `person` is empty if time passes."""
        self.log.append(f"{person} {description}".strip())
        self.effects, result = Effects(), None
        self.history.append(self.effects)
        try:
            result = await action
        except DeskError as error:
            self.report(f"step failed: {error}")
        await self.settle()
        before, self.parts = self.parts, Parts(self.database, self.workspace.demo.clock.now())
        screens = self.screens.take_new()
        self._check_errors()
        self._check_changes(person, before)
        self._check_reading(screens, before)
        self._remember(screens, has_changed=not person or bool(self.effects.events))
        if effects := [*self.effects.events, *sorted(self.effects.refusals)]:
            self.log[-1] += f" -> {', '.join(effects)}"
        return result

    async def settle(self) -> None:
        """Wait until the handlers have finished and every message that is due has been sent."""
        bot = self.workspace.demo.bot
        async with asyncio.timeout(TIMEOUT_SECONDS):
            await self.slack.settled()
            await self.desk.wait_for_background_tasks()
            while (await bot.store.backlog(await bot.store.now()))[0] or bot.delivery.under_way:  # noqa: ASYNC110
                await asyncio.sleep(0.01)

    def _remember(self, screens: list[Screen], *, has_changed: bool) -> None:
        if has_changed:
            self._fresh.clear()
        self._fresh.update(screen[:2] for screen in screens)
        for button in list_buttons(*(screen for screen in screens if screen.place.startswith("D"))):
            if button.is_primary or len(list_buttons(button.screen)) == 1:
                self.requests.setdefault((button.name, button.value), []).append(button)

    def _check_errors(self) -> None:
        for line in self._logs:
            if is_fault(line["log_level"], line["event"]):
                self.report(f"logged: {line['event']}, {type(line.get('exc_info')).__name__}", str(line))
        self._logs.clear()
        while self.slack.ledger.refusals:
            refusal = self.slack.ledger.refusals.popleft()
            if refusal.code not in ROUTINE_REFUSALS:
                self.report(f"Slack refused: {refusal.method}, {refusal.code}", str(refusal.detail or ""))

    def _check_changes(self, person: str, before: Parts) -> None:
        query = "SELECT rowid, * FROM events WHERE rowid > ? ORDER BY rowid"
        events = self.database.execute(query, (self._last_event,)).fetchall()
        for event in events:
            self._last_event = event["rowid"]
            kind, body = event["type"].removeprefix("slack:"), event["origin"].rpartition("/")[2]
            actor = (json.loads(event["bytes"]).get("actor") or {}).get("user")
            if not person or actor != person or kind.endswith((":refused", ":remembered")):
                continue
            self.effects.events.append(kind)
            # Later events are consequences of the first, such as a vote that closes.
            needs_part = not self.effects.events[0].startswith(OPEN_TO_ANYONE) and before.group_by_kind(body)
            if needs_part and not before.has_part(person, body, event["decision"]):
                self.report(f"changed without a part: {kind}", person)

    def _check_reading(self, screens: list[Screen], before: Parts) -> None:
        self._public |= self.parts.list_public_markers()
        readers, earlier = self.parts.map_readers(), before.map_readers()
        for screen in screens:
            for marker in sorted(set(MARKER.findall(screen.content)) & readers.keys() - self._public):
                if others := set(screen.readers) - readers[marker] - earlier.get(marker, set()):
                    where = screen.title if screen.place in {HOME, MODAL} else "a message"
                    self.report(f"read without a part: {where}", f"{sorted(others)} saw {marker}: {screen.title[:120]}")


@asynccontextmanager
async def open_checked_workspace(folder: Path) -> AsyncIterator[CheckedSteps]:
    """Start the demo with no limit on the rate of messages."""
    with ExitStack() as stack:
        logs = stack.enter_context(capture_logs())
        limits = {"MESSAGES_PER_SECOND": 1e6, "MAX_BURST": 1e6, "MAX_UPDATES": 10**6}
        stack.enter_context(patch.multiple(rate_limit, **limits))
        stack.enter_context(patch.object(outbox, "CHANNEL_PACE_SECONDS", 0.0))
        create_app = stack.enter_context(patch.object(app, "create_bolt_app", wraps=app.create_bolt_app))
        async with open_prepared_workspace(folder) as workspace:
            path = workspace.demo.database.partition(":///")[2]
            database = stack.enter_context(closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)))
            database.row_factory = sqlite3.Row
            steps = CheckedSteps(workspace, create_app.call_args.args[0], database, logs)
            _watch(steps, stack)
            await steps.take("", "The demo starts", steps.settle())
            yield steps


def _watch(steps: CheckedSteps, stack: ExitStack) -> None:
    """Note which handlers are reached, what they refuse, and any wording that is missing."""

    def spy(owner: Any, name: str, note: Any) -> None:
        original = getattr(owner, name)

        def call(first: Any, *args: Any, **kwargs: Any) -> Any:
            note(first)
            return original(first, *args, **kwargs)

        stack.enter_context(patch.object(owner, name, call))

    def note_result(result: object) -> None:
        if isinstance(result, Refusal):
            steps.effects.refusals.add(result.finding.code)

    spy(listeners, "find_action_handler", lambda interaction: steps.actions.add(interaction.name))
    spy(listeners, "find_view_handler", lambda interaction: steps.forms.add(interaction.name))
    spy(steps.desk, "answered", note_result)
    spy(pages, "refusal", lambda finding: steps.effects.refusals.add(finding.code))
    spy(logging.getLogger("bot.text.words"), "handle", lambda record: steps.report(f"logged: {record.getMessage()}"))

"""Take one step at a time in the simulator, wait for its effects, and check them."""

import asyncio
import json
import logging
import sqlite3
import sys
import time
import traceback
from collections.abc import AsyncIterator, Awaitable
from contextlib import AsyncExitStack, ExitStack, asynccontextmanager, closing
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from itertools import count
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import AsyncMock, Mock, patch

from structlog.testing import capture_logs

from bot import app
from bot.delivery import outbox, rate_limits
from bot.demo.app import Demo
from bot.demo.simulator.errors import SimulatedUserError
from bot.handlers import listeners
from bot.handlers.core.context import HandlerContext
from bot.jobs import periodic
from bot.rules.facts.findings import Refusal
from bot.rules.terms.reading import read_terms
from bot.services.checks.fields import FieldErrors
from bot.services.checks.permissions import PERMISSIONS
from bot.views.components import pages
from storage.database import sqlite_file
from storage.store import Store
from tests.simulation.agreement import AgreementCheck
from tests.simulation.fresh_messages import FreshMessages
from tests.simulation.invariants import check_money, check_permissions_to_spend
from tests.simulation.lifted_bars import BarCheck
from tests.simulation.model_committees import add_to_demo
from tests.simulation.parts import MARKER, Meeting, Parts
from tests.simulation.screens import HOME, MODAL, Button, Screen, Screens, list_buttons
from tests.support.databases import sqlite_url
from tests.support.log_guard import is_fault
from tests.support.stories.workspace import Workspace

NO_PERMISSION = {permission.otherwise for permission in PERMISSIONS.values()} | {
    *("may-not-call", "may-not-close", "may-not-open", "may-not-ratify", "no-seat")
}
OPEN_TO_ANYONE = (
    *("person:", "language:", "calendar-address:", "browser:", "account:", "paper:issued"),
    "alternate:confirmation",  # A member who has left can still say whom they sent to a past meeting.
    *("alternate:answered", "action:done", "ballot:objected", "objection:withdrawn", "count:denied"),
    *("conflict:in-error-asked", "item-conflict:in-error-asked", "disclosure:withheld", "disclosure:allowed"),
)
"""Events that need no part: settings, downloads, answering what one was asked, and objecting to one's own record."""
OPTIONAL = {
    *("ruling.change", "ruling.change-part", "ruling.extend", "conflict.in-error", "duty.undo", "task.remind"),
    *("alternate.send", "stand-in.name", "away.open", "mandate.end", "away.cancel", "away.back", "proxy.revoke"),
}
"""Buttons that undo something, chase someone else or offer a deputy. No one is waiting for them to be pressed."""
WHICH_MEETING = "Which meeting?"
"""The reply that asks which meeting a typed command is about. It offers nothing that the person did not ask for."""
BY_THE_PARENT = ("report:answered", "handover:", "appointment:")
"""The planning group answers the cluster's reports, and appoints its signatory."""
ROUTINE_REFUSALS = {"hash_conflict", "already_in_channel"}
"""Slack's answers that Quorate expects in normal use."""
MAX_STEP_SECONDS = 600
STEP_SECONDS = 0.3
"""Simulated time passes only when nothing else can run, so this wait outlasts all the work that a step causes."""


def read_clock() -> datetime:
    return datetime.fromtimestamp(time.time(), UTC)


class Fault(NamedTuple):
    """`summary` is the same each time that a fault recurs. `step` counts from 1."""

    summary: str
    step: int
    detail: str


@dataclass
class Effects:
    """What a step caused: the audit events of the person's own acts, the codes of any refusals, and new screens."""

    events: list[str] = field(default_factory=list)
    refusals: set[str] = field(default_factory=set)
    screens: list[Screen] = field(default_factory=list)


class CheckedSteps:
    """A workspace in which every step is logged and checked."""

    messages: FreshMessages

    def __init__(
        self, workspace: Workspace, context: HandlerContext, database: sqlite3.Connection, logs: list[Any], parts: Parts
    ) -> None:
        self.workspace, self.slack, self.database = workspace, workspace.slack, database
        self.context, self.screens = context, Screens(self.slack)
        self.parts, self.now = parts, read_clock
        self.agreement = AgreementCheck(context.store, self.slack, workspace.demo.mailbox.letters, self.parts.has_part)
        self._bars = BarCheck(context.store, database, self.slack.world.team_id)
        self.log: list[str] = []
        self.faults: list[Fault] = []
        self.actions: set[str] = set()
        self.forms: set[str] = set()
        self.on_current_screens: set[str] = set()
        """The actions, and forms with a `+`, that were reached on a screen that today's code drew."""
        self._kept: list[list[Any]] = []
        self._in_use: list[Any] = []
        self.requests: dict[tuple[str, str], list[Button]] = {}
        """The primary or only button of each direct message, by action and value."""
        self.answered: set[tuple[str, str, str]] = set()
        """The message, action and value of each button that has recorded something, itself or through its form."""
        self._last_pressed: dict[str, tuple[str, str, str]] = {}
        self.effects = Effects()
        self.history: list[Effects] = []
        self._logs = logs
        self._markers, self._are_jobs_due = count(1), True
        self._fresh: set[tuple[str, str]] = set()
        self._last_event = database.execute("SELECT max(rowid) FROM events").fetchone()[0]

    def report(self, summary: str, detail: str = "") -> None:
        self.faults.append(Fault(summary, len(self.log), detail))

    def accept_kept_screen(self) -> Screen:
        """Return the screen that was just planted. It is neither fresh nor a request that must be finished."""
        (screen,) = self.screens.take_new()
        self._fresh.discard(screen[:2])
        self._kept.append(screen.blocks)
        return screen

    def note_reached(self, names: set[str], name: str) -> None:
        names.add(name)
        if not any(self._in_use is blocks for blocks in self._kept):
            self.on_current_screens.add(f"{name}+" if names is self.forms else name)

    def make_marker(self) -> str:
        return f"zq{next(self._markers)}x"

    async def pass_time(self, period: timedelta) -> None:
        async def skip() -> None:
            asyncio.get_running_loop().skip(period.total_seconds())
            await self.workspace.demo.bot.sweep()
            await periodic.clean_up(self.context.store)

        await self.take("", f"Time passes until {self.now() + period:%a %d %b %Y, %H:%M}", skip())

    async def run_jobs(self) -> None:
        """Run the scheduled jobs if anything has been recorded. They are checked as part of the last step."""
        if self._are_jobs_due:
            self._are_jobs_due = False
            await self._run_checked("", self.workspace.demo.bot.sweep())

    async def type(self, person: str, channel: str, text: str) -> None:
        self._last_pressed.pop(person, None)
        await self.take(person, f"types {text} in {channel}", self.slack.command(person, channel, text))

    async def open_home(self, person: str) -> Screen:
        await self.take(person, "opens Home", self.slack.home(person))
        home = self.screens.get_home(person)
        self._fresh.add(home[:2])
        return home

    async def submit(self, person: str, values: dict[str, Any]) -> dict[str, str]:
        """Submit the open form, and return its errors by block ID."""
        form = self.screens.get_modal(person)
        name, self._in_use = form.title, form.blocks
        outcome = await self.take(person, f"submits {name} {values}", self.slack.submit(person, values))
        errors = outcome.errors if outcome else {}
        self.log[-1] += f" {errors}" if errors else ""
        return errors

    async def close(self, person: str) -> None:
        """Close the top modal, if there is one. That is a step only if Quorate is told."""
        if view := self.slack.stage.modals.top(person):
            closing = self.slack.close(person)
            await (self.take(person, "closes the form", closing) if view.given.get("notify_on_close") else closing)

    async def close_all(self, person: str) -> None:
        while self.slack.view(person):
            await self.close(person)

    async def press(self, person: str, button: Button) -> None:
        screen, choice = button.screen, (button.action, button.value)
        self._in_use = screen.blocks
        is_fresh = screen.is_private and screen[:2] in self._fresh and screen.title != WHICH_MEETING
        if screen.place != MODAL:
            self._last_pressed[person] = (screen.id, button.name, button.value)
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
        result = await self._run_checked(person, action)
        self.history.append(self.effects)
        if self.effects.events and person in self._last_pressed:
            self.answered.add(self._last_pressed.pop(person))
        return result

    async def _run_checked(self, person: str, action: Awaitable[Any]) -> Any:
        self.effects, result = Effects(), None
        participants = {body: self.parts.list_participants(body) for body in self.parts.bodies.values()}
        readers = self.parts.map_readers()
        try:
            result = await action
        except SimulatedUserError as error:
            self.report(f"step failed: {error}")
        await self.settle()
        screens = self.effects.screens = self.screens.take_new()
        self._check_errors()
        self._check_changes(person, participants)
        self._check_reading(screens, readers)
        self._report_all(await self._bars.list_problems(person))
        self._report_all(await check_permissions_to_spend(self.workspace, (screen.content for screen in screens)))
        if self.effects.events or not person:
            self._report_all(await self.agreement.list_problems(only_changed=True))
        self._are_jobs_due |= bool(self.effects.events)
        self._remember(screens, has_changed=not person or bool(self.effects.events))
        if effects := [*self.effects.events, *sorted(self.effects.refusals)]:
            self.log[-1] += f" -> {', '.join(effects)}"
        return result

    async def check_money(self) -> None:
        """Check the books, and that no result in a channel still allows spending that has since been stopped."""
        posted = (screen.content for screen in self.screens.list_messages() if not screen.is_private)
        self._report_all([*await check_money(self.workspace), *await self.agreement.list_problems()])
        self._report_all(await check_permissions_to_spend(self.workspace, posted))

    def _report_all(self, problems: list[str]) -> None:
        for problem in problems:
            summary, _, detail = problem.partition(" (")
            self.report(summary, detail.removesuffix(")"))

    async def settle(self) -> None:
        """Wait until the handlers have finished and every message that is due has been sent."""
        async with asyncio.timeout(MAX_STEP_SECONDS):
            await self.slack.settled()
            await self.context.wait_for_background_tasks()
            await asyncio.sleep(STEP_SECONDS)
            while self.workspace.demo.bot.delivery.under_way:  # noqa: ASYNC110
                await asyncio.sleep(STEP_SECONDS)

    def _remember(self, screens: list[Screen], *, has_changed: bool) -> None:
        if has_changed:
            self._fresh.clear()
        self._fresh.update(screen[:2] for screen in screens)
        for button in list_buttons(
            *(screen for screen in screens if screen.place[0] == "D" and not screen.is_ephemeral)
        ):
            if button.name not in OPTIONAL and (button.is_primary or len(list_buttons(button.screen)) == 1):
                self.requests.setdefault((button.name, button.value), []).append(button)

    def _check_errors(self) -> None:
        for line in self._logs:
            if is_fault(line["log_level"], line["event"]):
                error = line.get("exc_info")
                trace = traceback.format_exception(error)[-4:] if isinstance(error, Exception) else ()
                self.report(f"logged: {line['event']}, {type(error).__name__}", f"{line}\n{''.join(trace)}")
        self._logs.clear()
        while self.slack.ledger.refusals:
            refusal = self.slack.ledger.refusals.popleft()
            if refusal.code not in ROUTINE_REFUSALS:
                self.report(f"Slack refused: {refusal.method}, {refusal.code}", str(refusal.detail or ""))

    def _check_changes(self, person: str, participants: dict[str, set[tuple[str, str]]]) -> None:
        """Check the first event in each committee. Later ones are consequences, such as a vote that closes.

        One act can be logged in several committees, in any order, so a part in any of them is enough.
        """
        query = "SELECT rowid, * FROM events WHERE rowid > ? ORDER BY rowid"
        first: dict[str, tuple[str, str]] = {}
        for event in self.database.execute(query, (self._last_event,)).fetchall():
            self._last_event = event["rowid"]
            kind, body = event["type"].removeprefix("slack:"), event["origin"].rpartition("/")[2]
            actor = (json.loads(event["bytes"]).get("actor") or {}).get("user")
            if not person or actor != person or kind.startswith("clock:") or kind.endswith((":refused", ":remembered")):
                continue
            self.effects.events.append(kind)
            if self.database.execute("SELECT 1 FROM bodies WHERE id = ?", (body,)).fetchone():
                first.setdefault(body, (kind, event["decision"]))
        if first and not any(self._may_change(person, body, *first[body], participants) for body in first):
            self.report(
                f"changed without a part: {self.effects.events[0]}", f"{person} {self.parts.list_kinds(person)}"
            )

    def _may_change(
        self, person: str, body: str, kind: str, decision: str, participants: dict[str, set[tuple[str, str]]]
    ) -> bool:
        if body not in participants or kind.startswith(OPEN_TO_ANYONE):
            return True
        if kind == "alternate:ended" and self.parts.has_just_declined(person):
            return True
        if body == self.parts.bodies["cluster"] and self._is_act_of_parent(kind, person, participants):
            return True
        votes = {vote for participant, vote in participants[body] if participant == person}
        return bool(votes & {"", decision} if decision else votes)

    def _is_act_of_parent(self, kind: str, person: str, participants: dict[str, set[tuple[str, str]]]) -> bool:
        return kind.startswith(BY_THE_PARENT) and (person, "") in participants[self.parts.bodies["pcpg"]]

    def _list_already_told(self, screen: Screen, marker: str) -> set[str]:
        """Return who had these words in this very message before it was edited."""
        before = self.screens.before_edit.get(screen[:2])
        is_kept = before is not None and screen.place not in {HOME, MODAL} and marker in before.content
        return set(before.readers) if is_kept else set()

    def _check_reading(self, screens: list[Screen], earlier: dict[str, set[str]]) -> None:
        readers = self.parts.map_readers()
        for screen in screens:
            if not screen.is_private:
                self.parts.note_public(set(MARKER.findall(screen.content)) - readers.keys())
            for marker in sorted(set(MARKER.findall(screen.content)) & readers.keys()):
                told = self._list_already_told(screen, marker)
                if others := set(screen.readers) - readers[marker] - earlier.get(marker, set()) - told:
                    where = screen.title if screen.place in {HOME, MODAL} else "a message"
                    who = {person: self.parts.list_kinds(person) for person in sorted(others)}
                    self.report(f"read without a part: {where}", f"{who} saw {marker}: {screen.title[:120]}")


@asynccontextmanager
async def open_checked_workspace(
    folder: Path, *, with_email: bool = False, added: dict[str, Any] | None = None
) -> AsyncIterator[CheckedSteps]:
    """Start the demo, inside `run_repeatably`. `added` describes one more committee for it."""
    with ExitStack() as stack:
        logs, parts = stack.enter_context(capture_logs()), Parts(read_clock)
        _remove_waits(stack)
        _cache_terms(stack)
        _record_requests(parts, stack)
        create_app = stack.enter_context(patch.object(app, "create_bolt_app", wraps=app.create_bolt_app))
        async with AsyncExitStack() as running:
            demo = Demo(port=0, bot_port=0, database=sqlite_url(folder), with_email=with_email)
            if added is not None:
                stack.enter_context(add_to_demo(added))
            await demo.start(running)
            workspace = Workspace(demo)
            path = workspace.demo.database.partition(":///")[2]
            database = stack.enter_context(closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)))
            database.row_factory = sqlite3.Row
            for key, body, held_at in database.execute("SELECT id, body, held_at FROM meetings ORDER BY held_at"):
                parts.meetings[key] = Meeting(body, datetime.fromisoformat(held_at).replace(tzinfo=UTC))
            steps = CheckedSteps(workspace, create_app.call_args.args[0], database, logs, parts)
            _watch(steps, stack)
            steps.messages = FreshMessages(steps, stack)
            world, announce = workspace.slack.world, workspace.slack.world.announce
            # Only Quorate posts here, and it ignores the events for its own messages.
            world.announce = lambda event: None if event["type"] == "message" else announce(event)
            await steps.take("", "The demo starts", workspace.demo.bot.sweep())
            yield steps


def _remove_waits(stack: ExitStack) -> None:
    """Lift the limits on the rate of messages, and don't wait for the disk. The steps run the scheduled jobs."""
    limits = ("MESSAGES_PER_SECOND", "MAX_BURST", "MAX_UPDATES", "BUSY_COMMANDS_PER_SECOND")
    stack.enter_context(patch.multiple(rate_limits, **dict.fromkeys(limits, 10**6)))
    stack.enter_context(patch.object(outbox, "CHANNEL_PACE_SECONDS", 0.0))
    stack.enter_context(
        patch.object(sqlite_file, "_PRAGMAS", (*sqlite_file._PRAGMAS, "synchronous = OFF", "mmap_size = 100000000"))
    )
    stack.enter_context(patch.object(app, "Scheduler", return_value=Mock(stop=AsyncMock())))


def _cache_terms(stack: ExitStack) -> None:
    """Parse the same terms only once. Each screen of set-up parses them several times, and parsing is pure."""
    parsed: dict[str, Any] = {}

    def read_once(*args: Any, **kwargs: Any) -> Any:
        if (key := repr((args, kwargs))) not in parsed:
            parsed[key] = read_terms(*args, **kwargs)
        return parsed[key]

    for name, module in list(sys.modules.items()):
        is_caller = name.startswith("bot.") and name != read_terms.__module__
        if is_caller and vars(module).get("read_terms") is read_terms:
            stack.enter_context(patch.object(module, "read_terms", read_once))


def _record_requests(parts: Parts, stack: ExitStack) -> None:
    run = Store.run

    async def run_and_record(store: Store, service: Any, command: Any) -> Any:
        reply = await run(store, service, command)
        is_rehearsal = getattr(service, "__name__", "") == "rehearse"
        if not is_rehearsal and not isinstance(reply, Refusal | FieldErrors):
            parts.record(command, reply)
        return reply

    stack.enter_context(patch.object(Store, "run", run_and_record))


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

    spy(listeners, "find_action_handler", lambda interaction: steps.note_reached(steps.actions, interaction.name))
    spy(listeners, "find_view_handler", lambda interaction: steps.note_reached(steps.forms, interaction.name))
    spy(steps.context, "answered", note_result)
    spy(pages, "refusal", lambda finding: steps.effects.refusals.add(finding.code))
    spy(logging.getLogger("bot.text.words"), "handle", lambda record: steps.report(f"logged: {record.getMessage()}"))

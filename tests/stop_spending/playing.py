"""Play a story, and check after every act who has been told what, and whose each task is."""

import re
from collections import defaultdict
from dataclasses import dataclass, field
from pathlib import Path

from bot.services.duties.tasks import to_do
from bot.services.results.outcomes import list_replacements
from bot.services.results.status import read_status
from tests.stop_spending.readers import GO_AHEAD, START, STOP, Readers, Received
from tests.stop_spending.steps import Player, RefusedError
from tests.stop_spending.stories import Step, Story
from tests.stop_spending.tasks import PERSONAL, may_do
from tests.support.services.meeting_world import LEAD
from tests.support.services.settled import settled
from tests.support.services.world import CHANNEL, COLLEAGUE, PEOPLE, SECRETARY, SIGNATORY

OFFICERS = (LEAD, COLLEAGUE, SECRETARY, SIGNATORY)


@dataclass
class Playing:
    happened: list[Step] = field(default_factory=list)
    faults: dict[str, str] = field(default_factory=dict)
    """The first example of each kind of fault."""
    stops: int = 0
    tasks: set[str] = field(default_factory=set)
    """The acts of the tasks that were tried."""


def _find_readers(messages: list[Received], decision: str, words: re.Pattern) -> set[str]:
    return {message.to for message in messages if decision in message.decisions and words.search(message.text)}


class Referee:
    def __init__(self, story: Story, world) -> None:
        self.world, self.playing, self.readers = world, Playing(), Readers(world)
        self.player = Player(world, story, self.check)
        self.outsiders = {CHANNEL} if story.is_confidential else set()
        """They read that something was carried, but not what it was."""
        self.step: Step | None = None
        self.told_to_start: dict[str, set[str]] = defaultdict(set)
        self.told_to_stop: dict[str, set[str]] = defaultdict(set)
        self.allowed: set[str] = set()
        self.tried: set[tuple] = set()

    def report(self, kind: str, example: object) -> None:
        self.playing.faults.setdefault(kind, f"{example}, when {self.step}")

    async def check(self) -> None:
        new = await self.readers.deliver(self.player.spending)
        standing = await self.world.look(self._read_standing)
        allowed = {decision for decision, (is_allowed, _) in standing.items() if is_allowed}
        for decision in sorted(self.allowed - allowed):
            await self._check_stopped(decision, new)
        for decision in allowed:
            messages = new if decision in self.allowed else await self.readers.read_about(decision)
            self.told_to_start[decision] |= _find_readers(messages, decision, GO_AHEAD) - self.outsiders
            self.told_to_start[decision] |= _find_readers(messages, decision, START)
        for decision, (_, replacements) in standing.items():
            for version in allowed.intersection((decision, *replacements)):
                self._check_started(decision, version, new)
        self.allowed = allowed
        await self._check_tasks()

    def _read_standing(self, tx) -> dict[str, tuple[bool, list[str]]]:
        decisions = map(tx.decision, self.player.spending)
        return {
            row.id: (read_status(tx, row).allows_action, [later.id for later in list_replacements(tx, row)])
            for row in decisions
        }

    async def _check_stopped(self, decision: str, new: list[Received]) -> None:
        stopped = {message.to for message in new if decision in message.decisions and STOP.search(message.notification)}
        told = self.told_to_start.pop(decision, set())
        self.playing.stops += len(told)
        self.told_to_stop[decision] |= told & stopped
        if missed := told - stopped:
            self.report("Someone who was told that spending could start was not told to stop", sorted(missed))
        for message in await self.readers.read_about(decision):
            if message.decisions == [decision] and START.search(message.text):
                self.report("An old message still allows spending", f"{message.kind} to {message.to}")

    def _check_started(self, stopped: str, allowed: str, new: list[Received]) -> None:
        heard = _find_readers(new, allowed, GO_AHEAD)
        if missed := self.told_to_stop.pop(stopped, set()) - heard - self.outsiders:
            self.report("Someone who was told to stop did not hear that spending can start", sorted(missed))

    async def _check_tasks(self) -> None:
        away = {LEAD} if self.player.is_lead_away else set()
        tasks = await self.world.look(lambda tx: to_do(tx, tx.body(self.world.body), tx.now(), tx.now()))
        for task in tasks:
            question = (task.key, task.act, task.owners, bool(away))
            is_plain_vote = task.act == "vote" and task.owners[0] in set(PEOPLE.values()) - {LEAD}
            if question in self.tried or is_plain_vote or task.act in PERSONAL or not task.can_be_done(self.world.now):
                continue
            self.tried.add(question)
            self.playing.tasks.add(task.act)
            people = dict.fromkeys((*task.owners, *OFFICERS))
            able = {person for person in people if await may_do(self.world, task, person)}
            if able.isdisjoint(task.owners):
                self.report("A task belongs to no one who may do it", f"{task.name} of {task.owners}")
            elif able - away and (able - away).isdisjoint(task.owners):
                self.report("A task waits for someone who is away", f"{task.name}, which {sorted(able - away)} may do")


async def play(story: Story, folder: Path) -> Playing:
    async with settled("sqlite", folder) as world:
        referee = Referee(story, world)
        await referee.player.set_up()
        for step in story.steps:
            referee.step = step
            try:
                await referee.player.take(step)
            except RefusedError:
                continue
            referee.playing.happened.append(step)
        return referee.playing

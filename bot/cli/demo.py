"""A rehearsal: a workspace that stands for Slack, the bot in it, three bodies at work and a decision open for votes."""

from __future__ import annotations

import asyncio
import tempfile
from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from datetime import date, timedelta
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from bot.app import Quorate
from bot.cli.adopt import adopt, read_bodies
from bot.clock import Clock
from bot.handlers.core.slack_people import read_person
from bot.rules.days.dates import DAY, is_working
from bot.rules.facts.record import Channel, Choice
from bot.rules.parsing.usual_days import read_usual
from bot.services.bodies.adoption import Adopted, Welcome, welcome
from bot.services.bodies.known_people import RememberPerson, remember_person
from bot.services.decisions.opening import Opened, open_decision
from bot.services.decisions.proposal import OpenDecision
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.settings import Settings, settings_with
from bot.slack_simulator import SlackSimulator
from bot.slack_simulator.frontend.guide import read_steps
from bot.terms.bank_holidays import bank_holidays
from bot.terms.strict_yaml import read_yaml
from bot.web.demo_clock import PATH as CLOCK_PATH
from storage.facts import Act

HERE = Path(__file__).parent

MANIFEST = HERE / "manifest.yml"

STORY = HERE / "demo.yaml"
GUIDE = HERE / "guide.yaml"
SIGNING_SECRET = "rehearsal-signing-secret"  # noqa: S105  opens nothing but this machine's own rehearsal


class StoryError(Exception):
    """The story's own file does not hold: a fault of ours."""


@dataclass(slots=True)
class Demo:
    """The rehearsal and the bot, on loopback. The bot knows the workspace only by its URL."""

    port: int = 3977
    bot_port: int = 3978
    socket: bool = False
    database: str = ""
    story: bool = True
    clock: Clock = field(default_factory=Clock)
    rehearsal: SlackSimulator = field(init=False)
    bot: Quorate = field(init=False)
    opened: str = ""
    """The reference of the decision that the story opened."""

    @property
    def url(self) -> str:
        """The page's address."""
        return self.rehearsal.url

    async def start(self, stack: AsyncExitStack) -> None:
        """Start the workspace, then the bot, then tell the story so far; `stack` ends them in reverse."""
        ahead = self.clock.offset.total_seconds()
        self.rehearsal = SlackSimulator(manifest=MANIFEST, port=self.port, signing_secret=SIGNING_SECRET, offset=ahead)
        stack.push_async_callback(self.rehearsal.stop)  # also of one that finds its port taken
        await self.rehearsal.start()
        self.bot = Quorate(self._settings(stack), clock=self.clock, rehearsal=True)
        await self.bot.start()
        stack.push_async_callback(self.bot.stop)
        if not self.socket:
            self.rehearsal.events_url = self.bot.url + "/slack/events"
        self.rehearsal.clock_url = self.bot.url + CLOCK_PATH
        if self.story and not await self.bot.store.bodies():
            await self._tell(read_yaml(STORY.read_text(encoding="utf-8"), STORY.name).data)

    def _settings(self, stack: AsyncExitStack) -> Settings:
        if not self.database:
            folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="quorate-"))
            self.database = f"sqlite:///{folder}/rehearsal.db"
        values: dict[str, Any] = {
            "slack_bot_token": "xoxb-rehearsal",
            "slack_app_token": "xapp-rehearsal" if self.socket else None,
            "slack_signing_secret": SIGNING_SECRET,
            "slack_api_url": self.rehearsal.api_url,
            "database_url": self.database,
            "quorate_host": "127.0.0.1",
            "quorate_port": self.bot_port,
            "quorate_sweep_seconds": 1,
        }
        return settings_with(**values)

    def _act(self, person: str, team: str) -> Act:
        return Act(team=team, person=person, request="", via="story")

    async def _tell(self, story: dict[str, Any]) -> None:
        self.rehearsal.guide.steps = read_steps(read_yaml(GUIDE.read_text(encoding="utf-8"), GUIDE.name).data)
        store = self.bot.store
        team = str((await self.bot.client.auth_test())["team_id"])
        act = self._act("", team)
        people = [read_person(team, profile) for profile in (await self.bot.client.users_list())["members"]]
        known = [store.run(remember_person, RememberPerson(act=act, person=person)) for person in people]
        await asyncio.gather(*known)  # together: they share a commit
        entries = [
            body | {"meetings": [self._meeting(m, body["fill"]) for m in body["meetings"]]} for body in story["bodies"]
        ]
        adopted: dict[str, str] = {}
        for answer in await adopt(store, team, read_bodies({"bodies": entries}), HERE):
            if not isinstance(answer, Adopted):
                raise StoryError(str(answer))
            adopted[answer.key] = answer.body
        body = adopted[story["decision"]["body"]]
        await store.run(welcome, Welcome(act=act, body=body))
        await self._open(story["decision"], team, body)

    async def _open(self, decision: dict[str, Any], team: str, body: str) -> None:
        store = self.bot.store
        command = OpenDecision(
            act=self._act(decision["by"], team),
            body=body,
            title=decision["title"],
            text=decision["text"],
            decision_class=decision["class"],
            channel=Channel.REMOTE,
            amount=decision["amount"],
            date=self._ahead(decision["in_days"]).isoformat(),
            time=decision["at"],
        )
        opened = await store.run(open_decision, command)
        if not isinstance(opened, Opened):
            raise StoryError(str(opened))
        self.opened = opened.ref
        for vote in decision["votes"]:
            act = self._act(vote["by"], team)
            await store.run(cast_ballot, CastBallot(act=act, decision=opened.decision, choice=Choice(vote["choice"])))

    def _meeting(self, entry: dict[str, Any], fill: dict[str, Any]) -> dict[str, str]:
        on = meeting_day(self._ahead(entry["in_days"]), str(fill.get("meeting_day", "")))
        return {"kind": entry["kind"], "held": f"{on}T{entry['at']}"}

    def _ahead(self, days: int) -> date:
        return self.clock.now().astimezone(ZoneInfo("Europe/London")).date() + timedelta(days=days)


def meeting_day(first: date, usual: str) -> date:
    """The first working day from `first` on; where the body usually meets on some day of the week, on that day."""
    named, holidays = read_usual(usual), bank_holidays("Wales", first.year)
    while not is_working(first, holidays) or (named is not None and first.weekday() != named.weekday):
        first += DAY
    return first

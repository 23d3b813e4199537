"""The demo: the bot running in the Slack simulator, with three sample committees and an open vote."""

import asyncio
import tempfile
from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from datetime import date, timedelta
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from aiohttp import web

from bot.adoption import adopt, read_bodies
from bot.app import Quorate, start_store
from bot.demo.controls import CLOCK_PATH, ClockRoutes, create_fault_routes
from bot.demo.history import Cast, History
from bot.demo.mailbox import PATH as MAILBOX_PATH
from bot.demo.mailbox import Mailbox
from bot.demo.simulator import SlackSimulator
from bot.demo.simulator.frontend.guide import Tours, read_steps, read_tours
from bot.demo.simulator.workspace.world import Person
from bot.demo.tours import FirstStepsCast, TourCast
from bot.handlers.core.people import read_person
from bot.rules.days.dates import DAY, is_working
from bot.rules.days.reminders import woken
from bot.rules.facts.record import Channel, Choice
from bot.rules.parsing.days import read_usual
from bot.runtime import manifests
from bot.runtime.clock import Clock
from bot.runtime.settings import Settings, build_settings
from bot.services.bodies.adoption import Adopted, Welcome, welcome
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.consequences import open_store
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import Opened, open_decision
from bot.services.participants.contacts import NamesQuery, read_names
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.terms.countries import bank_holidays
from bot.terms.strict_yaml import read_yaml
from storage.facts import Act
from storage.store import Store

HERE = Path(__file__).parent

STORY = HERE / "demo.yaml"
GUIDE = HERE / "guide.yaml"
HISTORY = HERE / "history.yaml"
TOURS = HERE / "tours.yaml"
SIGNING_SECRET = "rehearsal-signing-secret"  # noqa: S105  only valid in the local demo
DENTIST = "U0DENTAL"
DENTIST_BY_EMAIL = {"name": "Huw Bevan", "email": "huw.bevan@dental.example"}


class StoryError(Exception):
    """The demo's sample data was refused. This is a bug in Quorate, not a user error."""


def list_demo_routes(bot: Quorate) -> list[web.RouteDef]:
    """Return the routes that move the clock, inject faults and show the mailbox."""
    clock = ClockRoutes(bot.clock, bot.store, bot.sweep, bot.delivery)
    mailbox = bot.mailbox.routes() if isinstance(bot.mailbox, Mailbox) else []
    return [*clock.routes(), *create_fault_routes(bot.store).routes(), *mailbox]


@dataclass(slots=True)
class Demo:
    """Runs the Slack simulator and the bot on loopback. The bot knows the simulator only by its URL."""

    port: int = 3977
    bot_port: int = 3978
    socket: bool = False
    database: str = ""
    story: bool = True
    clock: Clock = field(default_factory=Clock)
    rehearsal: SlackSimulator = field(init=False)
    bot: Quorate = field(init=False)
    opened: str = ""
    """The reference of the sample decision."""
    with_email: bool = False
    """Whether emails go to `mailbox`, and the cluster's dentist takes part by email instead of in Slack."""
    mailbox: Mailbox = field(default_factory=Mailbox, init=False)
    with_history: bool = False
    """Whether the sample data has two months of past business, and the guide offers its tours."""
    resumes: bool = False
    """Whether `clock` starts as far ahead as it was when the demo last ran on `database`."""

    @property
    def url(self) -> str:
        """The URL of the simulator's web page."""
        return self.rehearsal.url

    async def start(self, stack: AsyncExitStack) -> None:
        """Start the simulator and the bot, then load the sample data. Closing `stack` stops them in reverse order."""
        self._skip_night()
        offset = self.clock.offset.total_seconds()
        self.rehearsal = SlackSimulator(
            manifest=manifests.SOURCE, port=self.port, signing_secret=SIGNING_SECRET, offset=offset
        )
        stack.push_async_callback(self.rehearsal.stop)  # registered first, in case the port is in use
        await self.rehearsal.start()
        mailbox = self.mailbox if self.with_email else None
        self.bot = Quorate(self._build_settings(stack), clock=self.clock, demo_routes=list_demo_routes, mailbox=mailbox)
        if self.resumes:
            await self._resume_clock()
        everyone = dict(self.rehearsal.world.people)
        if self.with_email:  # before the bot starts, because it copies Slack's list of people
            del self.rehearsal.world.people[DENTIST]
        story = self._read_story() if self.story else None
        is_new = story is not None and self.with_history and await self._add_history(story)
        await self.bot.start()
        stack.push_async_callback(self.bot.stop)
        await self.bot.store.save_demo_offset()
        if self.with_email:
            await self._settle_dentist(everyone[DENTIST])
            self.rehearsal.stage.mailbox_url = self.bot.url + MAILBOX_PATH
        if not self.socket:
            self.rehearsal.events_url = self.bot.url + "/slack/events"
        self.rehearsal.clock_url = self.bot.url + CLOCK_PATH
        cast = Cast(self.bot.store, self.rehearsal.world.team_id, self.clock)
        self.rehearsal.guide.cast = FirstStepsCast(cast, get_ref=lambda: self.opened)
        if story is not None and not await self.bot.store.bodies():
            await self._remember_people(self.bot.store)
            await self._adopt(self.bot.store, story["bodies"])
            is_new = True
        if story is not None and is_new:
            await self._open_story(story["decision"])

    def _skip_night(self) -> None:
        if self.with_email:  # At night, the dentist's request to vote would wait for the morning.
            now = self.clock.now()
            self.clock.advance(woken(now, ZoneInfo("Europe/London")) - now)

    async def _resume_clock(self) -> None:
        store = open_store(self.database)
        await start_store(store, self.database)
        try:
            self.clock.offset = await store.read_demo_offset()
        finally:
            await store.stop()
        self._skip_night()
        self.rehearsal.world.offset = self.clock.offset.total_seconds()

    async def _settle_dentist(self, account: Person) -> None:
        """Take the dentist out of Slack's channels, unless a database from an earlier demo knows his account."""
        world = self.rehearsal.world
        query = NamesQuery(act=self._make_act("", world.team_id), people=frozenset({DENTIST}))
        if await self.bot.store.read(read_names, query):
            world.people[DENTIST] = account
            return
        for channel in world.channels.values():
            channel.members.pop(DENTIST, None)

    def _build_settings(self, stack: AsyncExitStack) -> Settings:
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
        return build_settings(**values)

    def _make_act(self, person: str, team: str) -> Act:
        return Act(team=team, person=person, request="", via="story")

    def _read_story(self) -> dict[str, Any]:
        story: dict[str, Any] = _read_data(STORY)
        if self.with_email:
            story["bodies"][0]["seats"]["dental"] = DENTIST_BY_EMAIL
        return story

    async def _add_history(self, story: dict[str, Any]) -> bool:
        """Set up the committees and their past before the bot starts. Return False if the database is in use."""
        clock = Clock(self.clock.offset)
        store = open_store(self.database, clock=lambda: clock.offset)
        await start_store(store, self.database)
        try:
            if await store.bodies():
                return False
            clock.by, history = store.time, _read_data(HISTORY)
            cast = Cast(store, self.rehearsal.world.team_id, clock)
            past = History(cast, today=self._date_in_days(0))
            for body in story["bodies"]:
                changes = history["bodies"][body["key"]]
                past.travel(changes["set_up"])
                if body is story["bodies"][0]:
                    await self._remember_people(store)
                dates = {name: past.find_day(days).isoformat() for name, days in changes["dates"].items()}
                meetings = changes.get("meetings", body["meetings"])
                await self._adopt(store, [body | {"fill": body["fill"] | dates, "meetings": meetings}])
                await past.play(changes.get("events", ()))
            await past.discard_messages()
        finally:
            await store.stop()
        return True

    async def _remember_people(self, store: Store) -> None:
        world = self.rehearsal.world
        act = self._make_act("", world.team_id)
        email = self.rehearsal.stage.manifest.grants("users:read.email")
        profiles = [person.as_user(email=email) for person in world.people.values() if person.kind != "stranger"]
        people = [read_person(world.team_id, profile) for profile in profiles]
        writes = [store.run(remember_person, RememberPerson(act=act, person=person)) for person in people]
        await asyncio.gather(*writes)  # concurrently, so that they share a commit

    async def _adopt(self, store: Store, bodies: list[dict[str, Any]]) -> None:
        entries = [
            body | {"meetings": [self._build_meeting(meeting, body["fill"]) for meeting in body["meetings"]]}
            for body in bodies
        ]
        for result in await adopt(store, self.rehearsal.world.team_id, read_bodies({"bodies": entries}), HERE):
            if not isinstance(result, Adopted):
                raise StoryError(str(result))

    def _set_up_guide(self) -> None:
        guide, options = self.rehearsal.guide, {"with_email": self.with_email, "with_history": self.with_history}
        steps = [step for step in _read_data(GUIDE) if all(step.pop(name, on) == on for name, on in options.items())]
        guide.steps = read_steps(steps)
        if self.with_history:
            cast = TourCast(Cast(self.bot.store, self.rehearsal.world.team_id, self.clock))
            guide.tours = Tours(cast, guide.clock, read_tours(_read_data(TOURS)))

    async def _open_story(self, decision: dict[str, Any]) -> None:
        store, team = self.bot.store, self.rehearsal.world.team_id
        body = next(body.id for body in await store.bodies() if body.key == decision["body"])
        await store.run(welcome, Welcome(act=self._make_act("", team), body=body))
        await self._start_sample_vote(decision, team, body)
        self._set_up_guide()

    async def _start_sample_vote(self, decision: dict[str, Any], team: str, body: str) -> None:
        store = self.bot.store
        command = OpenDecision(
            act=self._make_act(decision["by"], team),
            body=body,
            title=decision["title"],
            text=decision["text"],
            decision_class=decision["class"],
            channel=Channel.REMOTE,
            amount=decision["amount"],
            date=self._date_in_days(decision["in_days"]).isoformat(),
            time=decision["at"],
            can_ask=False,
        )
        opened = await store.run(open_decision, command)
        if not isinstance(opened, Opened):
            raise StoryError(str(opened))
        self.opened = opened.ref
        for vote in decision["votes"]:
            act = self._make_act(vote["by"], team)
            await store.run(cast_ballot, CastBallot(act=act, decision=opened.decision, choice=Choice(vote["choice"])))

    def _build_meeting(self, entry: dict[str, Any], fill: dict[str, Any]) -> dict[str, str]:
        day = meeting_day(self._date_in_days(entry["in_days"]), str(fill.get("meeting_day", "")))
        return {"kind": entry["kind"], "held": f"{day}T{entry['at']}"}

    def _date_in_days(self, days: int) -> date:
        return self.clock.now().astimezone(ZoneInfo("Europe/London")).date() + timedelta(days=days)


def _read_data(path: Path) -> Any:
    return read_yaml(path.read_text(encoding="utf-8"), path.name).data


def meeting_day(first: date, usual: str) -> date:
    """Return the first working day on or after `first` that falls on the committee's usual weekday, if it has one."""
    usual_day, holidays = read_usual(usual), bank_holidays("Wales", first.year)
    while not is_working(first, holidays) or (usual_day is not None and first.weekday() != usual_day.weekday):
        first += DAY
    return first

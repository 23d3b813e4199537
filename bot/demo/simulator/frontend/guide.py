"""The demo's guide and its short tours, which show the next step and can act for the other members."""

import asyncio
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, Protocol

from aiohttp import web

from bot.demo.simulator.errors import Json, SimulatedUserError
from bot.demo.simulator.frontend.clock import Clock
from bot.demo.simulator.frontend.routes import answering, body
from bot.demo.simulator.frontend.users import Hands
from bot.demo.simulator.workspace.world import Message

Cue = Mapping[str, Any]

CHOOSE_A_TOUR = "Choose a tour. Each takes under a minute, and the guide plays the other people."
OFF_COURSE = "The first proposal has taken a different course, so its steps end here."
STEP_FAILED = "That step didn’t work. Turn off any simulated fault and try again."


class Cast(Protocol):
    """The app's side of a tour. It acts for the other people, and reports on the business that the tour is about."""

    async def begin(self, tour: str) -> None:
        """Prepare for a run of the tour with this title."""

    async def perform(self, cue: Cue) -> None:
        """Raise SimulatedUserError if the app refuses."""

    async def read_facts(self) -> Mapping[str, str]: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class TourStep:
    """What to tell the visitor once each fact named in `when` matches its pattern. `words` can quote any {fact}."""

    words: str
    who: str
    place: str
    number: int = 0
    """Alternative steps share a number. An ending has none."""
    is_early: bool = False
    """Whether this ending came before the visitor had finished."""
    when: Mapping[str, str] = field(default_factory=dict)
    button: str = ""
    cues: Sequence[Cue] = ()

    def applies_to(self, facts: Mapping[str, str]) -> bool:
        return matches_facts(self.when, facts)


@dataclass(frozen=True, slots=True, kw_only=True)
class Tour:
    """`cues` create new business each time, so that a tour does not depend on what happened before it."""

    title: str
    cues: Sequence[Cue]
    steps: Sequence[TourStep]

    @property
    def length(self) -> int:
        return max(step.number for step in self.steps)


@dataclass(slots=True)
class Tours:
    """Runs one tour at a time. It stores no position: the current step is the last that applies to the facts."""

    cast: Cast
    clock: Clock
    tours: Sequence[Tour]
    current: Tour | None = None
    finished: set[str] = field(default_factory=set)

    def list_choices(self) -> list[Json]:
        return [{"title": tour.title, "done": tour.title in self.finished} for tour in self.tours]

    async def start(self, title: str) -> None:
        tour = next((tour for tour in self.tours if tour.title == title), None)
        if tour is None:
            raise SimulatedUserError("no_such_tour", "There is no such tour.")
        self.current = None
        await self.cast.begin(title)
        await self.perform(tour.cues)
        self.current = tour

    async def find_step(self, tour: Tour) -> TourStep:
        facts = await self.cast.read_facts()
        step = next(step for step in reversed(tour.steps) if step.applies_to(facts))
        if not step.number and not step.is_early:
            self.finished.add(tour.title)
        return replace(step, words=step.words.format_map(facts), button=step.button.format_map(facts))

    async def perform(self, cues: Sequence[Cue]) -> None:
        for cue in cues:
            await perform_cue(self.cast, self.clock, cue)


def matches_facts(patterns: Mapping[str, str], facts: Mapping[str, str]) -> bool:
    return all(re.fullmatch(pattern, facts[name]) for name, pattern in patterns.items())


async def perform_cue(cast: Cast, clock: Clock, cue: Cue) -> None:
    """Pass a cue to the cast, except `wait_until`, which moves the clock to the time in the fact that it names."""
    if "wait_until" not in cue:
        await cast.perform(cue)
        return
    moment, reading = (await cast.read_facts())[cue["wait_until"]], await clock.read()
    if reading is None or datetime.fromisoformat(moment) > datetime.fromisoformat(reading["now"]):
        if cue.get("settle"):  # A request that was sent after the jump would take the place of its own reminder.
            await clock.move({"seconds": 0, "settle": True})
        await clock.move({"to": moment, "settle": cue.get("settle", False)})


def read_tours(entries: Sequence[Mapping[str, Any]]) -> tuple[Tour, ...]:
    """Build the tours from a file's data. A step takes its tour's `who` and `place` unless it has its own."""
    return tuple(
        Tour(
            title=entry["title"],
            cues=entry["cues"],
            steps=[TourStep(**{"who": entry["who"], "place": entry["place"], **step}) for step in entry["steps"]],
        )
        for entry in entries
    )


@dataclass(frozen=True, slots=True)
class Step:
    """One step of the tour. `words` tells the visitor what to do as user `who` in conversation `place`.

    It is offered only while each fact named in `when` matches its pattern. A guide with no cast can use `until`, which
    is {user, place, says}: the step is done once that user can see a message there that matches the pattern `says`.
    Pressing the step's `button` performs `deeds`, the actions of the other users.
    """

    words: str
    who: str
    place: str
    until: Mapping[str, str] | None = None
    button: str = ""
    deeds: Sequence[Mapping[str, Any]] = ()
    mailbox: bool = False
    """Whether the step has a link to the mailbox."""
    when: Mapping[str, str] = field(default_factory=dict)


@dataclass(slots=True)
class Guide:
    """Shows the first step that can be done. If there is none, or its button fails, it offers the tours."""

    hands: Hands
    clock: Clock
    steps: tuple[Step, ...] = ()
    reached: int = 0
    begin_anew: Callable[[], None] | None = None
    """A callback that restarts the demo, or None if it cannot be restarted."""
    tours: Tours | None = None
    """What is offered after the first steps, if anything."""
    cast: Cast | None = None
    """Reports the facts that the first steps depend on, and performs their cues."""
    _tried: Step | TourStep | None = field(default=None, init=False)
    """The step whose button was just pressed. If it is still the current step, the button failed."""
    _has_left: bool = field(default=False, init=False)
    """Whether the visitor has left the first steps for the tours."""
    _turn: asyncio.Lock = field(default_factory=asyncio.Lock, init=False)
    """Held while the guide acts, so that no one is shown a step that it is only passing through."""

    def routes(self) -> list[web.RouteDef]:
        return [
            web.get("/desk/guide", answering(self.look)),
            web.post("/desk/guide", answering(self.act)),
        ]

    async def look(self, _request: web.Request) -> Json:
        """Return the current step, of the first steps or of a tour. `guide` is None if there are no steps."""
        async with self._turn:
            return {"guide": await self._describe() if self.steps else None}

    async def act(self, request: web.Request) -> Json:
        """Perform the current step's actions. May raise SimulatedUserError.

        Instead, `do` can be "again" to restart the demo, "tour" to start the one with this `title`, or "leave" to go to
        the list of tours. An order with the `button` of an earlier step, as from a second window, does nothing.
        """
        order = await body(request)
        if order.get("do") == "again":
            if self.begin_anew is None:
                raise SimulatedUserError("no_anew", "Stop the demo and start it again.")
            self.begin_anew()
            return {}
        async with self._turn:
            await self._obey(order)
        return await self.look(request)

    async def _obey(self, order: Json) -> None:
        tours = self.tours
        if tours is not None and order.get("do") in {"tour", "leave"}:
            self._has_left, self._tried, tours.current = True, None, None
            if order["do"] == "tour":
                await tours.start(order["title"])
            return
        step = await self._find_step()
        if step is None or not step.button or order.get("button", step.button) != step.button:
            return
        self._tried = step
        if isinstance(step, Step):
            for deed in step.deeds:
                await self._perform(deed)
        elif tours is not None:
            await tours.perform(step.cues)

    async def _describe(self) -> Json:
        """Describe the current step. `who` is empty if anyone will do, and `tours` lists those on offer now."""
        tours, step = self.tours, await self._find_step()
        shown: Json = {"title": "", "number": 0, "of": 0, "mailbox": "", "again": self.begin_anew is not None}
        if step is None:
            advice = CHOOSE_A_TOUR if tours is not None else "To explore as someone else, use Acting as at the top."
            words = advice if self._has_left else f"{OFF_COURSE} {advice}"
            shown |= {"words": words, "button": "", "who": "", "place": ""}
        elif isinstance(step, Step):
            shown |= {"number": self.steps.index(step) + 1, "of": len(self.steps)}
            shown |= self._describe_step(step) | {"mailbox": self.hands.stage.mailbox_url if step.mailbox else ""}
        elif tours is not None and (tour := tours.current) is not None:
            shown |= {"title": tour.title, "number": step.number, "of": tour.length} | self._describe_step(step)
        if step != self._tried:
            self._tried = None
        has_failed = self._tried is not None
        if has_failed:
            shown["words"] = STEP_FAILED if tours is None else f"{STEP_FAILED} Or choose a tour."
        is_over = has_failed or not shown["number"] or (not shown["title"] and shown["number"] == shown["of"])
        choices = tours.list_choices() if tours is not None and is_over else []
        return shown | {"tours": choices, "can_leave": tours is not None and not is_over}

    def _describe_step(self, step: Step | TourStep) -> Json:
        place = self.hands.dm_channel(step.who) if step.place == "messages" else step.place
        return {"words": step.words, "button": step.button, "who": step.who, "place": place}

    async def _find_step(self) -> Step | TourStep | None:
        """Return the current step of the tour, or else the earliest of the first steps that can be done."""
        if self.tours is not None and self.tours.current is not None:
            return await self.tours.find_step(self.tours.current)
        if self._has_left:
            return None
        while self.reached < len(self.steps) and self._is_done(self.steps[self.reached]):
            self.reached += 1
        remaining, facts = self.steps[self.reached :] or self.steps[-1:], await self._read_facts()
        return next((step for step in remaining if matches_facts(step.when, facts)), None)

    async def _read_facts(self) -> Mapping[str, str]:
        return await self.cast.read_facts() if self.cast is not None else {}

    def _is_done(self, step: Step) -> bool:
        if step.until is None:
            return False
        user = step.until["user"]
        place = self.hands.dm_channel(user) if step.until["place"] == "messages" else step.until["place"]
        channel = self.hands.acts.channel(user, place)
        return any(re.search(step.until["says"], message.text) for message in channel.messages.values())

    async def _perform(self, deed: Mapping[str, Any]) -> None:
        """Perform one scripted action, unless it has a `when` that does not match the facts.

        Perform a tour's `cue`, move the clock to `moment`, or have each user in `by` press a button, run a command or
        submit a form.
        """
        if "when" in deed and not matches_facts(deed["when"], await self._read_facts()):
            return
        if "cue" in deed and self.cast is not None:
            await perform_cue(self.cast, self.clock, deed["cue"])
            return
        if "moment" in deed:
            clock = await self.clock.read()
            ahead = [
                moment for moment in (clock or {}).get("moments", ()) if re.search(deed["moment"], moment["label"])
            ]
            if not ahead:
                raise SimulatedUserError("no_moment", "That time has already passed.")
            await self.clock.move({"moment": ahead[0]["id"], "settle": True})
            return
        for user in deed["by"]:
            if "press" in deed:
                message = self._find_message(user, deed)
                await self.hands.press(user, deed["place"], message.ts, deed["press"])
            elif "command" in deed:
                await self.hands.command(user, deed["place"], deed["command"])
            elif "tap" in deed:
                await self.hands.press_view(user, deed["tap"])
            else:
                await self.hands.submit(user, dict(deed["fills"]))

    def _find_message(self, user: str, deed: Mapping[str, Any]) -> Message:
        channel = self.hands.acts.channel(user, deed["place"])
        matches = [message for message in channel.messages.values() if re.search(deed["on"], message.text)]
        if not matches:
            raise SimulatedUserError("message_not_found", "That message is gone.")
        return matches[-1]


def read_steps(told: Sequence[Mapping[str, Any]]) -> tuple[Step, ...]:
    """Build the tour's steps from the mappings in a story file."""
    return tuple(Step(**step) for step in told)

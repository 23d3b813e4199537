"""The short tours that the demo offers after its first steps. Each is data, and follows what the app has recorded."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, Protocol

from bot.slack_simulator.errors import DeskError, Json
from bot.slack_simulator.frontend.clock import Clock

Cue = Mapping[str, Any]


class Cast(Protocol):
    """The app's side of a tour. It acts for the other people, and reports on the business that the tour is about."""

    async def begin(self, tour: str) -> None:
        """Prepare for a run of the tour with this title."""

    async def perform(self, cue: Cue) -> None:
        """Raise DeskError if the app refuses."""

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
            raise DeskError("no_such_tour", "There is no such tour.")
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

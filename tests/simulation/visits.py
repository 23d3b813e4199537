"""One person's visit: it starts from a command, Home or a message, and follows the screens wherever they lead."""

import math
from collections.abc import Sequence
from dataclasses import dataclass, field
from random import Random

from tests.simulation.checked_steps import CheckedSteps
from tests.simulation.form_filling import FormFiller
from tests.simulation.memory import Memory, Route
from tests.simulation.screens import FIELD, HOME, MODAL, SUBMIT, Button, Screen, list_buttons, list_controls

MAX_SCREENS, MAX_PAGES = 60, 8
"""A visit can be long enough to run a meeting, but soon leaves familiar pages that are only read."""
RATIONS = {"file+": 6, "setup.terms+": 25, "setup.blanks+": 30, "setup.rule+": 30}
"""Forms that take Quorate long to answer, and how often each is submitted before it is mostly left alone."""


@dataclass
class Visit:
    """`kind` is the kind of person, such as "deputy". Each kind prefers what it has not yet tried."""

    steps: CheckedSteps
    dice: Random
    memory: Memory
    forms: FormFiller
    person: str
    kind: str
    channel: str
    _moves: list[tuple[str, str]] = field(default_factory=list)
    _arrivals: dict[str, int] = field(default_factory=dict)
    """How many moves led to each open modal."""
    _shown: list[Screen] = field(default_factory=list)
    """Home, or the private reply to the last move."""

    async def type(self, command: str) -> None:
        slack = self.steps.slack
        is_in_channel = self.person in slack.world.channels[self.channel].members
        await self.steps.type(self.person, self.channel if is_in_channel else slack.dm_channel(self.person), command)
        self._note_move(command, "")

    async def open_home(self) -> None:
        self._note_move(HOME, "", await self.steps.open_home(self.person))

    async def use(self, control: Button) -> bool:
        """Press a button, change a field or submit a form. Return False if the form could not be filled in."""
        is_accepted = True
        if control.action == SUBMIT:
            is_accepted = await self.forms.fill_in(self.person)
        elif control.value == FIELD:
            block = next(block for block in control.screen.blocks if block["block_id"] == control.block)
            value = self.forms.choose_value(control.screen.title, block)
            await self.steps.press(self.person, control._replace(value=value))
        else:
            await self.steps.press(self.person, control)
        self.memory.tried.update((control.name, control.key, control.goal, f"{self.kind} {control.key}"))
        self.memory.routes.pop(control.goal, None)
        self._note_move(control.key, control.value)
        return is_accepted

    def choose(self, controls: Sequence[Button]) -> Button:
        """Choose a control, strongly preferring one that no one has tried, and then one that is new to this kind."""
        tried = self.memory.tried
        by_key = {control.key: control for control in self.dice.sample(controls, len(controls))}
        weights = [
            1000 if not tried[control.name] else (1 + 4 * (not tried[control.goal])) * self._rate_novelty(control)
            for control in by_key.values()
        ]
        return self.dice.choices(list(by_key.values()), weights)[0]

    def _rate_novelty(self, control: Button) -> float:
        return (1 + self.memory.tried[f"{self.kind} {control.key}"]) ** -2

    async def retrace(self, route: Route) -> None:
        """Follow a route for as long as its controls are still there, skipping the moves that are no longer needed."""
        moves = route.moves
        if moves[0][0] == HOME:
            await self.open_home()
        elif moves[0][0].startswith("/"):
            await self.type(moves[0][0])
        else:
            self._shown = self.steps.screens.list_messages(self.person)
        while moves:
            offered = {control.key: control for control in self._list_controls()}
            exact = {(control.key, control.value): control for control in self._list_controls()}
            place = max((place for place, (key, _) in enumerate(moves) if key in offered), default=None)
            if place is None:
                self._shown = []
                return
            (key, value), moves = moves[place], moves[place + 1 :]
            await self.use(exact.get((key, value), offered[key]))

    async def follow(self, *, detours: float = 0.3) -> None:
        """Work through the screens, and close them. `detours` is the chance of pressing a button in a form."""
        pages = 0
        for _ in range(MAX_SCREENS):
            controls = self._list_controls()
            if any(not self.memory.tried[control.name] for control in controls):
                others = [c for c in controls if c.action != SUBMIT and not self.memory.tried[c.name]]
                await self.use(self.choose(others or controls))
            elif controls and controls[-1].action == SUBMIT:
                if self._is_tired_of(controls[-1]) or not await self.use(self._choose_in_form(controls, detours)):
                    break
            elif new := [control for control in controls if not self.memory.tried[control.goal]]:
                await self.use(self.choose(new))
            elif controls and pages < MAX_PAGES and self._is_tempted(chosen := self.choose(controls)):
                pages += 1
                await self.use(chosen)
            elif not await self._go_back():
                break
        await self.steps.close_all(self.person)

    async def finish(self, about: Sequence[str]) -> bool:
        """Submit forms and press buttons about these IDs until something is recorded. Return whether it was."""
        pressed, start = set(), len(self.steps.history) - 1
        for _ in range(MAX_PAGES):
            controls = [
                control
                for control in self._list_controls()
                if control.action == SUBMIT or (control.key not in pressed and any(i in control.value for i in about))
            ]
            if self.steps.effects.events or not controls:
                break
            chosen = controls[-1] if controls[-1].action == SUBMIT else self.dice.choice(controls)
            pressed.add(chosen.key)
            await self.use(chosen)
        await self.steps.close_all(self.person)
        return any(effects.events for effects in self.steps.history[start:])

    def _choose_in_form(self, controls: list[Button], detours: float) -> Button:
        fields = [control for control in controls if control.value == FIELD]
        if fields and self.dice.random() < (0.15 if self._moves[-1][1] == FIELD else 0.45):
            return self.dice.choice(fields)
        return self.choose(controls) if self.dice.random() < detours else controls[-1]

    def _is_tempted(self, control: Button) -> bool:
        is_new = not self.memory.tried[f"{self.kind} {control.key}"]
        return is_new or control.screen.place == HOME or self.dice.random() < 0.4

    def _is_tired_of(self, form: Button) -> bool:
        if self.memory.tried[form.name] >= RATIONS.get(form.name, math.inf):
            return self.dice.random() < 0.9
        return all(effects.refusals for effects in self.steps.history[-3:])

    async def _go_back(self) -> bool:
        """Close the top modal, and return whether there is one beneath it."""
        await self.steps.close(self.person)
        if modal := self.steps.screens.get_modal(self.person):
            del self._moves[self._arrivals.get(modal.id, len(self._moves)) :]
        return modal is not None

    def _list_controls(self) -> list[Button]:
        modal = self.steps.screens.get_modal(self.person)
        return list_controls(modal) if modal else list_buttons(*self._shown)

    def _note_move(self, key: str, value: str, home: Screen | None = None) -> None:
        """Remember the route to each untried control that is now on the screen."""
        self._moves.append((key, value))
        replies = [s for s in self.steps.effects.screens if s.readers == (self.person,) and s.is_ephemeral]
        self._shown = [home] if home else replies
        for control in self._list_controls():
            if control.screen.place == MODAL:
                self._arrivals[control.screen.id] = len(self._moves)
            if not self.memory.tried[control.goal]:
                moves = [*self._moves, (control.key, control.value)]
                self.memory.routes[control.goal] = Route(control.name, self.person, self.channel, moves)

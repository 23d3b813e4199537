"""The explorer's users: every kind of person in one committee, who prefer what their kind has not yet tried."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import timedelta
from itertools import count
from random import Random
from typing import Any

from bot.slack_simulator.blocks.elements import options_of
from tests.simulation.checked_steps import CheckedSteps
from tests.simulation.random_users import VERBS, RandomUsers
from tests.simulation.screens import Button, list_buttons

ERRANDS = ("open", "open", "new", "urgent", "away", "away", "alternate", "declare", "appoint", "appoint", "run")
"""Commands that create business, or people who are away, are ruled out, have left or have not started."""
OUTSIDERS = ("U0ALTERNATE1", "U0ALTERNATE2", "U0GUEST")
MAX_SCREENS, MAX_ATTEMPTS = 12, 4
"""How far one visit goes, and how often someone submits a form that shows errors."""


class CuriousUsers(RandomUsers):
    """`tried` counts the choices made so far, and may be shared between sequences."""

    def __init__(self, steps: CheckedSteps, dice: Random, committee: str, tried: Counter[Any]) -> None:
        super().__init__(steps.slack, dice, steps.workspace.demo.clock.now)
        self.steps, self._tried, self._markers = steps, tried, count(1)
        self.body, self.channel = steps.database.execute(
            "SELECT id, channel FROM bodies WHERE key = ?", (committee,)
        ).fetchone()
        query = "SELECT person FROM appointments WHERE body = ? AND kind = 'seat' ORDER BY number"
        self.members = [row["person"] for row in steps.database.execute(query, (self.body,))]
        self._kind = ""
        self._answered = set(steps.requests)

    async def act(self, errands: float = 0.1) -> None:
        """Move the clock, or have one person start somewhere and follow where it leads.

        `errands` is the share of visits that start with one of `ERRANDS`.
        """
        roll = self.dice.random()
        if roll < 0.015:
            await self._pass_time()
        elif roll < 0.7 and (unanswered := [key for key in self.steps.requests if key not in self._answered]):
            await self._answer_request(unanswered[-1])
        elif self.dice.random() < errands:
            await self._run_errand()
        else:
            await self._browse()

    async def _pass_time(self) -> None:
        workspace = self.steps.workspace
        query = "SELECT id FROM meetings WHERE body = ? AND held_at > ? ORDER BY held_at"
        meeting = self.steps.database.execute(query, (self.body, self.now().isoformat())).fetchone()
        if self.dice.random() < 0.3 and meeting and meeting["id"] in await workspace.moments():
            await self.steps.take("", "The next meeting is due", workspace.move(moment=meeting["id"]))
            await self._run_command(self.members[0], "run")
        else:
            hours = self.dice.choice((1, 24, 24, 72))
            await self.steps.take("", f"{hours} hours pass", workspace.advance(timedelta(hours=hours)))

    async def _answer_request(self, key: tuple[str, str]) -> None:
        self._answered.add(key)
        sent = {button.screen[:2] for button in self.steps.requests[key]}
        screens = [screen for screen in self.steps.screens.list_messages() if screen[:2] in sent]
        if buttons := list_buttons(*screens):
            button = self.dice.choices(buttons, [3 if button.is_primary else 1 for button in buttons])[0]
            await self.steps.press(button.screen.readers[0], button)
            await self.follow(button.screen.readers[0])

    async def _run_errand(self) -> None:
        await self._run_command(self._choose_early(self.members), self.dice.choice(ERRANDS))

    async def _run_command(self, person: str, verb: str) -> None:
        is_in_channel = person in self.slack.world.channels[self.channel].members
        await self.steps.type(
            person, self.channel if is_in_channel else self.slack.dm_channel(person), f"/quorate {verb}"
        )
        await self.follow(person)

    async def _browse(self) -> None:
        groups = self.steps.parts.group_by_kind(self.body) | {"outsider": OUTSIDERS, "first member": self.members[:1]}
        groups = {kind: known for kind, group in groups.items() if (known := [p for p in group if p in self.people])}
        self._kind = self.dice.choices(list(groups), [1 if kind in {"outsider", "attendee"} else 3 for kind in groups])[
            0
        ]
        person, roll = self.dice.choice(groups[self._kind]), self.dice.random()
        if roll > 0.8:
            await self._walk_pages(person)
            return
        if roll < 0.15:
            await self._run_command(person, self._choose_untried({verb: verb for verb in VERBS}))
            return
        screens = [await self.steps.open_home(person)] if roll < 0.3 else self.steps.screens.list_messages(person)
        if buttons := list_buttons(*screens):
            await self._press_untried(person, buttons)
            await self.follow(person)

    def _choose_early(self, options: list[Any]) -> Any:
        """Prefer the start of a list, so that several things happen to the same person or business."""
        return self.dice.choices(options, [(place + 1) ** -1.5 for place in range(len(options))])[0]

    def _choose_untried(self, options: dict[Any, Any]) -> Any:
        key = self.dice.choices(list(options), [(1 + self._tried[self._kind, key]) ** -2 for key in options])[0]
        self._tried[self._kind, key] += 1
        return options[key]

    async def _press_untried(self, person: str, buttons: list[Button]) -> Button:
        chosen = self._choose_untried(self._name_choices(person, buttons))
        await self.steps.press(person, chosen)
        return chosen

    def _name_choices(self, person: str, buttons: list[Button]) -> dict[Any, Button]:
        """Return one button of each sort, keyed by what it does and how many modals are open."""
        depth = (self.slack.view(person) or {}).get("depth")
        shuffled = self.dice.sample(buttons, len(buttons))
        # A value in lower case names a destination. Any other is the ID of some business.
        return {(button.name, button.value.islower() and button.value, depth): button for button in shuffled}

    async def _walk_pages(self, person: str) -> None:
        """Press one new button on Home, and then every new button on the pages beyond it. Submit nothing."""
        screen = await self.steps.open_home(person)
        while screen:
            choices = self._name_choices(person, list_buttons(screen))
            key = next((key for key in choices if not self._tried["walk", key]), None)
            view = self.slack.view(person)
            if key and not (view and view["submit"]):
                self._tried["walk", key] += 1
                await self.steps.press(person, choices[key])
            elif view:
                await self.steps.take(person, "goes back", self.slack.close(person))
            screen = self.steps.screens.get_modal(person)

    async def follow(self, person: str, *, to_finish: Sequence[str] = ()) -> bool:
        """Work through the open modals, close them, and return whether anything was recorded.

        With `to_finish`, press only buttons about one of those IDs, and stop when something is recorded.
        """
        has_recorded, pressed = bool(self.steps.effects.events), set()
        for _ in range(MAX_SCREENS):
            screen = self.steps.screens.get_modal(person)
            if screen is None or (to_finish and has_recorded):
                break
            buttons = [button for button in list_buttons(screen) if (screen.id, button.name) not in pressed]
            if to_finish:
                buttons = [button for button in buttons if any(about in button.value for about in to_finish)]
            is_form = self.slack.view(person)["submit"]
            if buttons and (not is_form or (not to_finish and self.dice.random() < 0.5)):
                pressed.add((screen.id, (await self._press_untried(person, buttons)).name))
            elif not is_form or not await self._fill_in(person):
                break
            has_recorded |= bool(self.steps.effects.events)
        await self.steps.close_all(person)
        return has_recorded

    async def _fill_in(self, person: str) -> bool:
        """Submit the form, changing the fields that it rejects. Return whether it was accepted."""
        await self._change_choice(person)
        errors: dict[str, str] = {}
        for _ in range(MAX_ATTEMPTS):
            view = self.slack.view(person)
            if not view or not view["submit"]:
                return True
            values = self._tick_most_members(view["blocks"])
            for block in view["blocks"]:
                name = block["block_id"]
                if block["type"] != "input" or block["element"]["type"] == "file_input" or name in values:
                    continue
                is_filled = any(view["state"].get(name, {}).values())
                chance = 0.1 if is_filled else 0.6 if block.get("optional") else 1
                if block.get("optional") and block["element"]["type"] == "datepicker":
                    chance = 0.2  # Most changes take effect at once.
                if name in errors and is_filled and block.get("optional"):
                    values[name] = None
                elif name in errors and block["element"]["type"] == "datepicker":
                    values[name] = (self.now() + timedelta(days=self.dice.choice((0, 7, 45, 45)))).date().isoformat()
                elif name in errors or (not errors and self.dice.random() < chance):
                    values[name] = self._choose_value(block["element"])
            if not (errors := await self.steps.submit(person, values)):
                return True
        return False

    async def _change_choice(self, person: str) -> None:
        """Sometimes change a field that redraws the form."""
        screen = self.steps.screens.get_modal(person)
        fields = [block for block in screen.blocks if block.get("dispatch_action")]
        if fields and self.dice.random() < 0.6:
            block = self._choose_early(fields)
            action, value = block["element"]["action_id"], super()._choose_value(block["element"])
            await self.steps.press(person, Button(screen, action, block["block_id"], action, value))

    def _choose_value(self, element: Any) -> Any:
        match element["type"]:
            case "static_select" | "radio_buttons":
                return self._choose_early(options_of(element))["value"]
            case "users_select" if self.dice.random() < 0.9:
                return self.dice.choice(OUTSIDERS[:2] if self.dice.random() < 0.6 else self.members[:3])
            case "email_text_input" | "plain_text_input" if "email" in element["action_id"]:
                return f"person{next(self._markers)}@example.org"
            case _:
                return super()._choose_value(element)

    def _choose_text(self, element: Any) -> str:
        text = super()._choose_text(element)
        return text if text.isdigit() or not text else f"zq{next(self._markers)}x {text}"

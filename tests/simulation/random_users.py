"""Simulated users who click, type and fill in forms at random, mostly sensibly and sometimes with nonsense."""

import asyncio
from collections import Counter
from collections.abc import Callable
from datetime import datetime, timedelta
from random import Random
from typing import Any, NamedTuple

from bot.demo.simulator.blocks.elements import elements_of, options_of
from bot.demo.simulator.errors import SimulatedUserError
from bot.views.components.blocks import MENU
from bot.views.components.help import GROUPS
from bot.views.console.screen import read_step

CHANNELS = ("C0CLUSTER", "C0CLUSTER", "C0CLUSTER", "C0PCPG")
WORDS = ("The boiler is broken.", "We need more nurses", "Ça va? <b> & co")
NONSENSE = ("<!channel>", "£1,200", "12.5", "no", "x" * 400, "")
ABOUT = ("", "", "", "cluster-2026-1", "U0DENTAL", "for", "tomorrow", "clinic")
READ = (".explain", ".needed", ".check", ".help", ".show", "file.ask", ".stand-down")
BUSINESS = ("console.everyone", "vote.for", "petition.join")
ANSWERS = (*["vote.for"] * 4, "vote.against", "petition.join")
OFTEN = ("new", "open", "urgent", "meeting", "run", "agenda", "away", "away", "proxy", "declare", "ratify")
"""Commands that are typed more often, because they lead to many other actions."""
OFTEN_IS = 0.6
VERBS = [verb for group in GROUPS.values() for verb in group]
LEAD, LEADS, PRESIDES = "U0LEAD", 0.3, 0.6
"""The Chair acts more often than other users, mostly to start a vote or run a meeting."""
GOES_ON, MEMBERS = 0.85, 0.8
"""The chance that a user with an open modal acts next, and that the acting user is a cluster member."""
AT_HOME = ("Cluster members", "Officers")
TRIES, SENSIBLE = 2, 0.93
"""How many times a user submits a form that doesn't advance, and the chance that typed input is valid."""
USES_BUTTON, REDRAWS = 0.15, 0.25
"""How often someone in a form presses one of its buttons, or changes a choice that redraws it, before submitting."""
LATEST = 6
"""How many of a conversation's latest messages users look at."""


class Press(NamedTuple):
    """A button, or one option of a menu or field. `name` is the action that handles it."""

    name: str
    block: str
    action: str
    value: Any


class RandomUsers:
    """Drives the workspace's users at random. `did` logs their actions, for debugging a failed run."""

    def __init__(self, slack: Any, dice: Random, now: Callable[[], datetime]) -> None:
        self.slack, self.dice, self.now = slack, dice, now
        self.people = sorted(
            user for user, person in slack.world.people.items() if person.kind not in {"bot", "deactivated"}
        )
        self.did: list[str] = []
        self.refused, self.last, self.sitting = 0, LEAD, False
        self.stuck: Counter[str] = Counter()
        self.members = [user for user in self.people if slack.world.people[user].group in AT_HOME]

    async def act(self) -> None:
        """Pick a user at random and perform one action that is available to them."""
        user = LEAD if self.dice.random() < LEADS else self.dice.choice(self.people)
        if self.sitting and self.dice.random() < LEADS:
            user = LEAD
        elif self.slack.view(self.last) is not None and self.dice.random() < GOES_ON:
            user = self.last
        elif user != LEAD and self.dice.random() < MEMBERS:
            user = self.dice.choice(self.members)
        self.last = user
        if self.slack.view(user) is not None:
            await self._attempt(self._use_form, user)
        elif user == LEAD and self.dice.random() < PRESIDES:
            await self._attempt(self._preside, user)
        elif self.dice.random() < 0.25:
            await self._attempt(self._type, user)
        else:
            await self._attempt(self._tap, user)

    async def all_at_once(self) -> None:
        """Have most members respond concurrently to the channel's latest vote or petition."""
        await asyncio.gather(*(self._attempt(self._answer, user) for user in self.members if self.dice.random() < 0.8))

    async def _answer(self, user: str) -> None:
        for message in reversed(self.slack.messages(CHANNELS[0], user)):
            offered = {
                element.get("action_id") for block in message["blocks"] or () for _, element in elements_of(block)
            }
            if answers := [action for action in ANSWERS if action in offered]:
                answer = self.dice.choice(answers)
                self.did.append(f"{user} taps {answer} with the others")
                await self.slack.press(user, CHANNELS[0], message["ts"], answer)
                return

    async def _attempt(self, action: Callable[[str], Any], user: str) -> None:
        try:
            await action(user)
        except SimulatedUserError as error:  # as in the browser, the user sees the error and carries on
            self.refused += 1
            self.did.append(f"  {error}")

    async def _preside(self, user: str) -> None:
        words = f"/quorate {'run' if self.sitting else self.dice.choice(('open', 'open', 'new', 'urgent', 'run'))}"
        self.did.append(f"{user} types {words}")
        await self.slack.command(user, CHANNELS[0], words)

    async def _type(self, user: str) -> None:
        verb = self.dice.choice(OFTEN if self.dice.random() < OFTEN_IS else VERBS)
        words = f"/quorate {verb} {self.dice.choice(ABOUT)}".strip()
        self.did.append(f"{user} types {words}")
        await self.slack.command(user, self.dice.choice(CHANNELS), words)

    async def _tap(self, user: str) -> None:
        place = self.dice.choice((*CHANNELS, "dm", "dm", "dm", "home"))
        if place == "home":
            view = await self.slack.home(user)
            if view is not None and (chosen := self._choose_button(view["blocks"])) is not None:
                self.did.append(f"{user} taps {chosen.name} at home")
                await self.slack.press_view(user, chosen.action, chosen.value, block_id=chosen.block, home=True)
            return
        channel = self.slack.dm_channel(user) if place == "dm" else place
        messages = [post for post in self.slack.messages(channel, user)[-LATEST:] if post["bot"]]
        if not messages:
            return
        message = self.dice.choice(messages)
        if (chosen := self._choose_button(message["blocks"])) is None:
            return
        self.did.append(f"{user} taps {chosen.name} on {message['text'][:50]!r}")
        await self.slack.press(
            user, channel, message["ts"], chosen.action, chosen.value, block_id=chosen.block, state={}
        )

    async def _use_form(self, user: str) -> None:
        view = self.slack.view(user)
        if self.dice.random() < 0.1 or self.stuck[user] >= TRIES:
            self.stuck[user] = 0
            self.did.append(f"{user} closes {view['callback_id']}")
            await self.slack.close(user)
            return
        if not view.get("submit"):
            await self._use_page(user, view)
            return
        if (chosen := self._choose_in_form(view["blocks"])) is not None:
            await self._press_in_view(user, view, chosen)
            return
        values: dict[str, Any] = {}
        for block in view["blocks"]:
            for _, element in elements_of(block):
                spare = block.get("optional") or any(name.startswith("initial_") for name in element)
                fills = self.dice.random() < (0.2 if spare else 0.97)
                if block["type"] == "input" and element["type"] != "file_input" and fills:
                    values.setdefault(block["block_id"], {})[element["action_id"]] = self._choose_value(element)
        names = {block["block_id"] for block in view["blocks"]}
        values |= self._tick_most_members(view["blocks"])
        if {"title", "amount"} <= names and self.dice.random() < SENSIBLE:
            money = self.dice.random() < 0.5
            values["amount"] = "1200" if money else ""
            if "class" in names:
                values["class"] = "financial" if money else "ordinary"
        self.did.append(f"{user} sends {view['callback_id']} {values}")
        await self.slack.submit(user, values)
        after = self.slack.view(user) or {}
        stays = after.get("callback_id") == view["callback_id"] and read_step(after)[0] == read_step(view)[0]
        self.stuck[user] = self.stuck[user] + 1 if stays else 0

    def _tick_most_members(self, blocks: list[Any]) -> dict[str, list[str]]:
        """At the start of a meeting most members have come, so that it is usually quorate."""
        return {
            block["block_id"]: [
                option["value"] for option in options_of(block["element"]) if self.dice.random() < MEMBERS
            ]
            for block in blocks
            if block["block_id"].startswith("present.")
        }

    def _choose_in_form(self, blocks: list[Any]) -> Press | None:
        """Sometimes return a button or a choice that re-renders the form. None means submit the form."""
        roll = self.dice.random()
        if roll < USES_BUTTON:
            return self._choose_button([block for block in blocks if block["type"] != "input"])
        redrawing = [block for block in blocks if block.get("dispatch_action")]
        if roll > USES_BUTTON + REDRAWS or not redrawing:
            return None
        block = self.dice.choice(redrawing)
        action = block["element"]["action_id"]
        return Press(action, block["block_id"], action, self._choose_value(block["element"]))

    async def _use_page(self, user: str, view: Any) -> None:
        if (chosen := self._choose_button(view["blocks"])) is None or chosen.name.endswith(".show"):
            await self.slack.close(user)
            return
        await self._press_in_view(user, view, chosen)

    async def _press_in_view(self, user: str, view: Any, chosen: Press) -> None:
        self.did.append(f"{user} taps {chosen.name} in {view['callback_id']}")
        await self.slack.press_view(user, chosen.action, chosen.value, block_id=chosen.block)

    def _choose_button(self, blocks: list[Any]) -> Press | None:
        """Choose a button or a menu's command, preferring those that do something to those that open a page."""
        presses = [
            press
            for block in blocks
            for _, element in elements_of(block)
            if element["type"] in {"button", "overflow", "static_select"} and not element.get("url")
            for press in self._list_presses(block["block_id"], element)
        ]
        weights = [1 if press.name.endswith(READ) else 30 if press.name in BUSINESS else 4 for press in presses]
        return self.dice.choices(presses, weights)[0] if presses else None

    def _list_presses(self, block: str, element: Any) -> list[Press]:
        action = element["action_id"]
        if action != MENU:
            return [Press(action, block, action, self._choose_value(element))]
        values = (option["value"] for option in options_of(element))
        return [Press(value.partition("|")[0], block, MENU, value) for value in values]

    def _choose_value(self, element: Any) -> Any:
        dice, kind = self.dice, element["type"]
        if kind in {"static_select", "radio_buttons", "overflow"}:
            return dice.choice(options_of(element))["value"]
        if kind in {"checkboxes", "multi_static_select"}:
            return [option["value"] for option in options_of(element) if dice.random() < 0.4]
        if kind in {"conversations_select", "channels_select"}:
            return dice.choice(sorted(channel for channel in self.slack.world.channels if channel.startswith("C")))
        if kind == "users_select":
            return dice.choice(self.people)
        if kind == "multi_users_select":
            return dice.sample(self.people, 2)
        if kind == "datepicker":
            return (self.now() + timedelta(days=dice.randrange(-2, 40))).date().isoformat()
        if kind == "timepicker":
            return f"{dice.randrange(24):02}:{dice.choice((0, 30)):02}"
        if kind in {"number_input", "plain_text_input"}:
            return self._choose_text(element)
        return element.get("value")

    def _choose_text(self, element: Any) -> str:
        if self.dice.random() > SENSIBLE:
            return self.dice.choice((*WORDS, *NONSENSE))
        if element["type"] == "number_input" or "amount" in element["action_id"]:
            return self.dice.choice(("3", "1200", "90000"))
        return self.dice.choice(WORDS)

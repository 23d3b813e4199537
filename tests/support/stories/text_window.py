"""Play a story that is written for the simulator's page, without a browser.

`TextWindow` has the methods of `Window`. It finds the same messages, buttons and options by the same words, in the
simulator's own state, and sends the bot the same requests.
"""

import asyncio
from collections.abc import Callable
from contextlib import contextmanager
from dataclasses import dataclass
from unittest.mock import patch

from playwright.async_api import expect as expect_on_page

from bot.demo.simulator.blocks.elements import elements_of, options_of
from bot.demo.simulator.workspace.modals import fill
from bot.handlers.core.context import HandlerContext
from tests.support.simulated import hand_in
from tests.support.stories.screen_text import read_block, read_option, read_text
from tests.support.stories.window import HOME, MESSAGES
from tests.support.waiting import until


@dataclass(frozen=True)
class Surface:
    """A message, modal or Home tab, or a part of one. `address` holds the arguments that say where a tap was made."""

    blocks: list[dict]
    text: str
    address: dict


@dataclass(frozen=True)
class Place:
    """Like Playwright's locator, this looks its surface up again each time that it is used."""

    name: str
    find: Callable[[], Surface | None]

    async def wait_for(self, look: Callable[[Surface], object], what: str):
        try:
            return await until(lambda: (surface := self.find()) and look(surface), f"{what} in {self.name}")
        except AssertionError as error:
            error.add_note(f"It shows: {(surface := self.find()) and surface.text!r}")
            raise

    async def inner_text(self) -> str:
        return (await self.wait_for(lambda surface: surface, "anything")).text


@dataclass(frozen=True)
class PlaceAssertions:
    place: Place

    async def to_be_visible(self) -> None:
        await self.place.inner_text()

    async def to_have_count(self, count: int) -> None:
        await until(lambda: int(self.place.find() is not None) == count, f"{count} of {self.place.name}")

    async def to_contain_text(self, words: str, *, ignore_case: bool = False) -> None:
        await self.place.wait_for(lambda surface: _has(surface.text, words, ignore_case=ignore_case), repr(words))

    async def not_to_contain_text(self, words: str) -> None:
        await self.place.wait_for(lambda surface: not _has(surface.text, words, ignore_case=False), f"no {words!r}")


def expect(place):
    """Return the assertions for a place in either kind of window."""
    return PlaceAssertions(place) if isinstance(place, Place) else expect_on_page(place)


def _has(text: str, words: str, *, ignore_case: bool = True) -> bool:
    text, words = " ".join(text.split()), " ".join(words.split())
    return words.lower() in text.lower() if ignore_case else words in text


def _list_elements(blocks) -> list[tuple[dict, dict]]:
    return [(block, element) for block in blocks for _, element in elements_of(block)]


@contextmanager
def watch_background_tasks():
    """Yield the set of tasks that the bot's handlers have left running, such as the redrawing of a modal."""
    tasks, start = set(), HandlerContext.run_in_background

    def start_watched(context, call):
        task = start(context, call)
        tasks.add(task)
        task.add_done_callback(tasks.discard)
        return task

    with patch.object(HandlerContext, "run_in_background", start_watched):
        yield tasks


class TextWindow:
    """One person's view of the workspace. Each action waits until the bot has done all that follows from it."""

    def __init__(self, workspace, user: str, place: str, background_tasks: set[asyncio.Task]) -> None:
        self.slack, self.world, self.bot = workspace.slack, workspace.slack.world, workspace.demo.bot
        self.user, self.place = user, HOME if place == "home" else place
        self.background_tasks = background_tasks
        self.errors: dict[str, str] = {}
        self.unconfirmed = None
        self.dialog = Place("the modal", self._find_dialog)
        self.home = Place("Home", self._find_home)

    async def enter(self) -> None:
        if self.place == HOME:
            await self.slack.home(self.user)
        await self.answered()

    async def answered(self) -> None:
        async def is_idle() -> bool:
            await self.slack.settled()
            waiting, *_ = await self.bot.store.backlog(self.bot.clock.now())
            return not (waiting or self.bot.delivery.under_way or self.background_tasks)

        await until(is_idle, "an idle bot")

    async def become(self, name: str) -> None:
        user = self._find_person(name)
        if user != self.user:
            self.user = user
            channels = self._list_channels()
            if self.place not in {HOME, *channels.values()}:
                self.place = next(iter(channels.values()), HOME)
            await self.enter()

    def _find_person(self, name: str) -> str:
        people = (person for person in self.world.people.values() if person.kind not in {"bot", "deactivated"})
        return next(person.id for person in people if _has(person.real_name, name))

    def _list_channels(self) -> dict[str, str]:
        """Return the IDs of the channels by name, in the sidebar's order."""
        channels = (channel for channel in self.world.channels.values() if self.world.sees(self.user, channel))
        ordered = sorted(channels, key=lambda channel: (self.user not in channel.members, channel.name))
        return {channel.name: channel.id for channel in ordered if not channel.is_im}

    async def go(self, place: str) -> None:
        places = {**self._list_channels(), HOME: HOME, MESSAGES: self.slack.dm_channel(self.user)}
        (chosen,) = (key for name, key in places.items() if _has(name, place))
        if chosen != self.place:
            self.place = chosen
            await self.enter()

    def _read(self, blocks) -> str:
        return " ".join(f"{read_block(block, self.world)} {self.errors.get(block['block_id'], '')}" for block in blocks)

    def _find_dialog(self) -> Surface | None:
        view = self.slack.view(self.user)
        if view is None:
            return None
        labels = (view["title"], self._read(view["blocks"]), view["close"], view["submit"])
        return Surface(view["blocks"], " ".join(filter(None, labels)), {})

    async def has_dialog(self) -> bool:
        return self.slack.view(self.user) is not None

    async def is_showing(self, words: str) -> bool:
        dialog = self._find_dialog()
        return dialog is not None and _has(dialog.text, words)

    def _find_home(self) -> Surface | None:
        view = self.slack.stage.modals.homes.get(self.user)
        return Surface(view.blocks, self._read(view.blocks), {"home": True}) if view and self.place == HOME else None

    def _find_message(self, is_wanted: Callable[[str], bool], *, newest: bool) -> Surface | None:
        messages = [] if self.place == HOME else self.slack.messages(self.place, self.user)
        for message in reversed(messages) if newest else messages:
            blocks = message["blocks"] or []
            body = self._read(blocks) or read_text({"type": "mrkdwn", "text": message["text"]}, self.world)
            files = (f"{file['title']} {file['name']}" for file in message["files"] or ())
            text = " ".join(["Only visible to you" if message["ephemeral"] else "", body, *files])
            if is_wanted(text):
                return Surface(blocks, text, {"channel": self.place, "ts": message["ts"]})
        return None

    def message(self, *words: str) -> Place:
        def has_all(text: str) -> bool:
            return all(_has(text, part) for part in words)

        return Place(f"a message with {words}", lambda: self._find_message(has_all, newest=True))

    async def sees(self, *words: str) -> Place:
        message = self.message(*words)
        await expect(message).to_be_visible()
        return message

    def card(self, ref: str) -> Place:
        def has_reference(text: str) -> bool:
            return any(not rest[:1].isdigit() for rest in text.split(ref)[1:])

        return Place(f"the card of {ref}", lambda: self._find_message(has_reference, newest=False))

    def _narrow(self, place: Place, name: str, choose: Callable[[list[dict]], list[dict]]) -> Place:
        def find() -> Surface | None:
            surface = place.find()
            blocks = choose(surface.blocks) if surface else []
            return Surface(blocks, self._read(blocks), surface.address) if blocks else None

        return Place(f"{name} of {place.name}", find)

    def row(self, place: Place, words: str) -> Place:
        def choose(blocks):
            found = [_has(read_block(block, self.world), words) for block in blocks]
            rows = zip(blocks, found, [False, *found], strict=False)
            return [
                block for block, has_words, is_below in rows if has_words or (is_below and block["type"] == "actions")
            ]

        return self._narrow(place, f"the row {words!r}", choose)

    def field(self, name: str) -> Place:
        def is_named(block_id: str) -> bool:
            prefixes = (f"{name}~", f"{name}@", *(("present.",) if name == "present" else ()))
            is_count = block_id.startswith("hands.") and block_id.endswith(f".{name}")
            return block_id == name or block_id.startswith(prefixes) or is_count

        return self._narrow_to_inputs(f"the field {name}", lambda block: is_named(block["block_id"]))

    def _narrow_to_inputs(self, name: str, is_wanted: Callable[[dict], bool]) -> Place:
        return self._narrow(
            self.dialog,
            name,
            lambda blocks: [block for block in blocks if block["type"] == "input" and is_wanted(block)],
        )

    async def _use(self, place: Place, what: str, list_values: Callable[[dict], list]) -> None:
        """Use the first control in the place for which `list_values` has a value."""

        def find(surface):
            elements = _list_elements(surface.blocks)
            uses = [(surface, block, element, value) for block, element in elements for value in list_values(element)]
            return min(uses, key=lambda use: use[2]["type"] != "button", default=None)

        surface, block, element, value = await place.wait_for(find, what)
        if "confirm" in element:
            self.unconfirmed = surface, block, element, value
        else:
            await self._deliver(surface, block, element, value)

    async def _deliver(self, surface: Surface, block, element, value) -> None:
        block_id, action = block["block_id"], element["action_id"]
        if block["type"] == "input":
            self.errors.pop(block_id, None)
            view = self.slack.stage.modals.top(self.user)
            view.raw = fill(view.blocks, {block_id: {action: value}}, before=view.raw)
            triggers = element.get("dispatch_action_config", {}).get("trigger_actions_on", ())
            is_typed = element["type"].endswith("_input") and element["type"] != "file_input"
            if not block.get("dispatch_action") or (is_typed and "on_character_entered" not in triggers):
                return
        press = self.slack.press if "ts" in surface.address else self.slack.press_view
        await press(self.user, action_id=action, value=value, block_id=block_id, **surface.address)
        if "tab=home" in element.get("url", ""):
            await self.go(HOME)
        await self.answered()

    async def confirm(self, label: str = "") -> None:
        assert self.unconfirmed, "Nothing asked for confirmation."
        (surface, block, element, value), self.unconfirmed = self.unconfirmed, None
        assert _has(element["confirm"]["confirm"]["text"], label)
        await self._deliver(surface, block, element, value)

    async def tap(self, place: Place, action: str) -> None:
        def list_values(element):
            if element["type"] == "button":
                return [element.get("value")] * (element["action_id"] == action)
            return [option for option in options_of(element) if option["value"].startswith(f"{action}|")]

        await self._use(place, action, list_values)

    tap_first = tap

    async def pick(self, place: Place, label: str, action: str = "") -> None:
        def list_values(element):
            if element["type"] == "radio_buttons":
                return [option for option in options_of(element) if read_text(option["text"], self.world) == label]
            is_menu = element["type"] == "static_select" and action in {"", element["action_id"]}
            return self._match_options(element, label) if is_menu else []

        await self._use(place, f"the option {label!r}", list_values)

    def _match_options(self, element, label: str) -> list[dict]:
        return [option for option in options_of(element) if _has(read_option(option, self.world), label)]

    async def fill(self, **entries: str | tuple[str, ...]) -> None:
        for name, entry in entries.items():
            await self._enter(self.field(name), entry)

    async def fill_labelled(self, label: str, entry: str) -> None:
        await self._enter(
            self._narrow_to_inputs(f"the field {label!r}", lambda block: _has(block["label"]["text"], label)), entry
        )

    async def _enter(self, field: Place, entry) -> None:
        for label in (entry,) if isinstance(entry, str) else entry:
            await self._use(field, repr(label), lambda element, label=label: self._list_entries(field, element, label))

    def _list_entries(self, field: Place, element, label: str) -> list:
        """List the values that the element could have once `label` is typed into it, or chosen or toggled in it."""
        kind = element["type"]
        if kind == "radio_buttons":
            return [option for option in options_of(element) if read_text(option["text"], self.world) == label]
        if kind.endswith("users_select"):
            choices = [self._find_person(label)]
        elif kind.endswith(("conversations_select", "channels_select")):
            choices = [key for name, key in self._list_channels().items() if _has(name, label)]
        elif kind == "checkboxes" or kind.endswith("static_select"):
            choices = self._match_options(element, label)
        else:
            return [label or None]
        if kind != "checkboxes" and not kind.startswith("multi_"):
            return choices
        (block,) = (block for block in field.find().blocks if block["element"] is element)
        held = self.slack.view(self.user)["state"][block["block_id"]][element["action_id"]]
        return [
            [other for other in held if other != choice] if choice in held else [*held, choice] for choice in choices
        ]

    async def tick(self, name: str) -> None:
        await self._use(self.field(name), "a checkbox", lambda element: [[option] for option in options_of(element)])

    async def upload(self, name: str, files: list[dict]) -> None:
        uploaded = [hand_in(self.slack, file["name"], file["buffer"]) for file in files]
        await self._use(
            self.field(name), "a file input", lambda element: [uploaded] * (element["type"] == "file_input")
        )

    async def send(self) -> None:
        await until(lambda: (self.slack.view(self.user) or {}).get("submit"), "a form to submit")
        self.errors = dict((await self.slack.submit(self.user)).errors)
        await self.answered()

    async def back(self) -> None:
        await expect(self.dialog).to_be_visible()
        self.errors = {}
        await self.slack.close(self.user)
        await self.answered()

    async def close(self) -> None:
        await self.back()
        await expect(self.dialog).to_have_count(0)

    async def close_all(self) -> None:
        while self.slack.view(self.user):
            await self.back()

    async def type(self, text: str) -> None:
        await self.answered()
        await self.slack.say(self.user, self.place, text)
        await self.answered()

    async def picture(self, name: str, subject: Place | None = None) -> None:
        """There is nothing to photograph."""

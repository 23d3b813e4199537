"""Read the simulator's screens: the buttons on them, and which of them are new."""

import json
import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Any, NamedTuple

from bot.demo.simulator.blocks.elements import elements_of, options_of
from bot.views.components.blocks import MENU

HOME, MODAL = "Home", "modal"
SUBMIT, FIELD = "(submit)", "(field)"
"""The action of a form's submit button, and the value of a field that redraws its form."""


@lru_cache(maxsize=10_000)
def strip_ids(value: str) -> str:
    """Keep the words in lower case, which name a destination. The rest identifies some person or business."""
    return " ".join(word for word in re.split(r"[^\w-]+", value) if re.fullmatch(r"[a-z_-]+", word))


class Screen(NamedTuple):
    """A message, a modal or Home. `place` is the message's conversation, or else `HOME` or `MODAL`."""

    place: str
    id: str
    readers: tuple[str, ...]
    title: str
    blocks: list[Any]
    is_private: bool = True
    depth: int = 0
    is_form: bool = False
    is_ephemeral: bool = False

    @property
    def content(self) -> str:
        return json.dumps([self.title, self.blocks])


class Button(NamedTuple):
    """A button, or a command in a menu. `name` is the action that handles it."""

    screen: Screen
    name: str
    block: str
    action: str
    value: str
    is_primary: bool = False

    @property
    def key(self) -> str:
        """What the button does, whichever business it is about."""
        return f"{self.name} {strip_ids(self.value)}"

    @property
    def goal(self) -> str:
        """A button is worth trying again with a different number of modals open."""
        return f"{self.key} {self.screen.depth}"


def list_controls(modal: Screen) -> list[Button]:
    """Return a modal's buttons, then the fields that redraw it, and last its submit button."""
    controls = list_buttons(modal)
    for block in modal.blocks:
        if block.get("dispatch_action"):
            action = block["element"]["action_id"]
            controls.append(Button(modal, action, block["block_id"], action, FIELD))
    return [*controls, Button(modal, f"{modal.title}+", "", SUBMIT, "")] if modal.is_form else controls


def list_buttons(*screens: Screen) -> list[Button]:
    return [button for screen in screens for block in screen.blocks for button in _read_block(screen, block)]


def _read_block(screen: Screen, block: Any) -> Iterator[Button]:
    for _, element in elements_of(block):
        action, block_id = element["action_id"], block["block_id"]
        if element["type"] == "button" and not element.get("url"):
            yield Button(screen, action, block_id, action, element.get("value", ""), element.get("style") == "primary")
        elif element["type"] in {"overflow", "static_select"} and block["type"] != "input":
            for option in options_of(element):
                name = option["value"].partition("|")[0] if action == MENU else action
                yield Button(screen, name, block_id, action, option["value"])


class Screens:
    """Everything that anyone in the workspace can see."""

    def __init__(self, slack: Any) -> None:
        self._world, self._modals = slack.world, slack.deliveries.stage.modals
        self._seen: dict[tuple[str, str], Screen] = {}
        self.before_edit: dict[tuple[str, str], Screen] = {}
        self._buttons: dict[tuple[str, str], list[Button]] = {}
        self._messages: dict[str, list[Screen]] = {}
        self._changed = dict.fromkeys(self._world.channels)
        self._world.tell = lambda change, _audience: self._changed.setdefault(change.get("channel"))

    def list_messages(self, person: str | None = None) -> list[Screen]:
        screens = (screen for screens in self._messages.values() for screen in screens)
        return [screen for screen in screens if person is None or person in screen.readers]

    def list_sent_buttons(self) -> list[Button]:
        return [button for screen in self.list_messages() for button in self._buttons[screen[:2]]]

    def get_modal(self, person: str) -> Screen | None:
        view = self._modals.top(person)
        return view and _read_view(view)._replace(depth=len(self._modals.stacks[person]))

    def get_home(self, person: str) -> Screen:
        return _read_view(self._modals.homes[person])

    def take_new(self) -> list[Screen]:
        """Return the screens that have appeared, changed or gained a reader since the last call."""
        screens = list(map(_read_view, self._modals.by_id.values()))
        for channel in filter(None, self._changed):
            self._messages[channel] = self._read_channel(self._world.channels[channel])
            screens += self._messages[channel]
        self._changed.clear()
        new = [screen for screen in screens if self._seen.get(screen[:2]) != screen]
        self.before_edit = {key: self._seen[key] for screen in new if (key := screen[:2]) in self._seen}
        self._seen |= {screen[:2]: screen for screen in new}
        self._buttons |= {screen[:2]: list_buttons(screen) for screen in new if screen.place not in {HOME, MODAL}}
        return new

    def _read_channel(self, channel: Any) -> list[Screen]:
        members = tuple(sorted(set(channel.members) - {self._world.app.bot_user}))
        posts = [(members, channel.is_im, post) for post in channel.messages.values()]
        for reader, whispers in channel.whispers.items():
            posts += [((reader,), True, post) for post in whispers if self._world.sees(reader, channel)]
        return [
            Screen(
                channel.id, post.ts, readers, post.text, post.blocks or [], is_private, is_ephemeral=bool(post.audience)
            )
            for readers, is_private, post in posts
        ]


def _read_view(view: Any) -> Screen:
    place = HOME if view.given["type"] == "home" else MODAL
    title, is_form = view.given.get("callback_id") or place, bool(view.given.get("submit"))
    return Screen(place, view.id, (view.user,), title, view.blocks, is_form=is_form)

"""Read the simulator's screens: the buttons on them, and which of them are new."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any, NamedTuple

from bot.slack_simulator.blocks.elements import elements_of, options_of
from bot.views.components.blocks import MENU

HOME, MODAL = "Home", "modal"


class Screen(NamedTuple):
    """A message, a modal or Home. `place` is the message's conversation, or else `HOME` or `MODAL`."""

    place: str
    id: str
    readers: tuple[str, ...]
    title: str
    blocks: list[Any]
    is_private: bool = True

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
        self._seen: dict[tuple[str, str], tuple[str, list[Any]]] = {}

    def list_messages(self, person: str | None = None) -> list[Screen]:
        screens = []
        for channel in self._world.channels.values():
            members = tuple(sorted(set(channel.members) - {self._world.app.bot_user}))
            posts = [(members, channel.id.startswith("D"), post) for post in channel.messages.values()]
            posts += [((reader,), True, post) for reader, whispers in channel.whispers.items() for post in whispers]
            screens += [
                Screen(channel.id, post.ts, readers, post.text, post.blocks or [], is_private)
                for readers, is_private, post in posts
                if person is None or person in readers
            ]
        return screens

    def get_modal(self, person: str) -> Screen | None:
        view = self._modals.top(person)
        return view and _read_view(view)

    def get_home(self, person: str) -> Screen:
        return _read_view(self._modals.homes[person])

    def take_new(self) -> list[Screen]:
        """Return the screens that have appeared or changed since the last call."""
        screens = [*self.list_messages(), *map(_read_view, self._modals.by_id.values())]
        before, self._seen = self._seen, {screen[:2]: (screen.title, screen.blocks) for screen in screens}
        return [screen for screen in screens if before.get(screen[:2]) != (screen.title, screen.blocks)]


def _read_view(view: Any) -> Screen:
    place = HOME if view.given["type"] == "home" else MODAL
    return Screen(place, view.id, (view.user,), view.given.get("callback_id") or place, view.blocks)

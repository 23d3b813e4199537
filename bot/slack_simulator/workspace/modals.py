"""Track each user's views: a stack of up to three modals, and a Home tab."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from bot.slack_simulator.blocks.additions import add_slack_properties
from bot.slack_simulator.blocks.surfaces import check_view, name_blocks
from bot.slack_simulator.errors import Json, SlackError
from bot.slack_simulator.workspace.inputs import Raw, fill, same_fields, slack_state
from bot.slack_simulator.workspace.world import World

DEPTH = 3


@dataclass(slots=True)
class View:
    """An open modal or a Home tab. `given` is the view that the app sent, and `raw` holds the user's input."""

    id: str
    user: str
    given: Json
    hash: str
    root: str
    previous: str | None = None
    raw: Raw = field(default_factory=dict)
    earlier_state: Json = field(default_factory=lambda: {"values": {}})
    """The state of the fields before the last update that added or removed any."""

    @property
    def blocks(self) -> list[Json]:
        blocks: list[Json] = self.given["blocks"]
        return blocks


@dataclass(slots=True)
class Modals:
    """Holds every user's open modals and Home tab."""

    world: World
    stacks: dict[str, list[View]] = field(default_factory=dict)
    homes: dict[str, View] = field(default_factory=dict)
    by_id: dict[str, View] = field(default_factory=dict)
    by_external: dict[str, View] = field(default_factory=dict)

    def top(self, user: str) -> View | None:
        stack = self.stacks.get(user)
        return stack[-1] if stack else None

    def open(self, user: str, given: Json) -> View:
        """Open a modal for the user, closing any that are already open. Raise SlackError if it is invalid."""
        check_view(given, kind="modal")
        self._check_external_id(given, None)
        self.clear(user)
        return self._add(user, given)

    def push(self, user: str, given: Json) -> View:
        """Push a modal onto the user's stack. Raise SlackError if it is invalid or three are already open."""
        check_view(given, kind="modal")
        self._check_external_id(given, None)
        if len(self.stacks.get(user, ())) >= DEPTH:
            raise SlackError("push_limit_reached")
        return self._add(user, given)

    def update(self, view: View, given: Json, known_hash: str | None = None) -> View:
        """Replace a view's content, keeping the user's input in fields whose block and action IDs are unchanged.

        Choices that are no longer offered are dropped. Raise SlackError if the view is invalid or the hash is stale.
        """
        check_view(given, kind=view.given["type"])
        if known_hash is not None and known_hash != view.hash:
            raise SlackError("hash_conflict")
        self._check_external_id(given, view)
        self.by_external.pop(view.given.get("external_id", ""), None)
        old, view.given = view.blocks, self._add_ids(given)
        raw = fill(view.blocks, {}, before=same_fields(view.raw, old, view.blocks))
        if _list_fields(raw) != _list_fields(view.raw):
            view.earlier_state = slack_state(old, view.raw)
        view.raw = raw
        view.hash = self._make_hash()
        self._index(view)
        self._notify_page(view)
        return view

    def publish(self, user: str, given: Json, known_hash: str | None = None) -> View:
        """Create or update a user's Home tab."""
        check_view(given, kind="home")
        home = self.homes.get(user)
        if home is not None:
            return self.update(home, given, known_hash)
        if known_hash is not None:
            raise SlackError("hash_conflict")
        view = self._create_view(user, given)
        self.homes[user] = view
        self._notify_page(view)
        return view

    def close(self, user: str) -> View | None:
        """Close the user's top modal and return it, or return None if none is open."""
        stack = self.stacks.get(user)
        if not stack:
            return None
        view = stack.pop()
        self._forget(view)
        self._notify_page(view)
        return view

    def clear(self, user: str) -> list[View]:
        """Close all the user's modals and return them, topmost first."""
        closed = list(reversed(self.stacks.pop(user, [])))
        for view in closed:
            self._forget(view)
        if closed:
            self._notify_page(closed[0])
        return closed

    def find(self, view_id: str | None, external_id: str | None = None) -> View | None:
        if view_id is not None:
            return self.by_id.get(view_id)
        return self.by_external.get(external_id or "")

    def as_slack(self, view: View) -> Json:
        """Return Slack's view object, including the state of its fields."""
        app = self.world.app
        payload: Json = {
            "id": view.id,
            "team_id": self.world.team_id,
            "private_metadata": "",
            "callback_id": "",
            "external_id": "",
            "title": None,
            "submit": None,
            "close": None,
            "clear_on_close": False,
            "notify_on_close": False,
            **view.given,
            "blocks": add_slack_properties(view.blocks),
            "state": slack_state(view.blocks, view.raw),
            "hash": view.hash,
            "root_view_id": view.root,
            "previous_view_id": view.previous,
            "app_id": app.id,
            "app_installed_team_id": self.world.team_id,
            "bot_id": app.bot_id,
        }
        return payload

    def _add(self, user: str, content: Json) -> View:
        stack = self.stacks.setdefault(user, [])
        view = self._create_view(user, content)
        if stack:
            view.root, view.previous = stack[0].id, stack[-1].id
        stack.append(view)
        self._notify_page(view)
        return view

    def _create_view(self, user: str, content: Json) -> View:
        name = f"V0{self.world.fresh():08d}"
        view = View(id=name, user=user, given=self._add_ids(content), hash=self._make_hash(), root=name)
        view.raw = fill(view.blocks, {})
        self._index(view)
        return view

    def _add_ids(self, content: Json) -> Json:
        return {**content, "blocks": name_blocks(content["blocks"], self.world.fresh())}

    def _make_hash(self) -> str:
        return f"{int(self.world.clock())}.{self.world.fresh():08x}"

    def _check_external_id(self, content: Json, own: View | None) -> None:
        holder = self.by_external.get(content.get("external_id", ""))
        if holder is not None and holder is not own:
            raise SlackError("duplicate_external_id")

    def _index(self, view: View) -> None:
        self.by_id[view.id] = view
        if view.given.get("external_id"):
            self.by_external[view.given["external_id"]] = view

    def _forget(self, view: View) -> None:
        self.by_id.pop(view.id, None)
        self.by_external.pop(view.given.get("external_id", ""), None)

    def _notify_page(self, view: View) -> None:
        kind = "home" if view.given["type"] == "home" else "view"
        self.world.tell({"type": kind, "view_id": view.id}, (view.user,))


def _list_fields(raw: Raw) -> set[tuple[str, str]]:
    return {(block, action) for block, values in raw.items() for action in values}


def as_desk(view: View | None, depth: int = 1) -> Json | None:
    """Convert a view to the JSON that the browser page renders. Return None if there is no view."""
    if view is None:
        return None
    content: dict[str, Any] = view.given
    return {
        "id": view.id,
        "type": content["type"],
        "title": (content.get("title") or {}).get("text"),
        "submit": (content.get("submit") or {}).get("text"),
        "close": (content.get("close") or {}).get("text"),
        "blocks": content["blocks"],
        "callback_id": content.get("callback_id", ""),
        "private_metadata": content.get("private_metadata", ""),
        "state": view.raw,
        "hash": view.hash,
        "depth": depth,
    }

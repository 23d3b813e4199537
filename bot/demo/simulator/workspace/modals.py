"""Track each user's modals and Home tab, and convert and validate what they enter as Slack's client does."""

import re
from dataclasses import dataclass, field
from decimal import Decimal, InvalidOperation
from typing import Any

from bot.demo.simulator.blocks.elements import elements_of, options_of
from bot.demo.simulator.blocks.surfaces import add_slack_properties, check_view, name_blocks
from bot.demo.simulator.errors import Json, SimulatedUserError, SlackError
from bot.demo.simulator.workspace.world import World

Raw = dict[str, dict[str, Any]]

# element type -> (name of its value in Slack's state, name of its initial value)
HOLDS: dict[str, tuple[str, str]] = {
    "plain_text_input": ("value", "initial_value"),
    "number_input": ("value", "initial_value"),
    "email_text_input": ("value", "initial_value"),
    "url_text_input": ("value", "initial_value"),
    "rich_text_input": ("rich_text_value", "initial_value"),
    "static_select": ("selected_option", "initial_option"),
    "external_select": ("selected_option", "initial_option"),
    "radio_buttons": ("selected_option", "initial_option"),
    "overflow": ("selected_option", ""),
    "checkboxes": ("selected_options", "initial_options"),
    "multi_static_select": ("selected_options", "initial_options"),
    "users_select": ("selected_user", "initial_user"),
    "multi_users_select": ("selected_users", "initial_users"),
    "conversations_select": ("selected_conversation", "initial_conversation"),
    "multi_conversations_select": ("selected_conversations", "initial_conversations"),
    "channels_select": ("selected_channel", "initial_channel"),
    "multi_channels_select": ("selected_channels", "initial_channels"),
    "datepicker": ("selected_date", "initial_date"),
    "timepicker": ("selected_time", "initial_time"),
    "datetimepicker": ("selected_date_time", "initial_date_time"),
    "file_input": ("files", ""),
}
KEPT = frozenset(HOLDS) - {"overflow"}
LISTS = frozenset(name for name, (field, _) in HOLDS.items() if field.endswith("s"))

DEPTH = 3


def settle(element: Json, raw: Any) -> Any:
    """Convert a raw input value to the form that Slack stores for this element.

    An option may be given by its value or as a whole object. Raise SimulatedUserError if it is not offered.
    """
    kind = element["type"]
    if raw is None or raw == "":
        return [] if kind in LISTS else None
    if kind in {"checkboxes", "multi_static_select"}:
        return [_find_option(element, entry) for entry in raw]
    if kind in {"static_select", "radio_buttons", "overflow"}:
        return _find_option(element, raw)
    if kind == "datetimepicker":
        return int(raw)
    return raw


def _find_option(element: Json, raw: Any) -> Json:
    value = raw.get("value") if isinstance(raw, dict) else raw
    for offered in options_of(element):
        if offered["value"] == value:
            return offered
    raise SimulatedUserError("no_such_option", f"{value!r} is not among the choices.")


def fill(blocks: list[Json], given: Raw, before: Raw | None = None) -> Raw:
    """Return the value of every field, taken from `given`, else `before`, else the field's initial value.

    Earlier choices that are no longer offered are dropped. One in `given` raises SimulatedUserError.
    """
    filled: Raw = {}
    for block in blocks:
        for _, element in elements_of(block):
            if element["type"] not in KEPT:
                continue
            name, action = block["block_id"], element["action_id"]
            if action in given.get(name, {}):
                value = settle(element, given[name][action])
            elif action in (before or {}).get(name, {}):
                value = _keep_valid_choices(element, (before or {})[name][action])
            else:
                value = settle(element, element.get(HOLDS[element["type"]][1]))
            filled.setdefault(name, {})[action] = value
    return filled


def _keep_valid_choices(element: Json, before: Any) -> Any:
    """Return an element's earlier value without any choices that are no longer offered."""
    if isinstance(before, list):
        return [value for choice in before for value in _convert_if_offered(element, [choice])]
    values = _convert_if_offered(element, before)
    return values[0] if values else None


def _convert_if_offered(element: Json, value: Any) -> list[Any]:
    """Return the converted value as a list, which is empty if the value is not among the options."""
    try:
        converted = settle(element, value)
    except SimulatedUserError:
        return []
    return converted if isinstance(converted, list) else [converted]


def same_fields(raw: Raw, old: list[Json], new: list[Json]) -> Raw:
    """Return the entered values of the fields that have the same IDs and type in the old and new blocks."""
    common = _get_field_types(old).items() & _get_field_types(new).items()
    fields = {field for field, _ in common}
    return {
        block: {action: value for action, value in values.items() if (block, action) in fields}
        for block, values in raw.items()
    }


def _get_field_types(blocks: list[Json]) -> dict[tuple[str, str], str]:
    return {
        (block["block_id"], element["action_id"]): element["type"]
        for block in blocks
        for _, element in elements_of(block)
        if element["type"] in KEPT
    }


def slack_state(blocks: list[Json], filled: Raw) -> Json:
    """Build Slack's `state` object: {"values": {block_id: {action_id: {"type": ..., field: value}}}}."""
    values: Json = {}
    for block in blocks:
        for _, element in elements_of(block):
            kind = element["type"]
            if kind in KEPT:
                name, action = block["block_id"], element["action_id"]
                value = filled.get(name, {}).get(action)
                values.setdefault(name, {})[action] = {"type": kind, HOLDS[kind][0]: value}
    return {"values": values}


def complaints(blocks: list[Json], filled: Raw) -> dict[str, str]:
    """Return the errors that Slack's client would show before submitting the form, by block ID."""
    errors: dict[str, str] = {}
    for block in blocks:
        if block["type"] != "input":
            continue
        element = block["element"]
        value = filled.get(block["block_id"], {}).get(element["action_id"])
        error = _check_required(block, value) if value in (None, []) else _check_value(element, value)
        if error:
            errors[block["block_id"]] = error
    return errors


def _check_required(block: Json, _value: Any) -> str | None:
    return None if block.get("optional") else "Please complete this required field."


def _check_value(element: Json, value: Any) -> str | None:
    match element["type"]:
        case "plain_text_input":
            return _check_length(element, str(value))
        case "number_input":
            return _check_number(element, str(value))
        case "email_text_input" if not re.fullmatch(r"[^@\s]+@[^@\s]+\.[^@\s]+", str(value)):
            return "Please enter a valid email address."
        case "url_text_input" if not re.match(r"https?://\S+\Z", str(value)):
            return "Please enter a valid URL."
    most = element.get("max_selected_items") or element.get("max_files")
    if most is not None and len(value) > most:
        return f"Please choose no more than {most}."
    return None


def _check_length(element: Json, value: str) -> str | None:
    least, most = element.get("min_length", 0), element.get("max_length", 3000)
    if len(value) < least:
        return f"Must be at least {least} characters."
    if len(value) > most:
        return f"Must be less than {most + 1} characters."
    return None


def _check_number(element: Json, value: str) -> str | None:
    try:
        number = Decimal(value)
    except InvalidOperation:
        return "Please enter a number."
    if not number.is_finite() or (not element["is_decimal_allowed"] and number != number.to_integral_value()):
        return "Please enter a whole number." if number.is_finite() else "Please enter a number."
    if "min_value" in element and number < Decimal(element["min_value"]):
        return f"Must be at least {element['min_value']}."
    if "max_value" in element and number > Decimal(element["max_value"]):
        return f"Must be at most {element['max_value']}."
    return None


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

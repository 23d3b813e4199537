"""Parse a Slack payload into an `Interaction`: a button press, a submitted form, a command or an event.

`from_action` reduces two open-ended kinds of action ID to registered ones. A suffix from "~" onwards only tells one
copy of a control from another. In a menu of commands, the chosen option's value is an action ID, then "|", then a
button's value.
"""

import hashlib
import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from bot.rules.parsing.commands import command_typed, find_cancelling_command
from bot.text import Words
from bot.views.components.blocks import BLOCKS_IN_MODAL, LABEL, MENU, get_options, plain, select
from bot.views.components.fields import find_person_field, is_outside_list, render_list_buttons
from bot.views.components.form import get_field_name, join_boxes, read_boxes
from bot.views.components.help import split_words
from bot.views.people.absences import FORM, NAMING
from storage.facts import Act

Block = Mapping[str, Any]
View = Mapping[str, Any]
MARK = "~"

SECOND, REQUIRED = "+outside", "+required"
"""The suffixes of a second list's block ID. Both lists are optional in Slack, so the ID says if one is needed."""
ONLY = "+only"
"""The suffix of a second list that is shown in place of its picker."""
_PICKERS = ("users_select", "multi_users_select")

Payload = Mapping[str, Any]
PARSE_ERRORS = (KeyError, IndexError, TypeError, AttributeError, StopIteration)
"""The errors that parsing raises when a payload has a missing or mistyped field."""

_CHOICE = {"action_id", "confirm", "focus_on_load"}
_MENU = {*_CHOICE, "placeholder"}
_OPTION = {"text", "value", "description", "url"}
_BY_TYPE = {
    # Blocks
    "actions": {"block_id", "elements"},
    "context": {"block_id", "elements"},
    "divider": {"block_id"},
    "header": {"block_id", "text"},
    "input": {"block_id", "label", "element", "hint", "optional", "dispatch_action"},
    "rich_text": {"block_id", "elements"},
    "section": {"block_id", "text", "fields", "accessory", "expand"},
    # Interactive elements
    "button": {"action_id", "text", "url", "value", "style", "confirm", "accessibility_label"},
    "checkboxes": {*_CHOICE, "options", "initial_options"},
    "conversations_select": {
        *_MENU,
        "initial_conversation",
        "default_to_current_conversation",
        "filter",
        "response_url_enabled",
    },
    "datepicker": {*_MENU, "initial_date"},
    "file_input": {"action_id", "filetypes", "max_files"},
    "multi_static_select": {*_MENU, "options", "option_groups", "initial_options", "max_selected_items"},
    "multi_users_select": {*_MENU, "initial_users", "max_selected_items"},
    "overflow": {"action_id", "options", "confirm"},
    "plain_text_input": {
        "action_id",
        "placeholder",
        "focus_on_load",
        "initial_value",
        "multiline",
        "min_length",
        "max_length",
        "dispatch_action_config",
    },
    "radio_buttons": {*_CHOICE, "options", "initial_option"},
    "static_select": {*_MENU, "options", "option_groups", "initial_option", "show_search_input"},
    "timepicker": {*_MENU, "initial_time", "timezone"},
    "users_select": {*_MENU, "initial_user"},
    # Text
    "mrkdwn": {"text", "verbatim"},
    "plain_text": {"text", "emoji"},
    # Rich text
    "rich_text_list": {"elements", "style", "indent", "offset", "border"},
    "rich_text_preformatted": {"elements", "border"},
    "rich_text_quote": {"elements", "border"},
    "rich_text_section": {"elements"},
    "channel": {"channel_id", "style"},
    "date": {"timestamp", "format", "url", "fallback", "style"},
    "link": {"url", "text", "unsafe", "style"},
    "text": {"text", "style"},
    "user": {"user_id", "style"},
}
_BY_PLACE = {
    **dict.fromkeys(("options", "initial_option", "initial_options"), _OPTION),
    "confirm": {"title", "text", "confirm", "deny", "style"},
    "dispatch_action_config": {"trigger_actions_on"},
    "filter": {"include", "exclude_external_shared_channels", "exclude_bot_users"},
    "option_groups": {"label", "options"},
    "style": {"bold", "italic", "strike", "code"},
}
"""Objects that have no type, by the property that holds them."""


# Form fields whose options change while the form is open.
# Slack keeps a field's selection under its block ID, even when that option is no longer offered. The field then looks
# filled in, but the form is refused. So a field gets a new ID suffix when its options change. Handlers and views see
# only its plain name.


def strip_suffixes(view: View) -> tuple[View, dict[str, str]]:
    """Return the view with plain field names, and the Slack block ID of each field that had a suffix."""
    ids = {str(block.get("block_id", "")) for block in view.get("blocks") or ()}
    marks = {block_id.partition(MARK)[0]: block_id for block_id in ids if MARK in block_id}
    if not marks:
        return view, {}
    values = (view.get("state") or {}).get("values") or {}
    blocks = [{**block, "block_id": _get_name(block)} for block in view["blocks"]]
    state = {"values": {block_id.partition(MARK)[0]: entered for block_id, entered in values.items()}}
    return {**view, "blocks": blocks, "state": state}, marks


def add_suffixes(view: View, before: View, marks: Mapping[str, str]) -> View:
    """Return the view that replaces `before`, with a new block ID for each field whose options have changed."""
    offered = {_get_name(block): options for block in before.get("blocks") or () if (options := _list_options(block))}
    return {**view, "blocks": [_add_suffix(block, offered, marks) for block in view.get("blocks") or ()]}


def _add_suffix(block: Block, offered: Mapping[str, Sequence[str]], marks: Mapping[str, str]) -> Block:
    name, offers = _get_name(block), _list_options(block)
    if not offers or name not in offered:
        return block
    if offers == offered[name]:
        return {**block, "block_id": marks.get(name, name)}
    return {**block, "block_id": f"{name}{MARK}{hashlib.sha256(repr(offers).encode()).hexdigest()[:12]}"}


def _get_name(block: Block) -> str:
    return str(block.get("block_id", "")).partition(MARK)[0]


def _list_options(block: Block) -> list[str]:
    """Return the values of a block's options."""
    return [str(option["value"]) for element in list_elements(block) for option in get_options(element)]


def list_elements(block: Block) -> Iterator[Mapping[str, Any]]:
    yield from (block[name] for name in ("element", "accessory") if name in block)
    if block.get("type") == "actions":
        yield from block["elements"]


# Slack's user picker cannot offer people outside Slack, so each picker gets a second list on its way out.
# A field from `ask_for_person` shows one list at a time, so that Slack does not label a needed field as optional. The
# two are folded back into one field when the form comes in. Handlers and views see only that field.


def list_pickers(view: View) -> list[Block]:
    """Return a form's user pickers, unless they have their second lists already."""
    blocks = view.get("blocks") or ()
    if any(SECOND in block.get("block_id", "") for block in blocks):
        return []
    return [block for block in blocks if block.get("element", {}).get("type") in _PICKERS]


def find_deputy_committee(view: View) -> str:
    """Return the committee's ID if the form's only user picker is for the reader's own deputy, or else ""."""
    fields = [picker["block_id"] for picker in list_pickers(view)]
    is_for_deputy = view.get("callback_id") in (FORM, NAMING) and fields == ["person"]
    return str(view["private_metadata"]).split()[0] if is_for_deputy else ""


def list_preset(picker: Block) -> list[str]:
    element = picker["element"]
    return [element["initial_user"]] if "initial_user" in element else list(element.get("initial_users", ()))


def add_second_lists(view: View, people: Mapping[str, str], label: str, words: Words | None = None) -> View:
    """Put a list of `people`, which are names by ID, below each user picker.

    If the form has no room for them all, those that hold one of these people come first, so that no one is dropped.
    With `words`, the field from `ask_for_person` gets a button that changes lists instead.
    """
    pickers = list_pickers(view)
    if words is not None and (place := find_person_field(view["blocks"])) and view["blocks"][place[0]] in pickers:
        pickers.remove(view["blocks"][place[0]])
        view = _show_one_list(view, place, people, words)
    pickers.sort(key=lambda picker: people.keys().isdisjoint(list_preset(picker)))
    fitting = {picker["block_id"] for picker in pickers[: BLOCKS_IN_MODAL - len(view["blocks"])]}
    blocks: list[Block] = []
    for block in view["blocks"]:
        blocks += _split_picker(block, people, label) if block.get("block_id") in fitting else [block]
    return {**view, "blocks": blocks}


def _show_one_list(view: View, place: tuple[int, int], people: Mapping[str, str], words: Words) -> View:
    blocks, (field, row) = list(view["blocks"]), place
    picker = blocks[field]
    is_outside = is_outside_list(blocks[row]) or not people.keys().isdisjoint(list_preset(picker))
    if is_outside:
        element = _split_picker(picker, people, picker["label"]["text"])[1]["element"]
        blocks[field] = {**picker, "block_id": picker["block_id"] + SECOND + ONLY, "element": element}
    blocks[row] = render_list_buttons(words, is_outside=is_outside)
    return {**view, "blocks": blocks}


def _restore_picker(block: Block) -> Block:
    """Return the picker that a second list replaced. Any other block is returned as it is."""
    if not block["block_id"].endswith(ONLY):
        return block
    element = {"type": "users_select", "action_id": block["element"]["action_id"]}
    return {**block, "block_id": block["block_id"].partition(SECOND)[0], "element": element}


def _split_picker(picker: Block, people: Mapping[str, str], label: str) -> list[Block]:
    options = [{"text": plain(name, LABEL), "value": ident} for ident, name in people.items()]
    element, preset = picker["element"], list_preset(picker)
    second = select(element["action_id"], options, is_multiple=element["type"] == "multi_users_select")
    if chosen := [option for option in options if option["value"] in preset]:
        second |= {"initial_option": chosen[0]} if element["type"] == "users_select" else {"initial_options": chosen}
    block_id = picker["block_id"] + SECOND + ("" if picker.get("optional") else REQUIRED)
    return [
        {**picker, "optional": True, "element": _preset(element, [user for user in preset if user not in people])},
        {"type": "input", "block_id": block_id, "label": plain(label, LABEL), "optional": True, "element": second},
    ]


def _preset(element: Block, users: Sequence[str]) -> Block:
    bare = {key: value for key, value in element.items() if not key.startswith("initial_")}
    if not users:
        return bare
    return bare | ({"initial_user": users[0]} if element["type"] == "users_select" else {"initial_users": users})


def fold_second_lists(view: View) -> tuple[View, dict[str, str], dict[str, str]]:
    """Return the view as it was before it got second lists, with what was chosen in them moved to their pickers.

    Also return the block ID of each second list that was used, and the message key of each error, both by field.
    """
    seconds = {str(block.get("block_id")): block for block in view.get("blocks") or ()}
    seconds = {block_id: block for block_id, block in seconds.items() if SECOND in block_id}
    if not seconds:
        return view, {}, {}
    blocks = {
        block["block_id"]: block for block in map(_restore_picker, view["blocks"]) if block["block_id"] not in seconds
    }
    values, used, errors = dict(view["state"]["values"]), {}, {}
    for block_id, second in seconds.items():
        name = block_id.partition(SECOND)[0]
        picker = blocks[name]
        is_required = block_id.endswith(REQUIRED) or not picker.get("optional")
        preset = [*list_preset(picker), *_list_values(second["element"], "initial_option")]
        blocks[name] = {**picker, "optional": not is_required, "element": _preset(picker["element"], preset)}
        kind, action = picker["element"]["type"], picker["element"]["action_id"]
        outside = _list_values(values.pop(block_id, {}).get(action, {}), "selected_option")
        state = values.get(name, {}).get(action, {})
        people = [*filter(None, [state.get("selected_user")]), *(state.get("selected_users") or ()), *outside]
        selected = {"selected_user": next(iter(people), None)} if kind == "users_select" else {"selected_users": people}
        values[name] = {action: {"type": kind, **selected}}
        if outside or block_id.endswith(ONLY):
            used[name] = block_id
        if kind == "users_select" and len(people) > 1:
            errors[name] = "picker-both"
        elif is_required and not people:
            errors[name] = "picker-neither"
    return {**view, "blocks": list(blocks.values()), "state": {"values": values}}, used, errors


def _list_values(holder: Block, key: str) -> list[str]:
    """Return the value of the option under `key`, or of the options under its plural."""
    return [option["value"] for option in holder.get(f"{key}s") or [holder.get(key)] if option]


@dataclass(frozen=True, slots=True, kw_only=True)
class Interaction:
    """One thing that one person did. `value` is the ID on the button or form; all facts come from the database."""

    act: Act
    name: str
    """The key of the handler: an action ID, a form's callback ID, a subcommand or an event type."""
    value: str = ""
    text: str = ""
    """What was typed after the subcommand."""
    typed: str = ""
    """The person's own words from a command, on their way to its form. See `bot.handlers.core.commands`."""
    trigger: str = ""
    channel: str = ""
    message: str = ""
    """The timestamp of the message that has the button."""
    is_ephemeral: bool = False
    """Whether only this person can see that message."""
    response_url: str = ""
    view: Payload = field(default_factory=dict)
    marks: Mapping[str, str] = field(default_factory=dict)
    """The block ID of each field whose ID in Slack differs from its name. See `strip_suffixes`."""
    picker_errors: Mapping[str, str] = field(default_factory=dict)
    """The message key for each field of a submitted form whose two lists of people hold too many or too few."""
    unanswered: tuple[str, ...] = ()
    """The block IDs of a submitted form's fields that Slack left out, because it sent an earlier screen's state."""
    event: Payload = field(default_factory=dict)
    bot: str = ""
    """Quorate's own user ID in this workspace. Only events carry it."""
    app: str = ""
    """Quorate's app ID. Commands and events carry it."""
    warning: str = ""
    """Shown at the top of "Run meeting" by whichever handler redraws it for this request."""

    def entered(self, block: str) -> str:
        """Return a form field's value as text: what was typed, a date, a time or the chosen option."""
        fields = self.view.get("state", {}).get("values", {}).get(block, {})
        if fields and (boxes := read_boxes(self.view).get(block)):
            return join_boxes(boxes.typed)
        return next((_as_text(element) for element in fields.values()), "")

    @property
    def is_on_direct_message(self) -> bool:
        """Whether the button is on a lasting message in the person's own conversation with Quorate in Slack."""
        return self.channel.startswith("D") and not (self.is_ephemeral or self.act.browser)

    @property
    def act_on_page(self) -> Act:
        """The act, marked so that no message is sent when the open modal will show the result or refusal."""
        return replace(self.act, on_page=self.view.get("type") == "modal")

    @property
    def all_entered(self) -> dict[str, str]:
        """The value of every field in the form."""
        names = dict.fromkeys(map(get_field_name, self.view.get("state", {}).get("values", {})))
        return {name: self.entered(name) for name in names}

    @property
    def prefilled(self) -> dict[str, str]:
        """The text that each field had when the form was rendered."""
        inputs = (block for block in self.view.get("blocks", ()) if block["type"] == "input")
        texts = {get_field_name(block["block_id"]): block["element"].get("initial_value", "") for block in inputs}
        return texts | {name: join_boxes(boxes.shown) for name, boxes in read_boxes(self.view).items()}


def _drop_stale_values(view: Payload) -> tuple[Payload, tuple[str, ...]]:
    """Return the view with only the values of the fields that it shows, and the IDs of input blocks left without one.

    After a modal is updated in place, Slack sometimes sends the new blocks with an earlier screen's values.
    """
    if not view.get("blocks"):
        return view, ()
    sent, values = (view.get("state") or {}).get("values") or {}, {}
    for block in view["blocks"]:
        actions = {element.get("action_id") for element in list_elements(block)}
        if own := {action: value for action, value in sent.get(block.get("block_id"), {}).items() if action in actions}:
            values[block["block_id"]] = own
    inputs = (block["block_id"] for block in view["blocks"] if block["type"] == "input")
    return {**view, "state": {"values": values}}, tuple(block_id for block_id in inputs if block_id not in values)


def _as_text(element: Payload) -> str:
    for key in ("selected_date", "selected_time", "selected_user", "selected_conversation", "value"):
        if element.get(key):
            return str(element[key])
    if element.get("selected_users"):
        return ",".join(element["selected_users"])
    if element.get("selected_options"):
        return ",".join(str(option["value"]) for option in element["selected_options"])
    option = element.get("selected_option")
    return str(option["value"]) if option else ""


def _make_request_key(*parts: object) -> str:
    """Return the idempotency key, which is the same each time Slack delivers the request."""
    return hashlib.sha256("\x1f".join(str(part) for part in parts).encode()).hexdigest()


def _hash_payload(body: Payload, received: Payload) -> str:
    """Return the hash for the audit log: of the raw bytes over HTTP, or of the parsed payload in Socket Mode."""
    digest = received.get("payload_sha")
    return str(digest) if digest else hashlib.sha256(json.dumps(body, separators=(",", ":")).encode()).hexdigest()


def _find_team(body: Payload, received: Payload) -> str:
    """Return the workspace where the app is installed. Bolt's context has it for every kind of payload.

    The payload's own `team` can be another workspace, such as the other side of a shared channel.
    """
    team = body.get("team") or {}
    if not isinstance(team, dict):
        raise TypeError("team must be an object with an ID and a domain")
    if installed := received.get("team_id"):
        return str(installed)
    return str(team.get("id") or body.get("team_id") or body.get("user", {}).get("team_id") or "")


def from_action(body: Payload, received: Payload) -> Interaction:
    """Parse a button press or a changed selection (`block_actions`). `received` is Bolt's context."""
    action = body["actions"][0]
    person, team = str(body["user"]["id"]), _find_team(body, received)
    stamp = str(action.get("action_ts", ""))
    trigger = str(body.get("trigger_id", ""))
    key = _make_request_key(team, "action", trigger, action["action_id"], stamp, person)
    view, marks = strip_suffixes(_drop_stale_values(body.get("view") or {})[0])
    view = fold_second_lists(view)[0]
    name, value = str(action["action_id"]).partition(MARK)[0], action.get("value")
    if name == MENU:
        name, _, value = str(action["selected_option"]["value"]).partition("|")
    value, typed = split_words(str(value or ""))
    metadata, typed_earlier = split_words(str(view.get("private_metadata", "")))
    return Interaction(
        act=Act(
            team=team,
            person=person,
            request=key,
            via="button",
            action_ts=stamp,
            payload_sha=_hash_payload(body, received),
        ),
        name=name,
        value=value or metadata,
        typed=typed or typed_earlier,
        trigger=trigger,
        channel=str((body.get("channel") or {}).get("id", "")),
        message=str((body.get("container") or {}).get("message_ts", "")),
        is_ephemeral=bool((body.get("container") or {}).get("is_ephemeral")),
        response_url=str(body.get("response_url", "")),
        view={**view, "private_metadata": metadata} if typed_earlier else view,
        marks=marks,
    )


def from_view(body: Payload, received: Payload) -> Interaction:
    """Parse a submitted form (`view_submission`), or one that was closed (`view_closed`).

    Someone who submits again after a timeout gets a new trigger. So the idempotency key is made from the view and its
    values: the same values are the same request, and changed values are a new one.
    """
    view, person, team = body["view"], str(body["user"]["id"]), _find_team(body, received)
    values = json.dumps([view.get("private_metadata"), (view.get("state") or {}).get("values")], sort_keys=True)
    key = _make_request_key(team, "view", view["id"], view.get("hash", ""), values, person)
    shown, unanswered = _drop_stale_values(view)
    shown, marks = strip_suffixes(shown)
    shown, used_lists, picker_errors = fold_second_lists(shown)
    return Interaction(
        act=Act(team=team, person=person, request=key, via="form", payload_sha=_hash_payload(body, received)),
        name=str(view["callback_id"]),
        value=str(view.get("private_metadata", "")),
        trigger=str(body.get("trigger_id", "")),
        view=shown,
        marks=marks | used_lists,
        picker_errors=picker_errors,
        unanswered=unanswered,
    )


def from_command(body: Payload, received: Payload) -> Interaction:
    """Parse a `/quorate` command."""
    person, team = str(body["user_id"]), str(body["team_id"])
    verb, rest = command_typed(str(body.get("text", "")))
    if cancelling := find_cancelling_command(verb, rest):
        verb, rest = cancelling, ""
    key = _make_request_key(team, "command", body.get("trigger_id", ""), body.get("text", ""), person)
    return Interaction(
        act=Act(team=team, person=person, request=key, via="command", payload_sha=_hash_payload(body, received)),
        name=verb or "help",
        text=rest,
        trigger=str(body.get("trigger_id", "")),
        channel=str(body.get("channel_id", "")),
        response_url=str(body.get("response_url", "")),
        app=str(body.get("api_app_id", "")),
    )


def from_event(body: Payload, received: Payload) -> Interaction:
    """Parse an Events API callback."""
    event, team = body["event"], _find_team(body, received)
    if not isinstance(event["type"], str):
        raise TypeError
    person = event.get("user", "")
    person = str(person.get("id", "")) if isinstance(person, Mapping) else str(person)
    key = _make_request_key(team, "event", body.get("event_id", ""))
    authorization: Payload = next(iter(body.get("authorizations") or ()), {})
    channel = event.get("channel", "")
    return Interaction(
        act=Act(team=team, person=person, request=key, via="event", payload_sha=_hash_payload(body, received)),
        name=str(event["type"]),
        channel=str(channel.get("id", "") if isinstance(channel, Mapping) else channel),
        event=event,
        bot=str(authorization.get("user_id") or ""),
        app=str(body.get("api_app_id", "")),
    )


# Removes the properties that Slack adds to its copy of a view, because it can refuse them if they are sent back.
# The lists are from https://docs.slack.dev/reference/block-kit, for each kind of object that Quorate sends.


def drop_undocumented(view: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the view with only documented properties in its blocks. A kind that is not listed keeps them all."""
    return {**view, "blocks": _clean(view["blocks"], "blocks")} if view.get("blocks") else view


def _clean(node: Any, place: str) -> Any:
    if isinstance(node, list):
        return [_clean(item, place) for item in node]
    if not isinstance(node, dict):
        return node
    known = _BY_TYPE.get(node["type"]) if "type" in node else _BY_PLACE.get(place)
    kept = (name for name in node if known is None or name in known or name == "type")
    return {name: _clean(node[name], name) for name in kept}

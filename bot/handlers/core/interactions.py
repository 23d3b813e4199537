"""Parses a Slack payload into an `Interaction`: a button press, a submitted form, a command or an event."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from bot.handlers.core.choices import MARK, list_elements, strip_suffixes
from bot.handlers.core.pickers import fold_second_lists
from bot.rules.parsing.commands import command_typed, find_cancelling_command
from bot.views.components.blocks import MENU
from bot.views.components.boxes import get_field_name, join_boxes, read_boxes
from bot.views.components.typed_words import split_words
from storage.facts import Act

Payload = Mapping[str, Any]
PARSE_ERRORS = (KeyError, IndexError, TypeError, AttributeError, StopIteration)
"""The errors that parsing raises when a payload has a missing or mistyped field."""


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
    """The person's own words from a command, on their way to its form. See `typed_words`."""
    trigger: str = ""
    channel: str = ""
    message: str = ""
    """The timestamp of the message that has the button."""
    is_ephemeral: bool = False
    """Whether only this person can see that message."""
    response_url: str = ""
    view: Payload = field(default_factory=dict)
    marks: Mapping[str, str] = field(default_factory=dict)
    """The block ID of each field whose ID in Slack differs from its name. See `choices` and `pickers`."""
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

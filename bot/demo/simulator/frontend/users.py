"""Act as a simulated user, from the browser page or from a test: messages, buttons, commands and forms."""

import re
from dataclasses import dataclass, field
from typing import Any

from bot.demo.simulator.api.chat import MAX_TEXT_LENGTH, compose
from bot.demo.simulator.blocks.elements import elements_of, options_of
from bot.demo.simulator.deliveries import Answer, Deliveries, Payloads
from bot.demo.simulator.errors import Json, SimulatedUserError, SlackError
from bot.demo.simulator.stage import Stage
from bot.demo.simulator.workspace.modals import HOLDS, KEPT, Raw, View, as_desk, complaints, fill, settle
from bot.demo.simulator.workspace.world import Channel, Message, Person

TROUBLE = "We had some trouble connecting. Try again?"
FAILURES = {
    "http_timeout": ("operation_timeout", "failed because the app did not answer in three seconds"),
    "connection_failed": ("dispatch_failed", "failed because the app could not be reached"),
    "http_error": ("dispatch_failed", "failed because the app answered with an error"),
}

INVITE = "/invite"
LINKED = re.compile(r"<@(\w+)(?:\|[^>]*)?>")


def invite(stage: Stage, person: Person, place: Channel, words: str) -> None:
    """Handle `/invite`: add the users or app mentioned in `words` to the channel, or raise SimulatedUserError."""
    if place.is_im or person.id not in place.members:
        raise SimulatedUserError("not_in_channel", f"Only members of a channel can use {INVITE} in it.")
    named = _find_invitees(stage, words)
    if not named:
        raise SimulatedUserError("user_not_found", f"Whom? For example: {INVITE} @{stage.world.app.name}")
    for user in named:
        if user not in place.members:
            stage.world.join(place, user)


def _find_invitees(stage: Stage, text: str) -> list[str]:
    world = stage.world
    linked = [user for user in LINKED.findall(text) if user in world.people]
    names = {world.app.name: world.app.bot_user}
    for person in world.people.values():
        if person.kind != "deactivated":
            names |= {person.name: person.id, person.real_name: person.id}
    typed = text.casefold()
    return linked or [user for name, user in names.items() if f"@{name.casefold()}" in typed]


@dataclass(frozen=True, slots=True)
class Acts:
    """Performs a user's actions on messages, commands and the Home tab. Impossible ones raise SimulatedUserError."""

    stage: Stage
    deliveries: Deliveries
    payloads: Payloads

    def person(self, user: str) -> Person:
        """Return the user with this ID. Raise SimulatedUserError if the account is unknown, a bot or deactivated."""
        person = self.stage.world.people.get(user)
        if person is None or person.kind == "bot":
            raise SimulatedUserError("user_not_found", f"No one here has the ID {user}.")
        if person.kind == "deactivated":
            raise SimulatedUserError("account_inactive", f"{person.real_name}'s account is closed.")
        return person

    def channel(self, user: str, channel: str) -> Channel:
        """Return the conversation with this ID. Raise SimulatedUserError unless the user can see it."""
        conversation = self.stage.world.channels.get(channel)
        if conversation is None or not self.stage.world.sees(user, conversation):
            raise SimulatedUserError("channel_not_found", "There is no such conversation for you.")
        return conversation

    async def say(self, user: str, channel: str, text: str, thread_ts: str | None = None) -> Message | None:
        """Post a message as the user. Text that starts with "/" is run as a command instead and returns None."""
        if text.startswith("/"):
            await self.command(user, channel, text)
            return None
        person, place = self.person(user), self.channel(user, channel)
        self._require_composer(place)
        if user not in place.members:
            raise SimulatedUserError("not_in_channel", f"You are not a member of #{place.name}.")
        if place.archived:
            raise SimulatedUserError("is_archived", f"#{place.name} is archived.")
        if not text.strip():
            raise SimulatedUserError("no_text", "There is nothing to send.")
        if len(text) > MAX_TEXT_LENGTH:
            raise SimulatedUserError("msg_too_long", "That message is too long.")
        if thread_ts is not None and thread_ts not in place.messages:
            raise SimulatedUserError("thread_not_found", "That thread is gone.")
        return self.stage.world.post(place, person.id, text, thread_ts=thread_ts)

    async def command(self, user: str, channel: str, text: str) -> Answer:
        """Run a slash command as the user, and show the app's response in the conversation."""
        person, place = self.person(user), self.channel(user, channel)
        self._require_composer(place)
        name, _, rest = text.strip().partition(" ")
        if name == INVITE:
            invite(self.stage, person, place, rest)
            return Answer(status=200)
        foreign = person.kind == "stranger"  # commands are for the workspace that installed the app
        if foreign or not self.stage.manifest.knows(name, self.stage.world.app.command):
            raise SimulatedUserError("unknown_command", f"{name} is not a valid command.")
        answer = await self.deliveries.send("slash_commands", self.payloads.command(person, place, name, rest.strip()))
        if not answer.good:
            code, why = FAILURES[answer.reason]
            raise SimulatedUserError(code, f"{name} {why}.")
        if answer.body.strip():
            self._show_response(place, person, answer)
        return answer

    def _require_composer(self, place: Channel) -> None:
        if place.is_im and self.stage.manifest.messages_read_only:
            raise SimulatedUserError("messages_tab_disabled", "Sending messages to this app has been turned off.")

    def _show_response(self, place: Channel, person: Person, answer: Answer) -> None:
        """Post the app's response to a slash command. It is ephemeral unless `response_type` is "in_channel"."""
        world = self.stage.world
        response = answer.as_json() or {"text": answer.body}
        if not response.get("text") and not response.get("blocks"):
            return
        try:
            text, blocks = compose(
                response.get("text"), response.get("blocks"), most=MAX_TEXT_LENGTH, fresh=world.fresh()
            )
        except SlackError as error:
            self.stage.ledger.refuse("ack:slash_commands", error.code, error.extra or None)
            raise SimulatedUserError(
                "dispatch_failed", f"The app's answer could not be shown ({error.code})."
            ) from error
        if response.get("response_type") == "in_channel":
            world.post(place, world.app.bot_user, text, blocks=blocks)
        else:
            world.whisper(place, person.id, text, blocks=blocks)

    async def press(
        self, user: str, place: Channel | View, message: Message | None, action: Json, state: Raw | None = None
    ) -> Answer:
        """Press a button or choose an option in a message or view, and deliver the action to the app.

        `action` contains `block_id`, `action_id` and the raw `value`.
        """
        person = self.person(user)
        if not self.stage.manifest.interactivity:
            raise SimulatedUserError("dispatch_failed", "This app is not configured to handle interactive responses.")
        blocks = place.blocks if isinstance(place, View) else (message.blocks if message else [])
        block, element = find_element(blocks, action["action_id"], action.get("block_id"))
        value = action.get("value")
        values = {name: dict(actions) for name, actions in (state or {}).items()}
        if element["type"] != "button":
            value = settle(element, value)
        if element["type"] in KEPT:
            values.setdefault(block["block_id"], {})[element["action_id"]] = value
        self._store_inputs(person, place, message, values)
        answer = await self.deliveries.send(
            "interactive",
            self.payloads.press(person, place, message, self.payloads.action(block, element, value)),
        )
        if not answer.good:
            raise SimulatedUserError(FAILURES[answer.reason][0], TROUBLE)
        return answer

    def _store_inputs(self, person: Person, place: Channel | View, message: Message | None, values: Raw) -> None:
        """Store the values that the user has entered in the view or message."""
        if isinstance(place, View):
            place.raw = fill(place.blocks, values, before=place.raw)
        elif message is not None:
            message.state[person.id] = fill(message.blocks, values, before=message.state.get(person.id))

    def home(self, user: str, tab: str = "home") -> None:
        """Open the app's Home tab as the user, which sends the app an `app_home_opened` event."""
        person = self.person(user)
        world = self.stage.world
        view = self.stage.modals.homes.get(user)
        event: Json = {
            "type": "app_home_opened",
            "user": person.id,
            "channel": world.direct_message(person.id).id,
            "tab": tab,
            "event_ts": world.ts(),
        }
        if view is not None:
            event["view"] = self.stage.modals.as_slack(view)
        world.announce(event)


def find_element(blocks: list[Json], action_id: str, block_id: str | None = None) -> tuple[Json, Json]:
    """Return the (block, element) pair with this action ID. Raise SimulatedUserError if there is none."""
    for block in blocks:
        if block_id is not None and block["block_id"] != block_id:
            continue
        for _, element in elements_of(block):
            if element["action_id"] == action_id and (element["type"] == "button" or element["type"] in HOLDS):
                return block, element
    raise SimulatedUserError("no_such_action", "That is no longer there: the message has changed.")


@dataclass(frozen=True, slots=True)
class Outcome:
    """The outcome of submitting a modal. `result` is "closed", "errors", "update", "push" or "clear"."""

    result: str
    errors: dict[str, str] = field(default_factory=dict)
    view: View | None = None


@dataclass(frozen=True, slots=True)
class Forms:
    """Submits and closes modals for simulated users."""

    acts: Acts

    async def submit(self, user: str, view_id: str, values: Raw) -> Outcome:
        """Submit the user's top modal. As in Slack, a form that fails local validation never reaches the app."""
        person = self.acts.person(user)
        view = self._require_top_view(user, view_id)
        view.raw = fill(view.blocks, values, before=view.raw)
        errors = complaints(view.blocks, view.raw)
        if errors:
            return Outcome("errors", errors, view)
        faults = {rule.kind for rule in self.acts.stage.weather.strike("form", str(view.given.get("callback_id")))}
        payload = self.acts.payloads.submission(person, view, is_stale="stale_state" in faults)
        answer = await self.acts.deliveries.send("interactive", payload)
        if "sent_again" in faults:
            answer = await self.acts.deliveries.send("interactive", self.acts.payloads.submission(person, view))
        if not answer.good:
            raise SimulatedUserError(FAILURES[answer.reason][0], TROUBLE)
        try:
            return self._apply_response(user, view, answer.as_json())
        except SlackError as error:
            self.acts.stage.ledger.refuse("ack:view_submission", error.code, error.extra or None)
            raise SimulatedUserError("invalid_response", TROUBLE) from error

    def _apply_response(self, user: str, view: View, answer: Json) -> Outcome:
        """Apply the `response_action` in the app's response to a submission."""
        modals = self.acts.stage.modals
        still_open = modals.find(view.id) is view
        match answer.get("response_action"):
            case None:
                if still_open and modals.top(user) is view:
                    modals.close(user)
                return Outcome("closed", view=modals.top(user))
            case "clear":
                modals.clear(user)
                return Outcome("clear")
            case "errors":
                return Outcome("errors", self._validate_errors(view, answer.get("errors")), view)
            case "update" | "push" if not still_open:
                raise SlackError("not_found", view_id=view.id)
            case "update":
                return Outcome("update", view=modals.update(view, answer.get("view") or {}))
            case "push":
                return Outcome("push", view=modals.push(user, answer.get("view") or {}))
            case action:
                raise SlackError("invalid_response_action", response_action=action)

    @staticmethod
    def _validate_errors(view: View, errors: Any) -> dict[str, str]:
        """Validate and return the app's field errors. Each must name an input block of this view."""
        inputs = {block["block_id"] for block in view.blocks if block["type"] == "input"}
        if not isinstance(errors, dict) or not errors:
            raise SlackError("invalid_response_errors", errors=errors)
        for name, message in errors.items():
            if name not in inputs or not isinstance(message, str) or not message:
                raise SlackError("invalid_response_errors", block_id=name, words=message)
        return errors

    async def close(self, user: str, view_id: str) -> View | None:
        """Close the top modal, notify the app if it asked for that, and return the modal now on top."""
        person = self.acts.person(user)
        view = self._require_top_view(user, view_id)
        modals = self.acts.stage.modals
        cleared = bool(view.given.get("clear_on_close"))
        closed = modals.clear(user) if cleared else [view]
        if not cleared:
            modals.close(user)
        for modal in closed:
            if modal.given.get("notify_on_close"):
                await self.acts.deliveries.send(
                    "interactive", self.acts.payloads.closed(person, modal, cleared=cleared)
                )
        return modals.top(user)

    async def dismiss(self, user: str, view_id: str) -> None:
        """Press the × on the top modal. Slack closes the whole stack, and reports only the first, if it asked."""
        person = self.acts.person(user)
        self._require_top_view(user, view_id)
        first = self.acts.stage.modals.clear(user)[-1]
        if first.given.get("notify_on_close"):
            await self.acts.deliveries.send("interactive", self.acts.payloads.closed(person, first, cleared=True))

    def _require_top_view(self, user: str, view_id: str) -> View:
        view = self.acts.stage.modals.top(user)
        if view is None or view.id != view_id:
            raise SimulatedUserError("view_not_found", "That window is no longer open.")
        return view


def people(stage: Stage) -> list[Json]:
    return [
        {
            "id": person.id,
            "name": person.name,
            "real_name": person.real_name,
            "title": person.title,
            "kind": person.kind,
            "group": person.group,
            "tz": person.tz,
        }
        for person in stage.world.people.values()
    ]


def conversations(stage: Stage, user: str) -> list[Json]:
    """Return the channels that the user can see, and their direct message with the app."""
    world = stage.world
    if user in world.people and world.people[user].kind not in {"bot", "deactivated"}:
        world.direct_message(user)
    return [
        _describe_conversation(stage, user, channel) for channel in world.channels.values() if world.sees(user, channel)
    ]


def _describe_conversation(stage: Stage, user: str, channel: Channel) -> Json:
    app = stage.world.app
    member = user in channel.members
    return {
        "id": channel.id,
        "name": app.name if channel.is_im else channel.name,
        "kind": "im" if channel.is_im else "channel",
        "topic": channel.topic,
        "member": member,
        "with": app.bot_user if channel.is_im else None,
        "unread": channel.newer_than(stage.world.read.get((user, channel.id), "")) if member else 0,
        "archived": channel.archived,
        "private": channel.private,
    }


def app_of(stage: Stage) -> Json:
    app = stage.world.app
    return {"id": app.id, "name": app.name, "bot_user": app.bot_user, "command": app.command}


def messages(stage: Stage, user: str, channel: Channel) -> list[Json]:
    """Return the messages that the user can see in a conversation, oldest first, and mark it as read."""
    world = stage.world
    visible = [channel.messages[ts] for ts in channel.order] + channel.whispers.get(user, [])
    visible.sort(key=lambda message: message.ts)
    last = channel.order[-1] if channel.order else ""
    if user in channel.members and world.read.get((user, channel.id), "") < last:
        world.read[user, channel.id] = last
        world.tell({"type": "unread", "channel": channel.id}, (user,))
    return [_describe_message(stage, user, channel, message) for message in visible]


def _describe_message(stage: Stage, user: str, channel: Channel, message: Message) -> Json:
    author = stage.world.people.get(message.user)
    replies = [channel.messages[ts] for ts in message.replies if ts in channel.messages]
    return {
        "ts": message.ts,
        "user": message.user,
        "name": author.real_name if author else message.user,
        "text": message.text,
        "blocks": message.blocks,
        "files": message.files,
        "edited": message.edited is not None,
        "ephemeral": message.audience is not None,
        "thread_ts": message.thread_ts,
        "reply_count": len(replies),
        "replies": [_describe_message(stage, user, channel, reply) for reply in replies],
        "bot": message.bot_id is not None,
        "state": message.state.get(user, {}),
    }


class Hands:
    """Acts as a simulated user. An impossible action, or no response from the app, raises SimulatedUserError."""

    def __init__(self, stage: Stage, acts: Acts, forms: Forms) -> None:
        self.stage = stage
        self.acts = acts
        self.forms = forms

    async def say(self, user: str, channel: str, text: str, thread_ts: str | None = None) -> str | None:
        """Post a message as the user and return its `ts`, or None if the text was a slash command."""
        message = await self.acts.say(user, channel, text, thread_ts)
        return message.ts if message else None

    async def command(self, user: str, channel: str, text: str) -> Answer:
        """Type a slash command, such as "/quorate decisions"."""
        return await self.acts.command(user, channel, text)

    async def press(
        self,
        user: str,
        channel: str,
        ts: str,
        action_id: str,
        value: Any = None,
        *,
        block_id: str | None = None,
        state: Raw | None = None,
    ) -> Answer:
        """Press a button of a message, or choose `value` in one of its menus."""
        place = self.acts.channel(user, channel)
        message = self.stage.world.find(place, ts, user)
        if message is None:
            raise SimulatedUserError("message_not_found", "That message is gone.")
        return await self.acts.press(
            user, place, message, _build_action(message.blocks, action_id, block_id, value), state
        )

    async def press_view(
        self, user: str, action_id: str, value: Any = None, *, block_id: str | None = None, home: bool = False
    ) -> Answer:
        """Press a button or choose an option in the user's top modal, or in the Home tab if `home` is set."""
        view = self.stage.modals.homes.get(user) if home else self.stage.modals.top(user)
        if view is None:
            raise SimulatedUserError("view_not_found", "No window is open.")
        return await self.acts.press(user, view, None, _build_action(view.blocks, action_id, block_id, value))

    async def submit(self, user: str, values: dict[str, Any] | None = None) -> Outcome:
        """Submit the user's top modal. `values` maps each block ID to a raw value or {action_id: raw value}."""
        view = self.stage.modals.top(user)
        if view is None:
            raise SimulatedUserError("view_not_found", "No window is open.")
        return await self.forms.submit(user, view.id, spread(view, values or {}))

    async def close(self, user: str) -> View | None:
        """Close the user's top modal and return the modal beneath it, if any."""
        view = self.stage.modals.top(user)
        if view is None:
            raise SimulatedUserError("view_not_found", "No window is open.")
        return await self.forms.close(user, view.id)

    async def dismiss(self, user: str) -> None:
        """Press the ×, which closes all the user's modals."""
        view = self.stage.modals.top(user)
        if view is None:
            raise SimulatedUserError("view_not_found", "No window is open.")
        await self.forms.dismiss(user, view.id)

    async def home(self, user: str) -> Json | None:
        """Open the Home tab, wait until the event has been delivered, and return the published view."""
        self.acts.home(user)
        await self.acts.deliveries.settled()
        return as_desk(self.stage.modals.homes.get(user))

    def messages(self, channel: str, as_user: str) -> list[Json]:
        """Return the messages that the user sees in a conversation, oldest first, as in `GET /desk/messages`."""
        return messages(self.stage, as_user, self.acts.channel(as_user, channel))

    def dm_channel(self, user: str) -> str:
        return self.stage.world.direct_message(user).id

    def view(self, user: str) -> Json | None:
        """Return the user's top modal in the format that the browser page renders, or None."""
        return as_desk(self.stage.modals.top(user), len(self.stage.modals.stacks.get(user, ())) or 1)

    def actions(self, message: Json) -> list[str]:
        """Return the action IDs and menu commands in a message or view from `messages` or `view`."""
        elements = [element for block in message["blocks"] for _, element in elements_of(block)]
        return [name for element in elements for name in _list_commands(element) or [element["action_id"]]]


def _list_commands(element: Json) -> dict[str, Json]:
    """Return a menu's options whose value has the form `name|value`, by name. They can be pressed like buttons."""
    options = options_of(element) if element["type"] in {"overflow", "static_select"} else ()
    return {option["value"].partition("|")[0]: option for option in options if "|" in option["value"]}


def _build_action(blocks: list[Json], action_id: str, block_id: str | None, value: Any) -> Json:
    """Return the action that presses a button or, if there is no such button, chooses that command from a menu."""
    elements = [(block["block_id"], element) for block in blocks for _, element in elements_of(block)]
    if all(element["action_id"] != action_id for _, element in elements):
        for block, element in elements:
            if block_id in (None, block) and (option := _list_commands(element).get(action_id)):
                return {"action_id": element["action_id"], "block_id": block, "value": option}
    return {"action_id": action_id, "block_id": block_id, "value": value}


def spread(view: View, values: dict[str, Any]) -> Raw:
    """Expand values keyed by block ID to {block_id: {action_id: value}}. A bare value fills the first field."""
    raw: Raw = {}
    for name, value in values.items():
        fields = [
            element["action_id"]
            for block in view.blocks
            if block["block_id"] == name
            for _, element in elements_of(block)
            if element["type"] in KEPT
        ]
        if not fields:
            raise SimulatedUserError("no_such_field", f"There is no field in a block {name!r} of this window.")
        if isinstance(value, dict) and set(value) <= set(fields):
            raw[name] = value
        else:
            raw[name] = {fields[0]: value}
    return raw

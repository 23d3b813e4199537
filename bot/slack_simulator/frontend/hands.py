"""An API through which tests and scripts act as a simulated user, without the browser page."""

from __future__ import annotations

from typing import Any

from bot.slack_simulator.blocks.elements import elements_of, options_of
from bot.slack_simulator.deliveries import Answer
from bot.slack_simulator.errors import DeskError, Json
from bot.slack_simulator.frontend import picture
from bot.slack_simulator.frontend.acts import Acts
from bot.slack_simulator.frontend.forms import Forms, Outcome
from bot.slack_simulator.stage import Stage
from bot.slack_simulator.workspace.inputs import KEPT, Raw
from bot.slack_simulator.workspace.modals import View, as_desk


class Hands:
    """Acts as a simulated user. Methods raise DeskError if the action is impossible or the app fails to respond."""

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
            raise DeskError("message_not_found", "That message is gone.")
        return await self.acts.press(
            user, place, message, _build_action(message.blocks, action_id, block_id, value), state
        )

    async def press_view(
        self, user: str, action_id: str, value: Any = None, *, block_id: str | None = None, home: bool = False
    ) -> Answer:
        """Press a button or choose an option in the user's top modal, or in the Home tab if `home` is set."""
        view = self.stage.modals.homes.get(user) if home else self.stage.modals.top(user)
        if view is None:
            raise DeskError("view_not_found", "No window is open.")
        return await self.acts.press(user, view, None, _build_action(view.blocks, action_id, block_id, value))

    async def submit(self, user: str, values: dict[str, Any] | None = None) -> Outcome:
        """Submit the user's top modal. `values` maps each block ID to a raw value or {action_id: raw value}."""
        view = self.stage.modals.top(user)
        if view is None:
            raise DeskError("view_not_found", "No window is open.")
        return await self.forms.submit(user, view.id, spread(view, values or {}))

    async def close(self, user: str) -> View | None:
        """Close the user's top modal and return the modal beneath it, if any."""
        view = self.stage.modals.top(user)
        if view is None:
            raise DeskError("view_not_found", "No window is open.")
        return await self.forms.close(user, view.id)

    async def dismiss(self, user: str) -> None:
        """Press the ×, which closes all the user's modals."""
        view = self.stage.modals.top(user)
        if view is None:
            raise DeskError("view_not_found", "No window is open.")
        await self.forms.dismiss(user, view.id)

    async def home(self, user: str) -> Json | None:
        """Open the Home tab, wait until the event has been delivered, and return the published view."""
        self.acts.home(user)
        await self.acts.deliveries.settled()
        return as_desk(self.stage.modals.homes.get(user))

    def messages(self, channel: str, as_user: str) -> list[Json]:
        """Return the messages that the user sees in a conversation, oldest first, as in `GET /desk/messages`."""
        return picture.messages(self.stage, as_user, self.acts.channel(as_user, channel))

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
            raise DeskError("no_such_field", f"There is no field in a block {name!r} of this window.")
        if isinstance(value, dict) and set(value) <= set(fields):
            raw[name] = value
        else:
            raw[name] = {fields[0]: value}
    return raw

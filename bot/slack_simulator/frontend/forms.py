"""Submit and close the app's modals as a user, and apply the app's response."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from bot.slack_simulator.errors import DeskError, Json, SlackError
from bot.slack_simulator.frontend.acts import FAILURES, TROUBLE, Acts
from bot.slack_simulator.workspace.inputs import Raw, complaints, fill
from bot.slack_simulator.workspace.modals import View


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
            raise DeskError(FAILURES[answer.reason][0], TROUBLE)
        try:
            return self._apply_response(user, view, answer.as_json())
        except SlackError as error:
            self.acts.stage.ledger.refuse("ack:view_submission", error.code, error.extra or None)
            raise DeskError("invalid_response", TROUBLE) from error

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
            raise DeskError("view_not_found", "That window is no longer open.")
        return view

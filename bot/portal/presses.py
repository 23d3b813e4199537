"""Turns a press on the page into the request that Slack would send, runs its handler and applies the answer."""

from __future__ import annotations

import hashlib
import json
import secrets
import time
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any

from bot.handlers.core import interactions
from bot.handlers.core.incidents import NotRecordedError
from bot.handlers.listeners import find_action_handler, find_close_handler, find_view_handler, run_handler
from bot.portal import fields, questions
from bot.portal.addresses import name_step
from bot.portal.page import ANSWERED, ENTERED, ORIGIN, UNSENT, NotOfferedError, list_controls
from bot.portal.screen import ReadOnlyError, StaleSignInError

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from multidict import MultiDict

    from bot.handlers.core.context import Answer, Handler, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.portal.page import Control, Page, View
    from bot.portal.screen import Screen, WebContext
    from bot.text import Words
    from storage.facts import Act

SUBMIT, CLOSE, CONFIRM, DENY = "submit", "close", "confirm", "deny"
CONTINUE, CHANGE = "continue", "change-"


@dataclass(slots=True, kw_only=True)
class Press:
    """One press by the person in `act`. Afterwards the page holds the forms that are open."""

    desk: WebContext
    screen: Screen
    act: Act
    words: Words
    errors: dict[str, str] = field(default_factory=dict)
    needs_code: bool = False
    needs_review: bool = False
    """Whether a form was not submitted, because a changed answer has changed what it shows."""
    step: str = ""
    """The name, for an address, of the button that was pressed."""

    @property
    def page(self) -> Page:
        return self.screen.page

    async def handle(self, pressed: str, posted: MultiDict[str]) -> None:
        """Do what Slack would do. Raises NotOfferedError for anything that was not on the page."""
        page = self.page
        if page.confirming:
            name, page.confirming = page.confirming, ""
            if pressed == CONFIRM:
                await self.press_control(*find_control(page.view, name))
            return
        changed = fields.read_fields(page, posted)
        is_last_page = questions.find_page_end(page.view) is None
        if pressed == CLOSE and page.has_form:
            await self._close()
        elif pressed == SUBMIT and "submit" in page.view and is_last_page:
            await self._submit(changed)
        elif pressed == CONTINUE and not is_last_page:
            await self._continue(changed)
        elif pressed.startswith(CHANGE):
            await self._go_back(pressed.removeprefix(CHANGE), changed)
        else:
            control, option = find_control(questions.cut_to_page(page.view), pressed)
            self.errors = fields.check_fields(page.view, self.words, is_submitted=False)
            if not self.errors and "confirm" in control.element:
                page.confirming = pressed
            elif not self.errors:
                await self._press_after_changes(control, option, changed)
        questions.reopen_errors(page.view, self.errors)

    async def _continue(self, changed: list[Control]) -> None:
        """Check the fields on this page of the form, and go on to the questions that their answers lead to."""
        view = self.page.view
        if await self._check_and_report(changed):
            shown = questions.cut_to_page(view)
            self.errors = fields.check_fields(shown, self.words, is_submitted=True)
            self.errors = self.errors or fields.check_period(shown, self.words)
            if not self.errors and self.page.view.get("callback_id") == view.get("callback_id"):
                self.page.view[ANSWERED] = [item.key for item in list_controls(shown) if fields.is_field(item)]

    async def _go_back(self, name: str, changed: list[Control]) -> None:
        view = self.page.view
        control = next((item for item in list_controls(questions.cut_to_page(view)) if item.name == name), None)
        if control is None or not questions.is_answered(control, view):
            raise NotOfferedError
        if await self._check_and_report(changed):
            questions.reopen_from(control, self.page.view)

    async def _check_and_report(self, changed: list[Control]) -> bool:
        """Report the changed fields and return True, unless something typed is more than Slack would let through."""
        self.errors = fields.check_fields(self.page.view, self.words, is_submitted=False)
        if not self.errors:
            await self._report(changed)
        return not self.errors

    async def _press_after_changes(self, control: Control, option: Any, changed: list[Control]) -> None:
        """Report the other changed fields first, as Slack would have done, then press what is still there."""
        await self._report([other for other in changed if other.key != control.key])
        for current in list_controls(self.page.view):
            if (current.key, current.element.get("value")) == (control.key, control.element.get("value")):
                await self.press_control(current, option)
                return
        self.needs_review = True

    async def _report(self, changed: list[Control]) -> None:
        self.page.view[UNSENT] = []
        for key in (control.key for control in changed):
            if current := next((control for control in list_controls(self.page.view) if control.key == key), None):
                await self.press_control(current, None)

    async def press_control(self, control: Control, option: Mapping[str, Any] | None) -> None:
        self.step = name_step(control, option)
        action = {"action_id": control.element["action_id"], "action_ts": f"{time.time():.6f}"}
        action |= fields.describe_value(control, self.page.view) if fields.is_field(control) else {}
        action |= {"selected_option": option} if option else {"value": control.element.get("value")}
        await self._run(interactions.from_action, find_action_handler, actions=[action])

    async def _submit(self, changed: list[Control]) -> None:
        before = self.page.view
        if not await self._check_and_report(changed):
            return
        if _shows_more(self.page.view, before):
            self.needs_review = True
            return
        self.errors = fields.check_fields(self.page.view, self.words, is_submitted=True)
        if self.errors:
            return
        view_id = self.page.view["id"]
        answer = await self._run(interactions.from_view, find_view_handler)
        match answer.get("response_action"):
            case "errors":
                self.errors = dict(answer["errors"])
            case "update":
                self.screen.update(view_id, answer["view"])
            case "push":
                self.screen.push(answer["view"])
            case "clear":
                del self.page.views[1:]
            case _:
                self.page.views = [view for view in self.page.views if view.get("id") != view_id]

    async def _close(self) -> None:
        view = self.page.view
        if view.get("notify_on_close"):
            self.errors = fields.check_fields(view, self.words, is_submitted=False)
            if self.errors:
                return
            self.errors = dict((await self._run(interactions.from_view, find_close_handler)).get("errors", {}))
            if self.errors:
                return
        self.page.views.pop()

    async def _run(
        self, parse: Callable[..., Interaction], find: Callable[[Interaction], Handler | None], **extra: Any
    ) -> dict[str, Any]:
        """Run a handler, and return its acknowledgement. There is never a channel, which would grant visibility."""
        view = self.page.view
        body = {"user": {"id": self.act.person}, "trigger_id": secrets.token_hex(16), **extra}
        if view["type"] != "message":
            shown = {name: value for name, value in view.items() if name not in (ENTERED, ANSWERED, UNSENT, ORIGIN)}
            # Slack gives every block an ID, and handlers rely on that.
            shown["blocks"] = [{"block_id": str(position), **block} for position, block in enumerate(view["blocks"])]
            body["view"] = {**shown, "state": {"values": fields.build_state(view)}}
        tap = parse(body, {"team_id": self.act.team})
        request = _name_submission(view, self.act) if tap.act.via == "form" else tap.act.request
        tap = replace(tap, act=replace(tap.act, browser=self.act.browser, request=request))
        answer: dict[str, Any] = {}

        async def acknowledge(**sent: Any) -> None:
            answer.update(sent)

        with suppress(NotRecordedError):  # The incident is already on the screen.
            await run_handler(acknowledge, self.desk, tap, self._guard(find(tap)))  # type: ignore[arg-type]
        await self.desk.wait_for_background_tasks()
        if answer.get("text"):
            self.screen.note(answer["text"], answer.get("blocks"))
        return answer

    def _guard(self, handler: Handler | None) -> Handler:
        async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
            try:
                return await handler(desk, tap) if handler else None
            except StaleSignInError:
                self.needs_code = True
                return None
            except ReadOnlyError:
                return None

        return handle


def _name_submission(view: View, act: Act) -> str:
    """Return a form's idempotency key. Slack's would include the options' labels, which change with the language."""
    values = {item.key: sorted(fields.get_values(item, view)) for item in list_controls(view) if fields.is_field(item)}
    parts = [act.team, act.person, view["id"], view.get("hash"), view.get("private_metadata"), values]
    return hashlib.sha256(json.dumps(parts, sort_keys=True).encode()).hexdigest()


def find_control(view: View, name: str) -> tuple[Control, dict[str, Any] | None]:
    """Return the control with this name, and the option if it is a choice from a menu."""
    for control in list_controls(view):
        is_field = fields.is_field(control)
        if name == control.name and (
            fields.sends_changes(control) if is_field else control.element["type"] == "button"
        ):
            return control, None
        for index, option in enumerate(() if is_field else control.element.get("options", ())):
            if name == f"{control.name}.{index}":
                return control, option
    raise NotOfferedError


def _shows_more(view: View, before: View) -> bool:
    """Return whether a form has other questions than before, or any new text, such as a warning or a count."""
    seen = _list_texts(before)
    return _list_questions(view) != _list_questions(before) or any(text not in seen for text in _list_texts(view))


def _list_texts(view: View) -> list[dict[str, Any]]:
    texts = (block for block in view["blocks"] if block["type"] not in ("input", "actions"))
    return [{**block, "block_id": "", "accessory": None} for block in texts]


def _list_questions(view: View) -> list[object]:
    """Return what a form asks, and what its submit button says."""
    return [view.get("submit"), *(control.key for control in list_controls(view) if fields.is_field(control))]

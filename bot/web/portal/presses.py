"""Turn a press on the page into the request that Slack would send, and stand in for Slack while its handler runs."""

import hashlib
import json
import secrets
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any

from slack_sdk.web.async_client import AsyncWebClient

from bot.handlers.core import interactions
from bot.handlers.core.context import HandlerContext
from bot.handlers.core.incidents import NotRecordedError
from bot.handlers.listeners import find_action_handler, find_close_handler, find_view_handler, run_handler
from bot.services.decisions.casting_vote import decline_casting_vote, give_casting_vote
from bot.services.decisions.signature import sign
from bot.services.web.address_changes import change_own_address
from bot.services.web.sign_in import issue_link_code
from bot.views.components.blocks import get_options
from bot.views.components.form import NarrowedPicker
from bot.web.portal import fields
from bot.web.portal import page as portal_page
from bot.web.portal.addresses import name_step
from bot.web.portal.page import ANSWERED, ENTERED, OFFERED, ORIGIN, UNSENT, NotOfferedError, list_controls
from storage.store import Command

if TYPE_CHECKING:
    from multidict import MultiDict

    from bot.handlers.core.context import Answer, Handler
    from bot.handlers.core.interactions import Interaction
    from bot.text import Words
    from bot.views.components.blocks import Block
    from bot.web.portal.page import Control, Page, View
    from storage.facts import Act
    from storage.store import Store
    from storage.transaction import Transaction


NEEDS_FRESH_CODE: frozenset[object] = frozenset(
    {sign, give_casting_vote, decline_casting_vote, change_own_address, issue_link_code}
)
"""The services that a browser may run only soon after signing in, whichever button or form leads to them."""

SUBMIT, CLOSE, CONFIRM, DENY = "submit", "close", "confirm", "deny"
CONTINUE, CHANGE = "continue", "change-"


class StaleSignInError(Exception):
    """The service needs a newer code. It was not run."""


class ReadOnlyError(Exception):
    """A handler tried to change something during a GET. It was stopped."""


class GuardedStore:
    """Stands in for the store. It notes whether a handler tries to write, and during a GET it allows only reading."""

    _READING = frozenset({"read", "has_hold", "now", "estimate_now", "acts", "keeps_erased_text"})

    def __init__(self, store: Store, *, is_read_only: bool) -> None:
        self._store, self._is_read_only = store, is_read_only
        self.has_tried_writing = False

    def __getattr__(self, name: str) -> Any:
        if name not in self._READING:
            self.note_writing()
        return getattr(self._store, name)

    def note_writing(self) -> None:
        self.has_tried_writing = True
        if self._is_read_only:
            raise ReadOnlyError


class Screen(AsyncWebClient):
    """A Slack client that shows modals and private notes on the page. Any other call goes to Slack."""

    def __init__(self, page: Page, person: str, slack: AsyncWebClient, guard: GuardedStore) -> None:
        super().__init__(session=slack.session)
        self.page, self._person, self._slack, self.guard = page, person, slack, guard
        self.notes: list[Block] = []
        self.has_changed = False
        """Whether a form was opened or updated."""

    async def api_call(self, api_method: str, *args: Any, **kwargs: Any) -> Any:
        sent = kwargs.get("json") or {}
        match api_method:
            case "views.open" | "views.push":
                self.push(sent["view"])
            case "views.update":
                self.update(sent["view_id"], sent["view"])
            case "chat.postEphemeral" | "chat.postMessage" if self._person in (sent.get("user"), sent["channel"]):
                self.note(sent["text"], sent.get("blocks"))
            case "views.publish":
                pass  # Home is rendered afresh whenever the page shows it.
            case _:
                self.guard.note_writing()
                return await self._slack.api_call(api_method, *args, **kwargs)
        return {"ok": True}

    def push(self, view: Mapping[str, Any]) -> None:
        below = self.page.view.get("id") if self.page.has_form else None
        self.page.views[0]["blocks"] = []
        own: View = {"id": f"V{secrets.token_hex(8)}", "previous_view_id": below}
        self.page.views.append({**_keep_offered(view), **own, ANSWERED: [], ORIGIN: self.page.view.get(ORIGIN, {})})
        self.has_changed = True

    def update(self, view_id: str, view: Mapping[str, Any]) -> None:
        """Replace an open form. As in Slack, a field that keeps its IDs keeps what was entered."""
        for index, before in enumerate(self.page.views):
            if index and before["id"] == view_id:
                keys = {control.key for control in list_controls(view)}
                entered = {key: values for key, values in before.get(ENTERED, {}).items() if key in keys}
                kept: View = {name: before[name] for name in ("id", "previous_view_id")}
                # The hash is part of a form's idempotency key, so it must be the same if a browser posts twice.
                kept |= {ENTERED: entered, "hash": before.get("hash", 0) + 1}
                is_same_form = view.get("callback_id") == before.get("callback_id")
                answered = [key for key in before.get(ANSWERED, ()) if is_same_form and key in keys]
                kept |= {ANSWERED: answered, ORIGIN: before.get(ORIGIN, {})}
                self.page.views[index] = {**_keep_offered(view), **kept}
                self.has_changed = True

    def note(self, text: str, blocks: Sequence[Block] | None = None) -> None:
        self.notes += blocks or [{"type": "section", "text": {"type": "mrkdwn", "text": text}}]


def _keep_offered(view: Mapping[str, Any]) -> View:
    """Copy each picker's list of people into its element, so that it travels with the page."""
    blocks = [
        {**block, "element": {**picker, OFFERED: picker.people}}
        if isinstance(picker := block.get("element"), NarrowedPicker)
        else block
        for block in view["blocks"]
    ]
    return {**view, "blocks": blocks}


@dataclass(slots=True)
class WebContext(HandlerContext):
    """The handlers' context for one request from the page. Its `client` is a `Screen`."""

    is_fresh: bool = False
    queued: list[str] = field(default_factory=list)
    """The keys of the messages that this request has queued for the person who made it, with new ones last."""
    new: set[str] = field(default_factory=set)
    """Those in `queued` that did not exist before."""
    form_request: str = ""
    """The idempotency key of the form that this request has submitted."""

    async def run[C: Command, R](self, service: Callable[[Transaction, C], R], command: C) -> R:
        if service in NEEDS_FRESH_CODE and not self.is_fresh:
            raise StaleSignInError
        is_new: dict[str, bool] = {}

        def run_and_watch(tx: Transaction, command: C) -> R:
            result = service(tx, command)
            tx.settle_consequences()  # The page also shows the requests that follow from the act.
            is_new.clear()  # The transaction may be run again.
            is_new.update({key: tx.message(key) is None for key in tx.posted_to(command.act.person)})
            return result

        result = await HandlerContext.run(self, run_and_watch, command)
        self.queued += sorted(is_new, key=is_new.__getitem__)
        self.new.update(filter(is_new.get, is_new))
        if command.act.via == "form":
            self.form_request = self.form_request or command.act.request
        return result

    async def words(self, interaction: Interaction) -> Words:
        return (await HandlerContext.words(self, interaction)).away()

    async def send_ephemeral(
        self, interaction: Interaction, said: str, blocks: Sequence[Block] | None = None, **_routes: bool
    ) -> None:
        """Show a note on the page, which has no conversation and no response URL."""
        await self.client.chat_postEphemeral(channel="", user=interaction.act.person, text=said, blocks=blocks)

    async def call_with_deadline(self, call: Any, most: float | None = None) -> Any:  # noqa: ARG002
        """Await a call. A browser, unlike Slack, waits for its answer."""
        return await call

    def home_is_stale(self, interaction: Interaction) -> bool:  # noqa: ARG002
        return False


@dataclass(slots=True, kw_only=True)
class Press:
    """One press by the person in `act`. Afterwards the page holds the forms that are open."""

    context: WebContext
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
        is_last_page = portal_page.find_page_end(page.view) is None
        if pressed == CLOSE and page.has_form:
            await self._close()
        elif pressed == SUBMIT and "submit" in page.view and is_last_page:
            await self._submit(changed)
        elif pressed == CONTINUE and not is_last_page:
            await self._continue(changed)
        elif pressed.startswith(CHANGE):
            await self._go_back(pressed.removeprefix(CHANGE), changed)
        else:
            control, option = find_control(portal_page.cut_to_page(page.view), pressed)
            self.errors = fields.check_fields(page.view, self.words, is_submitted=False)
            if not self.errors and "confirm" in control.element:
                page.confirming = pressed
            elif not self.errors:
                await self._press_after_changes(control, option, changed)
        portal_page.reopen_errors(page.view, self.errors)

    async def _continue(self, changed: list[Control]) -> None:
        """Check the fields on this page of the form, and go on to the questions that their answers lead to."""
        view = self.page.view
        if await self._check_and_report(changed):
            shown = portal_page.cut_to_page(view)
            self.errors = fields.check_fields(shown, self.words, is_submitted=True)
            self.errors = self.errors or fields.check_period(shown, self.words)
            if not self.errors and self.page.view.get("callback_id") == view.get("callback_id"):
                self.page.view[ANSWERED] = [item.key for item in list_controls(shown) if fields.is_field(item)]

    async def _go_back(self, name: str, changed: list[Control]) -> None:
        view = self.page.view
        control = next((item for item in list_controls(portal_page.cut_to_page(view)) if item.name == name), None)
        if control is None or not portal_page.is_answered(control, view):
            raise NotOfferedError
        if await self._check_and_report(changed):
            portal_page.reopen_from(control, self.page.view)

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
        interaction = parse(body, {"team_id": self.act.team})
        request = _name_submission(view, self.act) if interaction.act.via == "form" else interaction.act.request
        interaction = replace(interaction, act=replace(interaction.act, browser=self.act.browser, request=request))
        answer: dict[str, Any] = {}

        async def acknowledge(**sent: Any) -> None:
            answer.update(sent)

        with suppress(NotRecordedError):  # The incident is already on the screen.
            await run_handler(acknowledge, self.context, interaction, self._guard(find(interaction)))  # type: ignore[arg-type]
        await self.context.wait_for_background_tasks()
        if answer.get("text"):
            self.screen.note(answer["text"], answer.get("blocks"))
        return answer

    def _guard(self, handler: Handler | None) -> Handler:
        async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
            try:
                return await handler(context, interaction) if handler else None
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
        for index, option in enumerate(() if is_field else get_options(control.element)):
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

"""Stands in for Slack while a handler serves one request from the web page."""

from __future__ import annotations

import secrets
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, TypeVar

from slack_sdk.web.async_client import AsyncWebClient

from bot.handlers.core.context import HandlerContext
from bot.portal.page import ANSWERED, ENTERED, OFFERED, ORIGIN, list_controls
from bot.services.decisions.casting_vote import decline_casting_vote, give_casting_vote
from bot.services.decisions.signature import sign
from bot.services.web.address_changes import change_own_address
from bot.services.web.slack_accounts import issue_link_code
from bot.views.components.form import NarrowedPicker
from storage.store import Command

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence

    from bot.handlers.core.interactions import Interaction
    from bot.portal.page import Page, View
    from bot.text import Words
    from bot.views.components.blocks import Block
    from storage.store import Store
    from storage.transaction import Transaction

C = TypeVar("C", bound=Command)
R = TypeVar("R")

NEEDS_FRESH_CODE: frozenset[object] = frozenset(
    {sign, give_casting_vote, decline_casting_vote, change_own_address, issue_link_code}
)
"""The services that a browser may run only soon after signing in, whichever button or form leads to them."""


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

    async def run(self, service: Callable[[Transaction, C], R], command: C) -> R:
        if service in NEEDS_FRESH_CODE and not self.is_fresh:
            raise StaleSignInError
        is_new: dict[str, bool] = {}

        def run_and_watch(tx: Transaction, command: C) -> R:
            result = service(tx, command)
            tx.settle_consequences()  # The page also shows the requests that follow from the act.
            is_new.clear()  # The transaction may be run again.
            is_new.update({key: tx.parcel(key) is None for key in tx.posted_to(command.act.person)})
            return result

        result = await HandlerContext.run(self, run_and_watch, command)
        self.queued += sorted(is_new, key=is_new.__getitem__)
        self.new.update(filter(is_new.get, is_new))
        if command.act.via == "form":
            self.form_request = self.form_request or command.act.request
        return result

    async def words(self, tap: Interaction) -> Words:
        return (await HandlerContext.words(self, tap)).away()

    async def send_ephemeral(
        self, tap: Interaction, said: str, blocks: Sequence[Block] | None = None, **_routes: bool
    ) -> None:
        """Show a note on the page, which has no conversation and no response URL."""
        await self.client.chat_postEphemeral(channel="", user=tap.act.person, text=said, blocks=blocks)

    async def call_with_deadline(self, call: Any, most: float | None = None) -> Any:  # noqa: ARG002
        """Await a call. A browser, unlike Slack, waits for its answer."""
        return await call

    def home_is_stale(self, tap: Interaction) -> bool:  # noqa: ARG002
        return False

"""`HandlerContext`: what a handler works with. It gives the store, the Slack client and the person's language."""

from __future__ import annotations

import asyncio
import math
import secrets
from collections.abc import Callable, Coroutine, Mapping, Sequence
from contextlib import suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any, Protocol, TypeVar

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.web.async_client import AsyncWebClient

from bot.handlers.core.choices import add_suffixes
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.open_homes import OpenHomes
from bot.handlers.core.vote_rate import VoteRate
from bot.oauth.accounts import Accounts
from bot.rules.facts.findings import Refusal
from bot.services.bodies.audience import Audience, AudienceQuery, read_private_audience
from bot.services.common.fields import FieldErrors
from bot.tenant import TEAM
from bot.text import Words, words
from bot.views.components.blocks import Message
from bot.views.components.typed_words import keep_words
from storage.store import Command, Store
from storage.transaction import Transaction

C = TypeVar("C", bound=Command)
R = TypeVar("R")
Answer = Mapping[str, Any] | str | None
"""The body of the acknowledgement: nothing, the reply to a command, or a form's `response_action`."""

ANSWER_SECONDS = 2.5
"""The deadline for acknowledging, including any Slack calls. After three seconds Slack reports a failure."""
MAX_FORMS = 1_000
"""Open forms for which the time of the latest change is remembered."""
_recorded: ContextVar[bool] = ContextVar("recorded", default=False)
_stale: ContextVar[bool] = ContextVar("stale", default=False)
_deadline: ContextVar[float] = ContextVar("deadline", default=math.inf)
FROM_HOME = "home."
"""The prefix of the external ID of a modal that was opened from Home, directly or through another modal."""
FROM_CHANNEL = "in."
"""The external ID prefix of a modal that was opened in a conversation. The conversation's ID follows it."""


RUN_MEETING = "meeting.run"
_OVER_MEETING = "@"
"""In the external ID of a form that was opened on top of "Run meeting", the meeting's ID follows this."""


class Handler(Protocol):
    """Reads an interaction, calls a service and returns the answer."""

    async def __call__(self, desk: HandlerContext, tap: Interaction) -> Answer: ...


@dataclass(slots=True)
class HandlerContext:
    """One instance serves all requests. State for a single request is kept in context variables."""

    store: Store
    client: AsyncWebClient
    answered: Callable[[object], None] = lambda _answer: None
    """Receives each service's result, so that the metrics can count refusals."""
    site: str = ""
    """The public URL of Quorate's web server, for calendar links. Empty if it has none."""
    mails: bool = False
    """Whether Quorate can send email."""
    files: bool = True
    """Whether the single workspace granted `files:read`."""
    accounts: Accounts | None = None
    """The installations, if the app serves many workspaces."""
    open_homes: OpenHomes = field(default_factory=OpenHomes)
    restored_teams: dict[str, bool] = field(default_factory=dict)
    """Whether each workspace has been restored from a backup. That cannot change while Quorate runs."""
    _languages: dict[tuple[str, str], Audience] = field(default_factory=dict)
    _changed_at: dict[str, str] = field(default_factory=dict)
    """The time of the latest change in each open form."""
    _background_tasks: set[asyncio.Task[Any]] = field(default_factory=set)
    vote_rate: VoteRate = field(default_factory=VoteRate)

    @property
    def reads_files(self) -> bool:
        """Whether the app may download files that people upload in this workspace."""
        return self.files if self.accounts is None else self.accounts.may(TEAM.get(), "files:read")

    def begin(self) -> None:
        """Reset the state for a new request, and start its deadline."""
        _recorded.set(False)
        _stale.set(False)
        _deadline.set(asyncio.get_running_loop().time() + ANSWER_SECONDS)

    async def call_with_deadline(self, call: Coroutine[Any, Any, R], most: float | None = None) -> R:
        """Await a Slack call until the request's deadline. After that, raise TimeoutError and let the call continue.

        All calls in one request share the deadline. `most` limits this call, in seconds, to leave time for later ones.
        """
        task = self.run_in_background(call)
        left = _deadline.get() - asyncio.get_running_loop().time()
        done, _ = await asyncio.wait({task}, timeout=max(0.0, min(left, ANSWER_SECONDS if most is None else most)))
        if not done:
            raise TimeoutError
        return task.result()

    def run_in_background(self, call: Coroutine[Any, Any, R]) -> asyncio.Task[R]:
        """Start a task that does not delay the acknowledgement."""
        task = asyncio.create_task(call)
        self._background_tasks.add(task)
        task.add_done_callback(self._forget_task)
        return task

    def _forget_task(self, task: asyncio.Task[Any]) -> None:
        self._background_tasks.discard(task)
        if not task.cancelled():
            task.exception()  # Mark it as retrieved, or asyncio would log it.

    async def wait_for_background_tasks(self) -> None:
        while self._background_tasks:  # A task can start another.
            await asyncio.wait(set(self._background_tasks))

    def recorded(self) -> bool:
        """Return True if this request's change was committed, even if something failed afterwards."""
        return _recorded.get()

    def home_is_stale(self, tap: Interaction) -> bool:
        """Return True if the request came from Home and changed something, so that Home needs refreshing."""
        return _stale.get() and is_from_home(tap)

    def modal_is_stale(self, tap: Interaction) -> bool:
        """Return True if a button in a modal ran a service, and its handler has not updated that modal."""
        return _stale.get() and not self.has_updated_modal(tap)

    def has_updated_modal(self, tap: Interaction) -> bool:
        return self._changed_at.get(str(tap.view.get("id"))) == tap.act.action_ts

    async def run(self, service: Callable[[Transaction, C], R], command: C) -> R:
        """Run a service in a transaction. It has committed when this returns."""
        answer = await self.store.run(service, command)
        self.answered(answer)
        if command.act.request:  # Storing someone's profile has no request key, and is not their action.
            _recorded.set(not isinstance(answer, Refusal | FieldErrors))
            _stale.set(not isinstance(answer, FieldErrors))
        return answer

    async def read(self, query: Callable[[Transaction, C], R], command: C) -> R:
        """Run a read-only query."""
        return await self.store.read(query, command)

    async def words(self, tap: Interaction) -> Words:
        """Return the message catalogue for the person's language and time zone."""
        key = (tap.act.team, tap.act.person)
        if key not in self._languages:
            self._languages[key] = await self.read(read_private_audience, AudienceQuery(act=tap.act))
        reader = self._languages[key]
        return words(reader.language).at(self.store.estimate_now()).for_zones(reader.zones)

    def forget_language(self, tap: Interaction) -> None:
        """Drop the cached language after the person changes it."""
        self.forget_profile(tap.act.team, tap.act.person)

    def forget_profile(self, team: str, person: str) -> None:
        """Drop a person's cached language and time zone."""
        self._languages.pop((team, person), None)

    async def open_modal(self, tap: Interaction, view: Mapping[str, Any]) -> None:
        """Open a modal. Its trigger expires in three seconds, so this cannot go through the outbox.

        On top of "Run meeting" one form replaces another, so that closing it always leads back there.
        The third modal is also replaced, because Slack refuses a fourth.
        """
        if get_meeting_below(tap) or _is_stack_full(tap):
            await self.update_modal(tap, view)
            return
        shown = mark_origin(tap, await self._keep_typed(tap, view))
        await self.call_with_deadline(
            self.client.views_push(trigger_id=tap.trigger, view=shown)
            if tap.view.get("type") == "modal"
            else self.client.views_open(trigger_id=tap.trigger, view=shown)
        )

    async def _keep_typed(self, tap: Interaction, view: Mapping[str, Any]) -> Mapping[str, Any]:
        return keep_words(view, tap.typed, await self.words(tap)) if tap.typed else view

    async def send_ephemeral(self, tap: Interaction, said: str, blocks: Sequence[dict[str, Any]] | None = None) -> None:
        """Show a message to this person alone, in the channel where they acted. Failures are ignored."""
        if tap.channel:
            posting = self.client.chat_postEphemeral(channel=tap.channel, user=tap.act.person, text=said, blocks=blocks)
            with suppress(SlackClientError, aiohttp.ClientError, TimeoutError):
                await self.call_with_deadline(posting)

    async def confirm(self, tap: Interaction, outcome: Message) -> Answer:
        """Close a submitted form. Show its outcome privately where it was opened, or else by direct message."""
        self.run_in_background(self._send_privately(find_origin(tap), tap.act.person, outcome))
        return {"response_action": "clear"}

    async def _send_privately(self, channel: str, person: str, outcome: Message) -> None:
        content: dict[str, Any] = {"text": outcome.text, "blocks": outcome.blocks}
        if channel:
            with suppress(SlackClientError, aiohttp.ClientError, TimeoutError):
                await self.client.chat_postEphemeral(channel=channel, user=person, **content)
                return
        await self.client.chat_postMessage(channel=person, unfurl_links=False, unfurl_media=False, **content)

    async def update_modal(self, tap: Interaction, view: Mapping[str, Any]) -> bool:
        """Replace the open modal, unless a later change in it has already done so.

        Return False if the view was not shown: it was superseded, the modal was closed, or Slack was too slow.
        """
        view = await self._keep_typed(tap, view)
        view_id, shown = str(tap.view["id"]), {**add_suffixes(view, tap.view, tap.marks), **_get_origin_marker(tap)}
        if len(self._changed_at) >= MAX_FORMS:
            self._changed_at.clear()
        self._changed_at[view_id] = max(tap.act.action_ts, self._changed_at.get(view_id, ""))
        for view_hash in (tap.view.get("hash"), None):
            try:
                await self.call_with_deadline(self.client.views_update(view_id=view_id, hash=view_hash, view=shown))
            except SlackApiError as error:
                if get_error_code(error) == "not_found":
                    return False
                if get_error_code(error) != "hash_conflict":
                    raise
                if tap.act.action_ts < self._changed_at.get(view_id, ""):
                    return False
            except TimeoutError:
                return False  # The call continues, so the view may still appear.
            else:
                return True
        return False

    # Names from earlier releases.
    in_time = call_with_deadline
    afterwards = run_in_background
    quiet = wait_for_background_tasks
    whisper = send_ephemeral


def mark_origin(tap: Interaction, view: Mapping[str, Any]) -> dict[str, Any]:
    """Give a new modal an external ID that says where it was opened."""
    channel = find_origin(tap)
    origin = FROM_HOME if is_from_home(tap) else f"{FROM_CHANNEL}{channel}." if channel else ""
    below = f"{_OVER_MEETING}{tap.view['private_metadata']}" if tap.view.get("callback_id") == RUN_MEETING else ""
    return {**view, "external_id": f"{origin}{secrets.token_hex(8)}{below}"} if origin or below else dict(view)


def get_meeting_below(tap: Interaction) -> str:
    """Return the meeting whose "Run meeting" screen is beneath this modal, or "" if there is none."""
    return str(tap.view.get("external_id") or "").partition(_OVER_MEETING)[2]


def _is_stack_full(tap: Interaction) -> bool:
    """Return whether this is the third modal: the one beneath it is not the first. The web page has no limit."""
    root, below = tap.view.get("root_view_id"), tap.view.get("previous_view_id")
    return bool(root and below and below != root)


def _get_origin_marker(tap: Interaction) -> dict[str, str]:
    """Return the external ID to carry over to the next view, which says where the first one was opened."""
    external_id = str(tap.view.get("external_id") or "")
    is_marked = external_id.startswith((FROM_HOME, FROM_CHANNEL)) or get_meeting_below(tap)
    return {"external_id": external_id} if is_marked else {}


def is_from_home(tap: Interaction) -> bool:
    return tap.view.get("type") == "home" or str(tap.view.get("external_id") or "").startswith(FROM_HOME)


def find_origin(tap: Interaction) -> str:
    """Return the conversation in which the person acted or opened this modal, or "" if it was Home."""
    external_id = str(tap.view.get("external_id") or "")
    return tap.channel or (external_id.split(".")[1] if external_id.startswith(FROM_CHANNEL) else "")


def restore_slack_ids(tap: Interaction, answer: Mapping[str, Any]) -> dict[str, Any]:
    """Give the fields in a form's answer the block IDs that they have in Slack (see `choices`).

    A replacement view also keeps the marker that shows where it was opened.
    """
    match answer.get("response_action"):
        case "push" if _is_stack_full(tap):
            return restore_slack_ids(tap, {**answer, "response_action": "update"})
        case "update":
            return {**answer, "view": {**add_suffixes(answer["view"], tap.view, tap.marks), **_get_origin_marker(tap)}}
        case "errors":
            return {**answer, "errors": {tap.marks.get(name, name): text for name, text in answer["errors"].items()}}
        case _:
            return dict(answer)


def get_error_code(error: SlackApiError) -> str:
    """Return Slack's error code. It is empty if the response was not from the API, such as a proxy's error page."""
    data = getattr(error.response, "data", error.response)
    return str(data.get("error", "")) if isinstance(data, Mapping) else ""

"""What every handler has at hand: the store, Slack for a modal that must open now, and the person's words."""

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

from bot.handlers.core.choices import apart
from bot.handlers.core.interactions import Interaction
from bot.oauth.accounts import Accounts
from bot.rules.facts.findings import Refusal
from bot.services.bodies.known_people import LanguageQuery, language_of
from bot.services.common.fields import FieldErrors
from bot.tenant import TEAM
from bot.text import Words, words
from storage.store import Command, Store
from storage.transaction import Transaction

C = TypeVar("C", bound=Command)
R = TypeVar("R")
Answer = Mapping[str, Any] | str | None
"""What Slack gets back at once: None (taken), words (to a command), or a form's `response_action`."""

ANSWER_SECONDS = 2.5
"""From a tap to its answer, whatever Slack's own methods take meanwhile: after three Slack says that it failed."""
MAX_FORMS = 1_000
"""Open forms of which the latest choice is remembered."""
_recorded: ContextVar[bool] = ContextVar("recorded", default=False)
_stale: ContextVar[bool] = ContextVar("stale", default=False)
_until: ContextVar[float] = ContextVar("until", default=math.inf)
FROM_HOME = "home."
"""So begins the external id of a form that was opened on one's own page, or on a form of that page."""


class Handler(Protocol):
    """Reads a tap, calls a service, answers; no rule, no query, no waiting."""

    async def __call__(self, desk: HandlerContext, tap: Interaction) -> Answer: ...


@dataclass(slots=True)
class HandlerContext:
    store: Store
    client: AsyncWebClient
    answered: Callable[[object], None] = lambda _answer: None
    """Told what came of each act, to count what was refused."""
    site: str = ""
    """Where others reach Quorate's own site, for the addresses of calendars; "": nowhere."""
    mails: bool = False
    """Whether Quorate can send e-mail."""
    files: bool = True
    """Whether Slack hands out what people put into a form's file field, where there is one workspace."""
    accounts: Accounts | None = None
    """Those of many workspaces."""
    _languages: dict[tuple[str, str], str] = field(default_factory=dict)
    _chosen: dict[str, str] = field(default_factory=dict)
    """By open form, when the latest choice in it was made."""
    _going_on: set[asyncio.Task[Any]] = field(default_factory=set)

    @property
    def reads_files(self) -> bool:
        """Whether Slack hands out what people put into a form's file field."""
        return self.files if self.accounts is None else self.accounts.may(TEAM.get(), "files:read")

    def begin(self) -> None:
        """A tap comes in: nothing of it is recorded yet, and its answer is due soon."""
        _recorded.set(False)
        _stale.set(False)
        _until.set(asyncio.get_running_loop().time() + ANSWER_SECONDS)

    async def in_time(self, call: Coroutine[Any, Any, R], most: float | None = None) -> R:
        """What a call of Slack brings, if it does while the answer can still wait; else TimeoutError, and it goes on.

        All that is awaited before one answer shares the same time; `most` leaves some of it to what follows.
        """
        task = self.afterwards(call)
        left = _until.get() - asyncio.get_running_loop().time()
        done, _ = await asyncio.wait({task}, timeout=max(0.0, min(left, ANSWER_SECONDS if most is None else most)))
        if not done:
            raise TimeoutError
        return task.result()

    def afterwards(self, call: Coroutine[Any, Any, R]) -> asyncio.Task[R]:
        """Do this without keeping the answer waiting."""
        task = asyncio.create_task(call)
        self._going_on.add(task)
        task.add_done_callback(self._ended)
        return task

    def _ended(self, task: asyncio.Task[Any]) -> None:
        self._going_on.discard(task)
        if not task.cancelled():
            task.exception()  # whoever waited for it has it; nobody else need hear of it

    async def quiet(self) -> None:
        """Wait for what goes on behind answers that were given."""
        if self._going_on:
            await asyncio.wait(set(self._going_on))

    def recorded(self) -> bool:
        """Whether the act of this tap is stored, whatever went wrong after it."""
        return _recorded.get()

    def home_is_stale(self, tap: Interaction) -> bool:
        """Whether the tap came from one's own page, was an act: the page shows how things stood before."""
        return _stale.get() and (tap.view.get("type") == "home" or bool(_mark(tap)))

    async def run(self, service: Callable[[Transaction, C], R], command: C) -> R:
        """Carry out an act; it is durable when this returns."""
        answer = await self.store.run(service, command)
        self.answered(answer)
        if command.act.request:  # who is only got to know acts not
            _recorded.set(not isinstance(answer, Refusal | FieldErrors))
            _stale.set(not isinstance(answer, FieldErrors))
        return answer

    async def read(self, query: Callable[[Transaction, C], R], command: C) -> R:
        """Look something up; changes nothing."""
        return await self.store.read(query, command)

    async def words(self, tap: Interaction) -> Words:
        """The catalogue in the language of whoever acts."""
        key = (tap.act.team, tap.act.person)
        if key not in self._languages:
            self._languages[key] = await self.read(language_of, LanguageQuery(act=tap.act))
        return words(self._languages[key])

    def forget_language(self, tap: Interaction) -> None:
        """A preference changed: ask again next time."""
        self._languages.pop((tap.act.team, tap.act.person), None)

    async def open_modal(self, tap: Interaction, view: Mapping[str, Any]) -> None:
        """Open a modal on the person's screen; the trigger lives three seconds, so it is done at once or not at all."""
        marked = tap.view.get("type") == "home" or bool(_mark(tap))
        shown = {**view, "external_id": f"{FROM_HOME}{secrets.token_hex(8)}"} if marked else dict(view)
        await self.in_time(
            self.client.views_push(trigger_id=tap.trigger, view=shown)
            if tap.view.get("type") == "modal"
            else self.client.views_open(trigger_id=tap.trigger, view=shown)
        )

    async def whisper(self, tap: Interaction, said: str, blocks: Sequence[dict[str, Any]] | None = None) -> None:
        """Say to one person alone, where they tapped, what was recorded: a courtesy, and no more."""
        if tap.channel:
            told = self.client.chat_postEphemeral(channel=tap.channel, user=tap.act.person, text=said, blocks=blocks)
            with suppress(SlackClientError, aiohttp.ClientError, TimeoutError):
                await self.in_time(told)

    async def update_modal(self, tap: Interaction, view: Mapping[str, Any]) -> bool:
        """Redraw the open modal, also over what was drawn for an earlier choice; never over what a later one drew.

        False: it is not shown, because of that or because the modal was closed.
        """
        ident, shown = str(tap.view["id"]), {**apart(view, tap.view, tap.marks), **_mark(tap)}
        if len(self._chosen) >= MAX_FORMS:
            self._chosen.clear()
        self._chosen[ident] = max(tap.act.action_ts, self._chosen.get(ident, ""))
        for known in (tap.view.get("hash"), None):
            try:
                await self.in_time(self.client.views_update(view_id=ident, hash=known, view=shown))
            except SlackApiError as error:
                if word_of(error) == "not_found":
                    return False
                if word_of(error) != "hash_conflict":
                    raise
                if tap.act.action_ts < self._chosen.get(ident, ""):
                    return False
            except TimeoutError:
                return False  # it may be shown yet
            else:
                return True
        return False


def _mark(tap: Interaction) -> dict[str, str]:
    """What a form keeps of having been opened on one's own page."""
    known = str(tap.view.get("external_id") or "")
    return {"external_id": known} if known.startswith(FROM_HOME) else {}


def as_slack_knows_it(tap: Interaction, answer: Mapping[str, Any]) -> dict[str, Any]:
    """An answer to a form, whose fields have ids of Slack's own kind.

    Where another page takes its place, one's own page is known to lie beneath that too.
    """
    match answer.get("response_action"):
        case "update":
            return {**answer, "view": {**apart(answer["view"], tap.view, tap.marks), **_mark(tap)}}
        case "errors":
            return {**answer, "errors": {tap.marks.get(name, name): said for name, said in answer["errors"].items()}}
        case _:
            return dict(answer)


def word_of(error: SlackApiError) -> str:
    """Slack's word for its no; "" where what came was none of its answers: the SDK hands that over as it is."""
    said = getattr(error.response, "data", error.response)
    return str(said.get("error", "")) if isinstance(said, Mapping) else ""

"""Track who may have Home or "Run meeting" open, so that it can follow events, except during a stream of votes."""

import asyncio
import time
from collections import deque
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any

import structlog
from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_client import AsyncWebClient

from bot.handlers.core.interactions import add_suffixes, strip_suffixes
from bot.services.bodies.languages import AudienceQuery, read_private_audience
from bot.services.console.screen import count_entries, read_console
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.console.screen import render_again, shows_vote
from storage.facts import Act
from storage.store import Store

OPEN_SECONDS = 3600.0
"""Slack reports when Home is opened, but not when it is left. It counts as open for this long."""
MAX_PEOPLE, MAX_WAITING = 1_000, 20

MAX_VOTES, WINDOW_SECONDS = 50, 2.0
"""A slow host must be able to exceed this rate while doing the optional work, or it would never stop doing it."""

log = structlog.get_logger(__name__)

LOOK_SECONDS = 2.0
"""The pause between looks. A burst of ballots is one redraw, well within Slack's limit on `views.update`."""
MAX_LOOKS = 1800
"""Slack does not always say that a modal has gone, so a screen that no one touches is dropped after an hour."""


@dataclass(slots=True)
class OpenHomes:
    """Refreshes run one at a time and the excess is dropped, so that a burst of votes is not slowed by them.

    Losing one does little harm, because Home is published again whenever it is opened.
    """

    _opened_at: dict[tuple[str, str], float] = field(default_factory=dict)
    _waiting: set[tuple[str, str]] = field(default_factory=set)
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    def record_visit(self, act: Act) -> None:
        self._opened_at.pop((act.team, act.person), None)
        self._opened_at[act.team, act.person] = time.monotonic()
        if len(self._opened_at) > MAX_PEOPLE:
            del self._opened_at[next(iter(self._opened_at))]

    def is_open(self, act: Act) -> bool:
        opened_at = self._opened_at.get((act.team, act.person))
        return opened_at is not None and time.monotonic() - opened_at < OPEN_SECONDS

    async def refresh(self, act: Act, publish: Callable[[], Awaitable[None]]) -> None:
        """Call `publish` in its turn, unless this person's Home is already waiting or too many others are."""
        key = (act.team, act.person)
        if key in self._waiting or len(self._waiting) >= MAX_WAITING:
            return
        self._waiting.add(key)
        async with self._lock:
            self._waiting.discard(key)
            await publish()


class VoteRate:
    def __init__(self) -> None:
        self._times: deque[float] = deque(maxlen=MAX_VOTES + 1)

    def record(self, now: float) -> None:
        self._times.append(now)

    @property
    def is_high(self) -> bool:
        """Whether more than `MAX_VOTES` came in the window that ends with the latest."""
        return len(self._times) > MAX_VOTES and self._times[-1] - self._times[0] <= WINDOW_SECONDS


# Keeps "Run meeting" up to date while it shows a vote in Slack.
# The process that last drew a screen watches the length of the committee's log. So a ballot does no extra work, and it
# can arrive at any process and by any route.


@dataclass(slots=True)
class _Screen:
    """A modal as it was last sent. Slack doesn't give the hash of one that answered a submission."""

    act: Act
    view: Mapping[str, Any]
    hash: str | None
    entries: int | None = None
    looks: int = 0


@dataclass(slots=True)
class VoteScreens:
    _screens: dict[str, _Screen] = field(default_factory=dict)
    _tasks: dict[str, asyncio.Task[None]] = field(default_factory=dict)

    def note(self, store: Store, client: AsyncWebClient, act: Act, view: Mapping[str, Any]) -> None:
        """Follow a modal that was just drawn if it shows a vote, and otherwise stop. `view` has its ID and any hash."""
        ident = str(view.get("id"))
        if act.browser or not shows_vote(view):
            self.forget(ident)
            return
        self._screens[ident] = _Screen(act, view, view.get("hash"))
        if ident not in self._tasks:
            self._tasks[ident] = asyncio.create_task(self._follow(store, client, ident))

    def learn_hash(self, view: Mapping[str, Any]) -> None:
        """Take the hash from a request, so that a redraw can't undo the answer to it."""
        if (screen := self._screens.get(str(view.get("id")))) is not None and screen.hash is None:
            screen.hash = view.get("hash")

    def forget(self, view_id: str) -> None:
        self._screens.pop(view_id, None)

    async def stop(self) -> None:
        tasks = list(self._tasks.values())
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    async def _follow(self, store: Store, client: AsyncWebClient, ident: str) -> None:
        try:
            while (screen := self._screens.get(ident)) is not None:
                await asyncio.sleep(LOOK_SECONDS)
                screen.looks += 1
                is_live = screen.looks <= MAX_LOOKS and await self._try_redraw(store, client, ident, screen)
                if not is_live and self._screens.get(ident) is screen:
                    self.forget(ident)
        finally:
            del self._tasks[ident]

    async def _try_redraw(self, store: Store, client: AsyncWebClient, ident: str, screen: _Screen) -> bool:
        """Return False if the screen has been closed or changed elsewhere, or its vote is over."""
        try:
            await self._redraw(store, client, ident, screen)
        except SlackApiError as error:
            return bool(error.response.status_code == HTTPStatus.TOO_MANY_REQUESTS)
        except Exception as error:
            log.warning("screen not refreshed", exc_info=error)
            return False
        return shows_vote(screen.view)

    async def _redraw(self, store: Store, client: AsyncWebClient, ident: str, screen: _Screen) -> None:
        """A screen without a hash is redrawn at the first look, to get one before another process can change it."""
        query = MeetingQuery(act=screen.act, meeting=screen.view["private_metadata"])
        entries = await store.read(count_entries, query)
        if entries == screen.entries:
            return
        console = await store.read(read_console, query)
        reader = await store.read(read_private_audience, AudienceQuery(act=screen.act))
        before, marks = strip_suffixes(screen.view)
        catalogue = words(reader.language).at(store.estimate_now()).for_zones(reader.zones)
        view = dict(add_suffixes(render_again(before, console, catalogue), before, marks))
        view |= {"external_id": marker} if (marker := screen.view.get("external_id")) else {}
        is_same = all(view.get(part) == screen.view.get(part) for part in ("blocks", "submit"))
        if self._screens.get(ident) is screen and not (is_same and screen.hash):
            response = await client.views_update(view_id=ident, hash=screen.hash, view=view)
            screen.view, screen.hash = view, response["view"]["hash"]
        screen.entries = entries

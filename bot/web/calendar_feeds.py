"""The calendar feed endpoint. A valid secret URL returns the calendar, and any other URL gets the same 404."""

from __future__ import annotations

import hashlib
import re
from typing import TYPE_CHECKING

from aiohttp import web

from bot.handlers.personal.feed_addresses import PATH, digest_of
from bot.services.reminders.calendars import FeedQuery, feed_of, opens
from bot.services.restore.gate import GateQuery, pass_gate
from bot.text import words
from bot.views.duties.icalendar import calendar
from storage.database.failures import FrozenError
from storage.facts import Act

if TYPE_CHECKING:
    from storage.store import Store

_FEED = re.compile(r"[0-9A-Z]{10}")
_SECRET = re.compile(r"[A-Za-z0-9_-]{20,100}")
HEADERS = {
    "Cache-Control": "private, no-cache",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
    "X-Robots-Tag": "noindex, nofollow",
}


def answer_paused() -> web.Response:
    text = "The committee is on hold after a restore. Try again once an officer has accepted the loss.\n"
    return web.Response(status=503, text=text, headers=HEADERS)


class FeedRoutes:
    """Serves GET and HEAD: 200 with the calendar, 304 if the client's copy is current, 503 during a hold, or 404."""

    def __init__(self, store: Store) -> None:
        self._store = store

    def routes(self) -> list[web.RouteDef]:
        return [web.get(PATH, self.enter)]

    async def enter(self, request: web.Request) -> web.StreamResponse:
        """Serve one request for a calendar feed. The URL is a secret, so it is never logged."""
        try:
            content = await self._render_calendar(request.match_info["feed"], request.match_info["secret"])
        except FrozenError:
            return answer_paused()
        if content is None:
            return web.Response(status=404, text="There is no calendar at this address.\n", headers=HEADERS)
        headers = {**HEADERS, "ETag": f'"{hashlib.sha256(content).hexdigest()[:32]}"'}
        if headers["ETag"] in _read_etags(request):
            return web.Response(status=304, headers=headers)
        return web.Response(body=content, content_type="text/calendar", charset="utf-8", headers=headers)

    async def _render_calendar(self, ident: str, secret: str) -> bytes | None:
        """Render the calendar for a feed ID and secret. Return None if there is none, whatever the reason."""
        digest = digest_of(secret)
        feed = await self._store.feed(ident) if _FEED.fullmatch(ident) and _SECRET.fullmatch(secret) else None
        if not opens(feed, digest) or feed is None:
            return None
        act = Act(team=feed.team, person=feed.person, via="feed")
        passage = await pass_gate(self._store, GateQuery(act=act, ids=[feed.body] if feed.body else ()))
        if passage.pause is not None:
            raise FrozenError(passage.pause.since)
        brief = await self._store.read(feed_of, FeedQuery(act=passage.act, feed=feed))
        return None if brief is None else calendar(brief, words(brief.language))


def _read_etags(request: web.Request) -> set[str]:
    """Return the ETags in the If-None-Match header, treating weak ones as strong."""
    header = request.headers.get("If-None-Match", "")
    return {etag.strip().removeprefix("W/") for etag in header.split(",")}

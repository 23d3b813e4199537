"""The endpoints for calendar feeds and file downloads. Any URL but a valid secret one gets the same 404."""

import hashlib
import re
from datetime import datetime, timedelta
from hmac import compare_digest
from typing import TYPE_CHECKING

from aiohttp import web

from bot.delivery.files import can_make, issue, make_file
from bot.delivery.uploading import FILE_PATH
from bot.documents.writers import MEDIA
from bot.handlers.personal.calendars import FEED_PATH, digest_of
from bot.rules.facts.findings import Refusal
from bot.services.briefs.documents import document
from bot.services.documents.downloads import MessageQuery, message_asked, owed_file
from bot.services.reminders.calendars import FeedQuery, feed_of, opens
from bot.services.restore.holds import GateQuery, pass_gate
from bot.services.shared_writes.files import FILE, forms_of
from bot.text import words
from bot.views.duties.calendars import render_feed
from storage.database.failures import FrozenError
from storage.facts import Act
from storage.message_keys import make_key

if TYPE_CHECKING:
    from bot.delivery.files import MadeFile
    from storage.facts import OutboxMessage
    from storage.store import Store

_FEED = re.compile(r"[0-9A-Z]{10}")
_SECRET = re.compile(r"[A-Za-z0-9_-]{20,100}")
HEADERS = {
    "Cache-Control": "private, no-cache",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
    "X-Robots-Tag": "noindex, nofollow",
}

OPEN = timedelta(hours=24)
_NAME = re.compile(r"[0-9A-Za-z]{1,40}")
_LANGUAGE_AND_FORMAT = re.compile(r"(en|cy)-([a-z]{3,8})")


def answer_paused() -> web.Response:
    text = "The committee is on hold after a restore. Try again once an officer has accepted the loss.\n"
    return web.Response(status=503, text=text, headers=HEADERS)


class FeedRoutes:
    """Serves GET and HEAD: 200 with the calendar, 304 if the client's copy is current, 503 during a hold, or 404."""

    def __init__(self, store: Store) -> None:
        self._store = store

    def routes(self) -> list[web.RouteDef]:
        return [web.get(FEED_PATH, self.enter)]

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
        return None if brief is None else render_feed(brief, words(brief.language))


def _read_etags(request: web.Request) -> set[str]:
    """Return the ETags in the If-None-Match header, treating weak ones as strong."""
    header = request.headers.get("If-None-Match", "")
    return {etag.strip().removeprefix("W/") for etag in header.split(",")}


async def make_download(
    store: Store, message: OutboxMessage, language: str, form: str, site: str = ""
) -> MadeFile | None:
    """Make and record one of the files in a file message. Return None if its recipient may no longer read it."""
    act = Act(team=message.team, person=message.to, via="site")
    brief = await store.read(document, owed_file(message.body, message.data, act))
    if isinstance(brief, Refusal) or not can_make(brief, form):
        return None
    file = await make_file(store, act, brief, language, form, site=site)
    once = Act(team=act.team, person=act.person, via="site", request=f"{message.id}:{file.sha256}")
    await issue(store, once, brief, file, act.person)
    return file


def describe_download(file: MadeFile) -> dict[str, str]:
    """Return the headers that make a browser save a file, and never show it as a page."""
    media = MEDIA[file.name.rpartition(".")[2]]
    return {"Content-Disposition": f'attachment; filename="{file.name}"', "Content-Type": media}


class FileRoutes:
    """Serves GET and HEAD: 200 with the current file, 503 during a hold after a restore, and otherwise 404."""

    def __init__(self, store: Store, site: str = "") -> None:
        self._store, self._site = store, site

    def routes(self) -> list[web.RouteDef]:
        return [web.get(FILE_PATH, self.enter)]

    async def enter(self, request: web.Request) -> web.StreamResponse:
        """Serve one file download. The URL is a secret, so it is never logged."""
        try:
            file = await self._make_requested_file(dict(request.match_info))
        except FrozenError:
            return answer_paused()
        if file is None:
            return web.Response(status=404, text="There is no file at this address, or no longer.\n", headers=HEADERS)
        return web.Response(body=file.data, headers={**HEADERS, **describe_download(file)})

    async def _make_requested_file(self, params: dict[str, str]) -> MadeFile | None:
        variant = _LANGUAGE_AND_FORMAT.fullmatch(params["which"])
        are_names_valid = all(_NAME.fullmatch(params[name]) for name in ("team", "person", "about"))
        if variant is None or not are_names_valid or not _SECRET.fullmatch(params["secret"]):
            return None
        act = Act(team=params["team"], person=params["person"], via="site")
        key = make_key(FILE, params["about"], params["person"])
        message = await self._store.read(message_asked, MessageQuery(act=act, key=key))
        if (
            message is None
            or not await self._is_valid_secret(message, params["secret"])
            or variant[2] not in forms_of(message.data)
        ):
            return None
        return await make_download(self._store, message, variant[1], variant[2], self._site)

    async def _is_valid_secret(self, message: OutboxMessage, secret: str) -> bool:
        """Return whether the secret matches the latest link that was sent, and that link has not expired."""
        link = message.data.get("opens")
        if not isinstance(link, dict) or not compare_digest(str(link["digest"]), digest_of(secret)):
            return False
        return await self._store.now() < datetime.fromisoformat(str(link["since"])) + OPEN

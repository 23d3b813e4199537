"""The download endpoint for files that could not be uploaded to Slack. A secret URL works for 24 hours."""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from hmac import compare_digest
from typing import TYPE_CHECKING

from aiohttp import web

from bot.delivery.files import can_make, issue, make_file
from bot.delivery.uploading import PATH
from bot.handlers.personal.feed_addresses import digest_of
from bot.rules.facts.findings import Refusal
from bot.services.common.files import FILE, forms_of
from bot.services.read_models.asking import ParcelQuery, owed_file, parcel_asked
from bot.services.read_models.documents import document
from bot.web.calendar_feeds import HEADERS, answer_paused
from bot.writers import MEDIA
from storage.database.failures import FrozenError
from storage.facts import Act
from storage.message_keys import make_key

if TYPE_CHECKING:
    from bot.delivery.files import MadeFile
    from storage.facts import OutboxMessage
    from storage.store import Store

OPEN = timedelta(hours=24)
_NAME = re.compile(r"[0-9A-Za-z]{1,40}")
_SECRET = re.compile(r"[A-Za-z0-9_-]{20,100}")
_LANGUAGE_AND_FORMAT = re.compile(r"(en|cy)-([a-z]{3,8})")


async def make_download(
    store: Store, parcel: OutboxMessage, language: str, form: str, site: str = ""
) -> MadeFile | None:
    """Make and record one of the files in a file message. Return None if its recipient may no longer read it."""
    act = Act(team=parcel.team, person=parcel.to, via="site")
    brief = await store.read(document, owed_file(parcel.body, parcel.data, act))
    if isinstance(brief, Refusal) or not can_make(brief, form):
        return None
    file = await make_file(store, act, brief, language, form, site=site)
    once = Act(team=act.team, person=act.person, via="site", request=f"{parcel.id}:{file.sha256}")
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
        return [web.get(PATH, self.enter)]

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
        parcel = await self._store.read(parcel_asked, ParcelQuery(act=act, key=key))
        if (
            parcel is None
            or not await self._is_valid_secret(parcel, params["secret"])
            or variant[2] not in forms_of(parcel.data)
        ):
            return None
        return await make_download(self._store, parcel, variant[1], variant[2], self._site)

    async def _is_valid_secret(self, message: OutboxMessage, secret: str) -> bool:
        """Return whether the secret matches the latest link that was sent, and that link has not expired."""
        link = message.data.get("opens")
        if not isinstance(link, dict) or not compare_digest(str(link["digest"]), digest_of(secret)):
            return False
        return await self._store.now() < datetime.fromisoformat(str(link["since"])) + OPEN

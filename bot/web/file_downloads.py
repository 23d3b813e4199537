"""The door at which people fetch a file that Slack did not take: for a day, and for whoever has the address."""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from hmac import compare_digest
from typing import TYPE_CHECKING

from aiohttp import web

from bot.delivery.files import issue, make_file
from bot.delivery.uploading import PATH
from bot.handlers.personal.feed_addresses import digest_of
from bot.rules.facts.findings import Refusal
from bot.services.common.files import FILE, forms_of
from bot.services.read_models.asking import ParcelQuery, owed_file, parcel_asked
from bot.services.read_models.documents import document
from bot.web.calendar_feeds import HEADERS
from bot.writers import MEDIA
from storage.facts import Act

if TYPE_CHECKING:
    from bot.delivery.files import MadeFile
    from storage.facts import OutboxMessage
    from storage.store import Store

OPEN = timedelta(hours=24)
_NAME = re.compile(r"[0-9A-Za-z]{1,40}")
_SECRET = re.compile(r"[A-Za-z0-9_-]{20,100}")
_WHICH = re.compile(r"(en|cy)-([a-z]{3,8})")


class FileRoutes:
    """Answers GET and HEAD: 200 with the file as it now is, and 404 for all else, whatever the reason."""

    def __init__(self, store: Store) -> None:
        self._store = store

    def routes(self) -> list[web.RouteDef]:
        return [web.get(PATH, self.enter)]

    async def enter(self, request: web.Request) -> web.StreamResponse:
        """One fetching of a file. An address is never logged: it is a secret."""
        file = await self._file(dict(request.match_info))
        if file is None:
            return web.Response(status=404, text="There is no file at this address, or no longer.\n", headers=HEADERS)
        headers = {**HEADERS, "Content-Disposition": f'attachment; filename="{file.name}"'}
        headers["Content-Type"] = MEDIA[file.name.rpartition(".")[2]]
        return web.Response(body=file.data, headers=headers)

    async def _file(self, named: dict[str, str]) -> MadeFile | None:
        which = _WHICH.fullmatch(named["which"])
        plain = all(_NAME.fullmatch(named[one]) for one in ("team", "person", "about"))
        if which is None or not plain or not _SECRET.fullmatch(named["secret"]):
            return None
        act = Act(team=named["team"], person=named["person"], via="site")
        key = f"{FILE}:{named['about']}:{named['person']}"
        parcel = await self._store.read(parcel_asked, ParcelQuery(act=act, key=key))
        if parcel is None or not await self._opens(parcel, named["secret"]) or which[2] not in forms_of(parcel.data):
            return None
        brief = await self._store.read(document, owed_file(parcel.body, parcel.data, act))
        if isinstance(brief, Refusal):
            return None
        file = await make_file(self._store, act, brief, which[1], which[2])
        once = Act(team=act.team, person=act.person, via="site", request=f"{parcel.id}:{file.sha256}")
        await issue(self._store, once, brief, file, act.person)
        return file

    async def _opens(self, parcel: OutboxMessage, secret: str) -> bool:
        """Whether the secret is the one that was sent last, and its day is not over."""
        kept = parcel.data.get("opens")
        if not isinstance(kept, dict) or not compare_digest(str(kept["digest"]), digest_of(secret)):
            return False
        return await self._store.now() < datetime.fromisoformat(str(kept["since"])) + OPEN

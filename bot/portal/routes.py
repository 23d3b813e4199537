"""The routes under `/me/`. Every request passes the same checks here, and only a POST can change anything."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from aiohttp import web
from multidict import MultiDict
from yarl import URL

from bot.handlers.core.workspaces import is_installed
from bot.page_links import PREFIX, can_serve_pages, get_home_path
from bot.portal.blocks import PRESS
from bot.portal.layout import SEALED, SIGN_OUT, get_headers
from bot.portal.page import NotOfferedError, Page
from bot.portal.signing_in import ASK, CODE, SLACK_CODE, SignInPages, hash_cookie
from bot.portal.visit import Visit
from bot.services.web.sign_in import DAY, BrowserQuery, find_visitor, note_visit, sign_out
from bot.tenant import TEAM
from bot.text import words
from bot.web.server import log_incidents
from storage.facts import Act

if TYPE_CHECKING:
    from bot.delivery.mailing import Mail
    from bot.handlers.core.context import HandlerContext

_PATH = re.compile(r"([A-Z0-9]{1,40})/((?:[a-z]+(?:/[\w-]{1,80})?)?)", re.ASCII)


@dataclass(frozen=True, slots=True)
class PortalRoutes:
    """Serves the members' pages, if the site's address is safe for a sign-in cookie."""

    desk: HandlerContext
    mail: Mail

    def routes(self) -> list[web.RouteDef]:
        return [route(PREFIX + "{path:.*}", self.serve) for route in (web.get, web.post)]

    async def serve(self, request: web.Request) -> web.StreamResponse:
        response = await log_incidents(request, self._serve)
        response.headers.update(get_headers())
        return response

    async def _serve(self, request: web.Request) -> web.StreamResponse:
        match = _PATH.fullmatch(request.match_info["path"])
        if match is None or not can_serve_pages(self.desk.site) or not await is_installed(self.desk, match[1]):
            return web.Response(status=404, text="There is no page at this address.\n")
        team, path = match.groups()
        TEAM.set(team)
        site = URL(self.desk.site)
        if request.method == "POST" and request.headers.get("Origin") != str(site.origin()):
            return web.Response(
                status=403, text=f"Nothing was recorded. Open the page at {site.origin()} and try again.\n"
            )
        home = urlsplit(self.desk.site).path + get_home_path(team)
        language = request.query.get("sign-in") or request.headers.get("Accept-Language", "")[:2]
        catalogue = words("cy" if language == "cy" else "en")
        pages = SignInPages(
            desk=self.desk, mail=self.mail, request=request, team=team, here=home + path, words=catalogue
        )
        posted = await _read_form(request)
        if posted.get(PRESS) in (ASK, CODE, SLACK_CODE):
            return await pages.handle(posted[PRESS], posted)
        return await self._serve_visitor(pages, home, path, posted)

    async def _serve_visitor(self, pages: SignInPages, home: str, path: str, posted: MultiDict[str]) -> web.Response:
        store, request, pressed = self.desk.store, pages.request, posted.get(PRESS, "")
        query = BrowserQuery(act=Act(team=pages.team, person="", via="web"), cookie=hash_cookie(pages.cookie))
        visitor = await store.read(find_visitor, query) if pages.cookie else None
        if visitor is None or "sign-in" in request.query:
            return pages.show("web-press-lost" if pressed else "")
        catalogue = words(visitor.person.language).at(visitor.now).away()
        pages = replace(pages, words=catalogue)
        if not visitor.bodies or pressed == SIGN_OUT:
            await store.run(sign_out, query)
            response = pages.ask_address(
                "web-signed-out" if pressed == SIGN_OUT else f"web-no-part{'.pressed' * bool(pressed)}"
            )
            pages.forget(response)
            return response
        if request.method != "HEAD" and visitor.now >= visitor.browser.seen_at + DAY:
            await store.run(note_visit, query)
        visit = Visit(self.desk, visitor, home, catalogue, pages.render_code_prompt(is_own=visitor.browser.own_device))
        if request.method != "POST":
            return await visit.show(path)
        try:
            page = Page.unseal(posted.get(SEALED, ""), visitor.browser.seal)
            return await visit.press(page, pressed, posted) or pages.show("web-fresh-code")
        except NotOfferedError:
            return await visit.show_notice("web-out-of-date", 400)


async def _read_form(request: web.Request) -> MultiDict[str]:
    """Return a POST's fields. Anything that is not an ordinary form counts as an empty one."""
    if request.method != "POST" or request.content_type != "application/x-www-form-urlencoded":
        return MultiDict()
    text = (await request.read()).decode(errors="replace")
    return MultiDict(URL.build(query_string=text, encoded=True).query)

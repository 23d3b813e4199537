"""The routes under `/me/`. Every request passes the same checks here, and only a POST can change anything."""

import re
import secrets
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

import structlog
from aiohttp import web
from multidict import MultiDict
from yarl import URL

from bot.handlers.core.guards import is_installed
from bot.runtime.tenant import TEAM
from bot.services.web.sign_in import DAY, BrowserQuery, find_visitor, note_visit, sign_out
from bot.text import words
from bot.views.components.page_links import PREFIX, PROBE_COOKIE, can_serve_pages, get_home_path
from bot.web.portal.addresses import Address
from bot.web.portal.page import NotOfferedError, Page
from bot.web.portal.rendering import PRESS, SEALED, SIGN_OUT, get_headers, render_error
from bot.web.portal.signing_in import ASK, CODE, NEEDS_CODE, SLACK_CODE, SignInPages, hash_cookie
from bot.web.portal.visit import Visit
from storage.facts import Act

if TYPE_CHECKING:
    from bot.delivery.mailing import MailDelivery
    from bot.handlers.core.context import HandlerContext
    from bot.text import Words

log = structlog.get_logger(__name__)

_PATH = re.compile(r"/([A-Z0-9]{1,40})(/.*)?")


@dataclass(frozen=True, slots=True)
class PortalRoutes:
    """Serves the members' pages, if the site's address is safe for a sign-in cookie."""

    context: HandlerContext
    mail: MailDelivery

    def routes(self) -> list[web.RouteDef]:
        return [route(PREFIX.rstrip("/") + "{path:(?:/.*)?}", self.serve) for route in (web.get, web.post)]

    async def serve(self, request: web.Request) -> web.StreamResponse:
        language = request.query.get("sign-in") or request.headers.get("Accept-Language", "")[:2]
        catalogue = words("cy" if language == "cy" else "en")
        try:
            response = await self._serve(request, catalogue)
        except web.HTTPRequestEntityTooLarge:
            response = render_error("web-too-large", catalogue, 413)
        except Exception:
            number = secrets.token_hex(4)
            log.exception("incident", incident=number, act="PortalRoutes._serve")
            response = render_error("web-fault", catalogue, 500, number=number)
        response.headers.update(get_headers())
        if PROBE_COOKIE in request.cookies:
            response.del_cookie(PROBE_COOKIE)
        return response

    async def _serve(self, request: web.Request, catalogue: Words) -> web.StreamResponse:
        match = _PATH.fullmatch(request.match_info["path"])
        if match is None or not can_serve_pages(self.context.site) or not await is_installed(self.context, match[1]):
            return render_error("web-no-such-page", catalogue, 404)
        team, path = match.groups()
        TEAM.set(team)
        origin, home = str(URL(self.context.site).origin()), urlsplit(self.context.site).path + get_home_path(team)
        if request.method == "POST" and not _is_from(origin, request):
            return render_error("web-other-site", catalogue, 403, address=origin + home)
        if path is None:
            return web.Response(status=303, headers={"Location": home})
        if (address := Address.parse(path[1:])) is None:
            return render_error("web-no-such-page", catalogue, 404, home=home)
        pages = SignInPages(
            context=self.context, mail=self.mail, request=request, team=team, here=f"{home}{address}", words=catalogue
        )
        posted = await _read_form(request)
        if posted.get(PRESS) in (ASK, CODE, SLACK_CODE):
            return await pages.handle(posted[PRESS], posted)
        return await self._serve_visitor(pages, home, address, posted)

    async def _serve_visitor(
        self, pages: SignInPages, home: str, address: Address, posted: MultiDict[str]
    ) -> web.Response:
        store, request, pressed = self.context.store, pages.request, posted.get(PRESS, "")
        query = BrowserQuery(act=Act(team=pages.team, person="", via="web"), cookie=hash_cookie(pages.cookie))
        visitor = await store.read(find_visitor, query) if pages.cookie else None
        if visitor is None or pages.is_wanted_by(visitor):
            return pages.redirect("web-press-lost") if pressed else pages.show()
        catalogue = words(visitor.person.language).at(visitor.now).away()
        pages = replace(pages, words=catalogue)
        if not visitor.bodies or pressed == SIGN_OUT:
            await store.run(sign_out, query)
            after = "web-signed-out" if pressed == SIGN_OUT else "web-no-part.pressed"
            response = pages.redirect(after) if pressed else pages.ask_address("web-no-part")
            pages.forget(response)
            return response
        if request.method != "HEAD" and visitor.now >= visitor.browser.seen_at + DAY:
            await store.run(note_visit, query)
        visit = Visit(self.context, visitor, home, catalogue, pages)
        if request.method != "POST":
            return await visit.show(address)
        try:
            page = Page.unseal(posted.get(SEALED, ""), visitor.browser.seal)
            return await visit.press(page, pressed, posted) or pages.redirect(NEEDS_CODE)
        except NotOfferedError:
            return await visit.show_notice("web-out-of-date", 400)


def _is_from(origin: str, request: web.Request) -> bool:
    """Return whether a POST comes from one of our own pages.

    If a proxy adds `Referrer-Policy: no-referrer`, the browser sends `Origin: null`. It still says where the form was
    in `Sec-Fetch-Site`, which no page can set.
    """
    sent = request.headers.get("Origin")
    return sent == origin or (sent == "null" and request.headers.get("Sec-Fetch-Site") == "same-origin")


async def _read_form(request: web.Request) -> MultiDict[str]:
    """Return a POST's fields. Anything that is not an ordinary form counts as an empty one."""
    if request.method != "POST" or request.content_type != "application/x-www-form-urlencoded":
        return MultiDict()
    text = (await request.read()).decode(errors="replace")
    return MultiDict(URL.build(query_string=text, encoded=True).query)

"""The demo's mailbox, which keeps emails in memory and shows them on a page. A live installation does not have it."""

import re
from dataclasses import dataclass, field
from email import message_from_bytes, policy
from email.message import EmailMessage, MIMEPart
from urllib.parse import quote

import htpy as h
from aiohttp import web
from markupsafe import Markup

from bot.delivery.mail_server import MailServer
from bot.documents.writers.page import NOTHING_ELSE, STYLE

PATH = "/rehearsal/mailbox"
_LINK = re.compile(r"(https?://[^\s<>]*[^\s<>.,;:)])")
_HEADERS = {"Cache-Control": "no-store", "Content-Security-Policy": NOTHING_ELSE, "X-Content-Type-Options": "nosniff"}


@dataclass(frozen=True, slots=True)
class Mailbox(MailServer):
    """A mail server that delivers nothing. `letters` holds every email, oldest first, as a recipient would get it."""

    url: str = ""
    sender: str = "quorate@rhydfelin.example"
    letters: list[EmailMessage] = field(default_factory=list)

    async def check_login(self) -> None:
        """Succeed, because there is no login."""

    async def send(self, letter: EmailMessage, *, first: bool = False) -> str:  # noqa: ARG002  there is no queue to jump
        self.letters.append(message_from_bytes(letter.as_bytes(), policy=policy.default))
        return "250 OK"

    def routes(self) -> list[web.RouteDef]:
        return [
            web.get(PATH, self.show_list),
            web.get(PATH + r"/{letter:\d{1,9}}", self.show_letter),
            web.get(PATH + r"/{letter:\d{1,9}}/{file:\d{1,9}}", self.download),
        ]

    async def show_list(self, _request: web.Request) -> web.Response:
        rows = [
            h.li[h.h2[h.a(href=f"{PATH}/{at}")[str(letter["Subject"])]], _render_headers(letter, "To", "Date")]
            for at, letter in enumerate(self.letters)
        ]
        intro = "Quorate’s emails to everyone appear here, newest first. None leaves this computer."
        return _respond("Emails", h.p[intro], h.ol(reversed=True)[rows[::-1]] if rows else h.p["No emails yet."])

    async def show_letter(self, request: web.Request) -> web.Response:
        letter = _pick(self.letters, request.match_info["letter"])
        body = letter.get_body(("plain",))
        pieces = _LINK.split("" if body is None else body.get_content())
        # A new tab leaves the mailbox open, where the sign-in code will arrive.
        text = [h.a(href=piece, target="_blank")[piece] if at % 2 else piece for at, piece in enumerate(pieces)]
        files = [
            h.li[h.a(href=f"{request.path}/{at}")[_name_file(part)]] for at, part in enumerate(_list_files(letter))
        ]
        return _respond(
            str(letter["Subject"]),
            _render_headers(letter, "From", "To", "Reply-To", "Date"),
            h.p(lang=str(letter.get("Content-Language", "en-GB")).partition(",")[0])[text],
            [h.h2["Attachments"], h.ul[files]] if files else None,
        )

    async def download(self, request: web.Request) -> web.Response:
        part = _pick(_list_files(_pick(self.letters, request.match_info["letter"])), request.match_info["file"])
        headers = {**_HEADERS, "Content-Disposition": f"attachment; filename*=UTF-8''{quote(_name_file(part))}"}
        return web.Response(body=part.get_payload(decode=True), content_type=part.get_content_type(), headers=headers)


def _pick[T](items: list[T], index: str) -> T:
    if int(index) >= len(items):
        raise web.HTTPNotFound(text="That isn’t in the mailbox, which is emptied when the demo restarts.")
    return items[int(index)]


def _list_files(letter: EmailMessage) -> list[MIMEPart]:
    """Return the attachments and any calendar invitation, which is an alternative to the text."""
    return [part for part in letter.walk() if part.get_filename() or part.get_content_type() == "text/calendar"]


def _name_file(part: MIMEPart) -> str:
    return part.get_filename() or "invitation.ics"


def _render_headers(letter: EmailMessage, *names: str) -> h.Element:
    return h.p(".quiet")["\n".join(f"{name}: {letter[name]}" for name in names if name in letter)]


def _respond(title: str, *content: h.Node) -> web.Response:
    page = h.html(lang="en-GB")[
        h.head[
            h.meta(name="viewport", content="width=device-width, initial-scale=1"),
            h.title[f"{title} – Quorate demo"],
            h.style[Markup(STYLE.read_text(encoding="utf-8"))],  # noqa: S704  Quorate's own stylesheet
        ],
        h.body[
            h.header[h.strong["Demo mailbox"], h.a(href=PATH)["Check for new emails"]], h.main[h.h1[title], content]
        ],
    ]
    return web.Response(text=str(page), content_type="text/html", headers=_HEADERS)

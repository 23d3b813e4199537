"""The sign-in pages: type an address, get a code by email, type the code. No link carries any authority.

No session library is used, because sessions are stored so that they can be ended.
"""

import hashlib
import hmac
import re
import secrets
from base64 import urlsafe_b64encode
from dataclasses import dataclass
from typing import TYPE_CHECKING

import htpy as h
import structlog
from aiohttp import web
from cryptography.fernet import Fernet

from bot.delivery.mail_server import describe_failure
from bot.documents.writers.letter import write
from bot.handlers.core.web_codes import hash_long_code
from bot.rules.parsing.addresses import email_typed, to_sendable
from bot.services.participants.contacts import CODE_LIFETIME
from bot.services.web.sign_in import (
    MAX_CODES_A_DAY,
    AskForCode,
    BrowserQuery,
    NoteUnsentCode,
    SignIn,
    ask_for_code,
    find_visitor,
    is_second_tap,
    note_unsent_code,
    sign_in,
)
from bot.text import BOTH, tongues
from bot.web.portal.rendering import render_button, respond
from storage.facts import Act
from storage.facts.addresses import OWN_DEVICE_LIFETIME, CodePurpose

if TYPE_CHECKING:
    from multidict import MultiDict

    from bot.delivery.mailing import MailDelivery
    from bot.handlers.core.context import HandlerContext
    from bot.services.web.sign_in import Visitor
    from bot.text import Words

log = structlog.get_logger(__name__)

ASK, CODE, SLACK_CODE = "ask", "code", "slack-code"
SIGNED_OUT = ("web-signed-out", "web-press-lost", "web-no-part.pressed")
NEEDS_CODE = "web-fresh-code"
_SENT, _WRONG, _WRONG_FROM_SLACK = "sent", "wrong-code", "wrong-slack-code"
"""What can have led to a sign-in page, for `after` in its address. The first four are the keys of its first line."""
_OWN, _SHARED = "on", "no"
"""The answers about the device. Pages from earlier releases have a tick box, which posts "on" or nothing."""
DIGITS = 8
MAX_EMAIL_LENGTH = 254
MAX_REQUESTS = 2 * MAX_CODES_A_DAY
"""How many requests for a code a browser remembers. Some send nothing, such as one with a mistyped address."""


def hash_cookie(cookie: str) -> str:
    return hashlib.sha256(cookie.encode(errors="replace")).hexdigest()


def _hash_code(code: str, cookie: str) -> str:
    """Hash a code with the asking browser's cookie. Eight digits alone could be found from a copy of the database."""
    return hmac.new(cookie.encode(errors="replace"), code.encode(), "sha256").hexdigest()


@dataclass(frozen=True, slots=True, kw_only=True)
class SignInPages:
    """Serves one request from a browser that is not signed in, or that needs a fresh code. `here` is its path."""

    context: HandlerContext
    mail: MailDelivery
    request: web.Request
    team: str
    here: str
    words: Words

    @property
    def cookie(self) -> str:
        return self.get_cookie("browser")

    def get_cookie(self, purpose: str) -> str:
        return self.request.cookies.get(self._name_cookie(purpose), "")

    @property
    def _request_keys(self) -> list[str]:
        """Return the secret key of each code that this browser has asked for, newest first.

        A page must depend on these alone. Whether a code was really stored would reveal whether an address is known.
        """
        return re.findall(r"[\w-]{43}", self.get_cookie("code"), re.ASCII)[:MAX_REQUESTS]

    def _name_cookie(self, purpose: str) -> str:
        """Name a cookie. Safari drops a `Secure` one on plain HTTP, which is allowed only on this machine."""
        return f"{'__Host-' if self.context.site.startswith('https') else ''}quorate-{purpose}-{self.team}"

    def set_cookie(self, response: web.StreamResponse, purpose: str, value: str, seconds: float | None) -> None:
        is_secure, max_age = self.context.site.startswith("https"), None if seconds is None else int(seconds)
        name = self._name_cookie(purpose)
        response.set_cookie(name, value, max_age=max_age, secure=is_secure, httponly=True, samesite="Lax")

    def forget(self, response: web.StreamResponse) -> None:
        self.set_cookie(response, "browser", "", 0)
        self.set_cookie(response, "code", "", 0)

    async def handle(self, pressed: str, posted: MultiDict[str]) -> web.Response:
        if pressed == ASK:
            return self._send_code(posted.get("email", ""))
        typed, is_own = posted.get("code", "").strip(), posted.get("own", _SHARED) != _SHARED
        response = web.Response(status=303, headers={"Location": self.here})
        if typed and (cookie := await self._try_codes(pressed, typed, is_own=is_own)):
            self.set_cookie(response, "browser", cookie, OWN_DEVICE_LIFETIME.total_seconds() if is_own else None)
            self.set_cookie(response, "code", "", 0)
            return response
        query = BrowserQuery(act=Act(team=self.team, person="", via="web"), cookie=hash_cookie(self.cookie))
        visitor = await self.context.store.read(find_visitor, query)
        if visitor and is_second_tap(visitor.browser, visitor.now):
            return response
        return self.redirect(_WRONG_FROM_SLACK if pressed == SLACK_CODE else _WRONG, is_own=is_own)

    def redirect(self, after: str, *, is_own: bool = False) -> web.Response:
        """Answer a POST with the address of a sign-in page, so that Reload sends no code and uses up no try."""
        location = f"{self._link(self.words)}&after={after}{'&own=1' * is_own}"
        return web.Response(status=303, headers={"Location": location})

    def is_wanted_by(self, visitor: Visitor) -> bool:
        """Return whether a signed-in browser is asking to sign in again, and has not just gone Back to doing so."""
        after = self.request.query.get("after")
        is_over = after in SIGNED_OUT or (after is not None and visitor.is_fresh and not self._request_keys)
        return "sign-in" in self.request.query and not is_over

    async def _try_codes(self, pressed: str, typed: str, *, is_own: bool) -> str | None:
        """Return the new cookie if the code works. A wrong guess uses a try of every code that it is compared with."""
        if pressed == SLACK_CODE:
            digest = hash_long_code(typed)
            return await self._sign_in(CodePurpose.SLACK, digest, digest, secrets.token_urlsafe(32), is_own=is_own)
        digits = re.sub("[^0-9]", "", typed)
        for key in self._request_keys:
            digest = _hash_code(digits, key)
            if cookie := await self._sign_in(CodePurpose.EMAIL, hash_cookie(key), digest, key, is_own=is_own):
                return cookie
        return None

    async def _sign_in(self, purpose: CodePurpose, lookup: str, digest: str, seed: str, *, is_own: bool) -> str | None:
        # A second tap loses the first one's response. It must lead to the same cookie, or the code would be wasted.
        cookie = urlsafe_b64encode(bytes.fromhex(_hash_code(f"browser {digest}", seed))).decode().rstrip("=")
        command = SignIn(
            act=Act(team=self.team, person="", via="web"),
            purpose=purpose,
            lookup=lookup,
            digest=digest,
            cookie=hash_cookie(cookie),
            seal=Fernet.generate_key().decode(),
            own_device=is_own,
            old_cookie=hash_cookie(self.cookie),
        )
        return cookie if await self.context.store.run(sign_in, command) else None

    def _send_code(self, typed: str) -> web.Response:
        """Answer at once, and in the same way for any address. The lookup and the email happen afterwards."""
        if not (email := email_typed(typed) if len(typed) <= MAX_EMAIL_LENGTH else ""):
            return self.ask_address(error=self.words.say("web-email-wrong"), typed=typed[:MAX_EMAIL_LENGTH])
        # The key is never reused: it seeds the sign-in cookie, and an earlier user of this browser may have seen it.
        asking = secrets.token_urlsafe(32)
        self.context.run_in_background(self._email_code(email, asking))
        response = self.redirect(_SENT)
        # With a lifetime, the cookie survives a mail app closing its browser. It ends with the newest code.
        keys = [asking, *self._request_keys][:MAX_REQUESTS]
        self.set_cookie(response, "code", ".".join(keys), CODE_LIFETIME.total_seconds())
        return response

    async def _email_code(self, email: str, asking: str) -> None:
        """Store and send a code. It bypasses the outbox, where it would be stored."""
        code, server = f"{secrets.randbelow(10**DIGITS):0{DIGITS}}", self.mail.server
        act = Act(team=self.team, person="", via="web")
        command = AskForCode(act=act, email=email, lookup=hash_cookie(asking), digest=_hash_code(code, asking))
        owed = None
        try:
            if server is None or (owed := await self.context.store.run(ask_for_code, command)) is None:
                return
            languages = tongues(BOTH if owed.both_languages else owed.language)
            letter = write(
                sender=server.sender,
                name=owed.body_name,
                recipient=to_sendable(owed.email),
                subject=" / ".join(words.say("web-code-subject") for words in languages),
                body="\n\n".join([code, *(words.say("web-code-email") for words in languages)]),
                at=self.mail.clock.now(),
                message_id=f"{owed.id}.{self.team}@{server.sender.rpartition('@')[2]}",
                lang=languages[0].language,
            )
            await server.send(letter, first=True)
        except Exception as error:  # noqa: BLE001  the browser has had its answer, and can ask again
            log.warning("sign-in code not sent", trouble=describe_failure(error).split(" ")[0])
            if owed is not None:
                await self.context.store.run(
                    note_unsent_code, NoteUnsentCode(act=act, person=owed.person, code=owed.id)
                )

    def show(self) -> web.Response:
        """Ask for the code if this browser is waiting for one, unless a link has chosen another way to sign in."""
        after, error = self.request.query.get("after", ""), self.words.say("web-code-wrong")
        if after == _WRONG_FROM_SLACK:
            return self.ask_address(slack_error=error)
        if after == _WRONG:
            return self._ask_code(error=error, is_own="own" in self.request.query)
        lead = after if after in (*SIGNED_OUT, NEEDS_CODE) else ""
        if self._request_keys and self.request.query.get("step") not in (ASK, SLACK_CODE):
            return self._ask_code(lead)
        return self.ask_address(lead)

    def render_code_prompt(self, *, is_own: bool) -> h.Node:
        """Render the field for a fresh code, if one was asked for. It goes above a page, so it never blocks a vote."""
        if not self._request_keys:
            return None
        title = self.words.say("web-code-title")
        return h.section(".notice", aria_label=title)[h.strong[title], self._render_code_form(is_own=is_own)]

    def ask_address(self, lead: str = "", *, error: str = "", typed: str = "", slack_error: str = "") -> web.Response:
        """Render the first page. `lead` is the key of a sentence that says why it is shown."""
        say = self.words.say
        email = _render_field(
            "email", say("web-email"), say("web-email.hint"), error, value=typed, autocomplete="email"
        )
        by_email = self._render_form(email, render_button(say("web-send-code"), ASK, primary=True))
        code = _render_field("code", say("web-slack-code"), say("web-slack-code.hint"), slack_error, autocomplete="off")
        by_slack = self._render_form(code, self._render_device(), render_button(say("web-sign-in"), SLACK_CODE))
        is_slack = bool(slack_error) or self.request.query.get("step") == SLACK_CODE
        content = [
            h.p(".notice", role="status")[say(lead)] if lead else None,
            h.p[say("web-no-email")] if self.mail.server is None else by_email,
            h.details(".last", open=is_slack)[h.summary[say("web-slack-code-have")], by_slack],
        ]
        return self._respond(say("web-sign-in"), content, has_error=bool(error or slack_error), step=ASK)

    def _ask_code(self, lead: str = "", *, error: str = "", is_own: bool = False) -> web.Response:
        say = self.words.say
        content = [
            h.p(".notice", role="status")[say(lead)] if lead else None,
            h.p[say("web-code-sent")],
            self._render_code_form(error, is_own=is_own),
            h.p[h.a(href=self._link(self.words, SLACK_CODE))[say("web-slack-code-have")]],
            h.p(".quiet")[say("web-code-none")],
        ]
        return self._respond(say("web-code-title"), content, has_error=bool(error))

    def _render_code_form(self, error: str = "", *, is_own: bool) -> h.Node:
        say = self.words.say
        hint = say("web-code.hint")
        code = _render_field("code", say("web-code"), hint, error, inputmode="numeric", autocomplete="one-time-code")
        return [
            self._render_form(code, self._render_device(is_own), render_button(say("web-sign-in"), CODE, primary=True)),
            h.p(".last")[h.a(href=self._link(self.words, ASK))[say("web-code-again")]],
        ]

    def _render_device(self, is_own: bool = False) -> h.Node:  # noqa: FBT001, FBT002
        """Ask whose device this is. Without an answer it is treated as shared."""
        say = self.words.say
        choices = [
            h.label(".choice")[
                h.input(type="radio", name="own", value=value, checked=is_own and value == _OWN),
                h.span[say(key), h.small[say(f"{key}.hint")]],
            ]
            for value, key in ((_OWN, "web-own-device-yes"), (_SHARED, "web-own-device-no"))
        ]
        return h.fieldset(".field")[h.legend[say("web-own-device")], choices]

    def _link(self, words: Words, step: str = "") -> str:
        return f"{self.here}?sign-in={words.language}" + (f"&step={step}" if step else "")

    def _render_form(self, *content: h.Node) -> h.Node:
        return h.form(method="post", action=self._link(self.words), novalidate=True)[content]

    def _respond(self, title: str, content: h.Node, *, has_error: bool, step: str = "") -> web.Response:
        others = [other for other in tongues(BOTH) if other.language != self.words.language]
        links = [h.a(href=self._link(other, step), lang=other.language)[other.say("web-language")] for other in others]
        page = [h.header[h.strong["Quorate"], h.nav[links]], h.main[h.h1[title], content]]
        return respond(self.words.say("web-error-title", title=title) if has_error else title, page, self.words)


def _render_field(name: str, label: str, hint: str, error: str, **attributes: str) -> h.Node:
    kind = "email" if name == "email" else "text"
    notes = h.div(id=f"{name}-notes")[h.p(".quiet")[hint], h.p(".error", role="alert")[error] if error else None]
    box = h.input(type=kind, id=name, name=name, aria_describedby=f"{name}-notes", spellcheck="false", **attributes)
    return h.div(class_={"field": True, "wrong": bool(error)})[h.label(for_=name)[label], notes, box]

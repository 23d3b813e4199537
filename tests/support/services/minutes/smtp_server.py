"""A local SMTP server that accepts emails, refuses them, or disconnects after accepting one."""

import asyncio
from base64 import b64decode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from email import message_from_bytes
from email.message import EmailMessage
from email.policy import default
from typing import Any
from warnings import catch_warnings

from aiosmtpd.smtp import SMTP, AuthResult


@dataclass
class SmtpServer:
    """The server's state and handlers.

    `answers` holds the replies with which to refuse the next emails. `HANG_UP` accepts an email and then disconnects.
    """

    port: int = 0
    letters: list[EmailMessage] = field(default_factory=list)
    sent_to: list[tuple[str, ...]] = field(default_factory=list)
    answers: list[str] = field(default_factory=list)
    replies: dict[str, str] = field(default_factory=dict)
    """A fixed reply to every MAIL, DATA or AUTH command."""
    mechanisms: tuple[str, ...] = ()
    """The AUTH mechanisms offered. If there are any, a login is required."""
    accepted: set[tuple[str, str]] = field(default_factory=set)
    """The pairs of user and password or token that may log in."""
    logins: list[tuple[str, str, str]] = field(default_factory=list)
    """The mechanism, user, and password or token of every attempt."""

    @property
    def url(self) -> str:
        return f"smtp://127.0.0.1:{self.port}"

    def authenticate(self, _server: Any, _session: Any, _envelope: Any, mechanism: str, data: Any) -> AuthResult:
        return self._check(mechanism, data.login.decode(), data.password.decode())

    async def auth_XOAUTH2(self, server: Any, arguments: list[str]) -> AuthResult:  # noqa: N802  as aiosmtpd calls it
        user, bearer, *end = b64decode(arguments[1]).decode().split("\1")
        assert (user[:5], bearer[:12], end) == ("user=", "auth=Bearer ", ["", ""])
        result = self._check("XOAUTH2", user[5:], bearer[12:])
        if not result.success:  # as Gmail does: the error is a challenge, and the refusal follows an empty line
            assert await server.challenge_auth('{"status":"401"}') == b""
        return result

    def _check(self, mechanism: str, user: str, secret: str) -> AuthResult:
        self.logins.append((mechanism, user, secret))
        if (user, secret) in self.accepted and "AUTH" not in self.replies:
            return AuthResult(success=True)
        return AuthResult(success=False, handled=False, message=self.replies.get("AUTH", "535 5.7.3 Unsuccessful"))

    async def handle_MAIL(self, _server: Any, _session: Any, envelope: Any, address: str, _options: Any) -> str:  # noqa: N802  as aiosmtpd calls it
        envelope.mail_from = address
        return self.replies.get("MAIL", "250 OK")

    async def handle_RCPT(self, _server: Any, _session: Any, envelope: Any, address: str, _options: Any) -> str:  # noqa: N802  as aiosmtpd calls it
        if self.answers and self.answers[0] != HANG_UP:
            return self.answers.pop(0)
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server: Any, _session: Any, envelope: Any) -> str:  # noqa: N802  as aiosmtpd calls it
        if "DATA" in self.replies:
            return self.replies["DATA"]
        self.letters.append(message_from_bytes(envelope.content, policy=default))  # type: ignore[arg-type]
        self.sent_to.append(tuple(envelope.rcpt_tos))
        if self.answers:
            self.answers.pop(0)
            server.transport.abort()
        return "250 OK"


HANG_UP = "hang up"


class _LongLines(SMTP):
    line_length_limit = 12_288  # RFC 4954's limit for AUTH; an access token takes about 2,000 characters


@asynccontextmanager
async def open_post_box() -> AsyncIterator[SmtpServer]:
    box = SmtpServer()
    loop = asyncio.get_running_loop()

    def connection() -> SMTP:
        with catch_warnings(action="ignore"):  # aiosmtpd warns of a login without TLS
            smtp = _LongLines(
                box,
                hostname="127.0.0.1",
                loop=loop,
                authenticator=box.authenticate,
                auth_required=bool(box.mechanisms),
                auth_require_tls=False,
                auth_exclude_mechanism={"PLAIN", "LOGIN", "XOAUTH2"} - set(box.mechanisms),
            )
        smtp.command_size_limits["AUTH"] = smtp.line_length_limit
        return smtp

    server = await loop.create_server(connection, "127.0.0.1", 0)
    box.port = server.sockets[0].getsockname()[1]
    try:
        yield box
    finally:
        server.close()

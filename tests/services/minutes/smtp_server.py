"""A mail server on this machine that takes letters, refuses them, or hangs up after it has taken one."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from email import message_from_bytes
from email.message import EmailMessage
from email.policy import default
from typing import Any

from aiosmtpd.smtp import SMTP


@dataclass
class SmtpServer:
    """`answers`: what the server says to the next letters, instead of taking them; HANG_UP: it takes one and is gone."""

    port: int = 0
    letters: list[EmailMessage] = field(default_factory=list)
    sent_to: list[tuple[str, ...]] = field(default_factory=list)
    answers: list[str] = field(default_factory=list)

    @property
    def url(self) -> str:
        return f"smtp://127.0.0.1:{self.port}"

    async def handle_RCPT(self, _server: Any, _session: Any, envelope: Any, address: str, _options: Any) -> str:  # noqa: N802  as aiosmtpd calls it
        if self.answers and self.answers[0] != HANG_UP:
            return self.answers.pop(0)
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server: Any, _session: Any, envelope: Any) -> str:  # noqa: N802  as aiosmtpd calls it
        self.letters.append(message_from_bytes(envelope.content, policy=default))  # type: ignore[arg-type]
        self.sent_to.append(tuple(envelope.rcpt_tos))
        if self.answers:
            self.answers.pop(0)
            server.transport.abort()
        return "250 OK"


HANG_UP = "hang up"


@asynccontextmanager
async def open_post_box() -> AsyncIterator[SmtpServer]:
    box = SmtpServer()
    loop = asyncio.get_running_loop()
    server = await loop.create_server(lambda: SMTP(box, hostname="127.0.0.1", loop=loop), "127.0.0.1", 0)
    box.port = server.sockets[0].getsockname()[1]
    try:
        yield box
    finally:
        server.close()

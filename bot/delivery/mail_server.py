"""Sends one email over SMTP, and separates permanent failures from temporary ones."""

from __future__ import annotations

import asyncio
import smtplib
import ssl
import threading
from contextlib import suppress
from dataclasses import dataclass, field
from typing import TYPE_CHECKING
from urllib.parse import unquote, urlsplit

if TYPE_CHECKING:
    from email.message import EmailMessage

WAIT_SECONDS = 20.0
"""The timeout for each reply from the server."""
PERMANENT_FAILURE = 500
NO_ADDRESS, FULL, REFUSED = "no-address", "full", "refused"
PORTS = {"smtps": 465, "smtp+starttls": 587, "smtp": 25}


class RefusedError(Exception):
    """A permanent rejection. `why` is NO_ADDRESS, FULL or REFUSED, and `said` is the server's reply."""

    def __init__(self, code: int, said: bytes | str) -> None:
        self.said = " ".join((said.decode(errors="replace") if isinstance(said, bytes) else said).split())
        self.why = _classify_refusal(code, self.said)
        super().__init__(f"{code} {self.said}")


@dataclass(frozen=True, slots=True)
class MailServer:
    """An SMTP server. `url` comes from the settings and may hold credentials. `sender` is the From address."""

    url: str = field(repr=False)
    sender: str

    async def send(self, letter: EmailMessage) -> None:
        """Send an email, and return once the server has accepted it.

        Raises RefusedError for a permanent failure. After OSError or SMTPException, retry with the same Message-ID. The
        work runs in a daemon thread, so that it cannot delay shutdown.
        """
        loop = asyncio.get_running_loop()
        done: asyncio.Future[None] = loop.create_future()

        def resolve(error: Exception | None) -> None:
            if not done.done():
                done.set_result(None) if error is None else done.set_exception(error)

        def work() -> None:
            error: Exception | None = None
            try:
                self._send_blocking(letter)
            except Exception as raised:  # noqa: BLE001  re-raised in the awaiting task
                error = raised
            with suppress(RuntimeError):  # the event loop has closed
                loop.call_soon_threadsafe(resolve, error)

        threading.Thread(target=work, name="mail", daemon=True).start()
        await done

    def _send_blocking(self, letter: EmailMessage) -> None:
        smtp = self._connect()
        try:
            smtp.send_message(letter, from_addr=self.sender)
        except smtplib.SMTPRecipientsRefused as error:
            code, reply = next(iter(error.recipients.values()))
            if code >= PERMANENT_FAILURE:
                raise RefusedError(code, reply) from error
            raise
        except smtplib.SMTPDataError as error:
            if error.smtp_code >= PERMANENT_FAILURE:
                raise RefusedError(error.smtp_code, error.smtp_error) from error
            raise
        except smtplib.SMTPNotSupportedError as error:
            raise RefusedError(PERMANENT_FAILURE, str(error)) from error
        finally:
            with suppress(smtplib.SMTPException, OSError):  # a failed QUIT does not undo an accepted email
                smtp.quit()

    def _connect(self) -> smtplib.SMTP:
        parts = urlsplit(self.url)
        host, port = parts.hostname or "", parts.port or PORTS[parts.scheme]
        if parts.scheme == "smtps":
            smtp: smtplib.SMTP = smtplib.SMTP_SSL(
                host, port, timeout=WAIT_SECONDS, context=ssl.create_default_context()
            )
        else:
            smtp = smtplib.SMTP(host, port, timeout=WAIT_SECONDS)
        try:
            if parts.scheme == "smtp+starttls":
                smtp.starttls(context=ssl.create_default_context())
            if parts.username:
                smtp.login(unquote(parts.username), unquote(parts.password or ""))
        except BaseException:
            smtp.close()
            raise
        return smtp


def _classify_refusal(code: int, reply: str) -> str:
    """Classify a rejection, by its enhanced status code if the server gave one."""
    if reply.startswith("5.1.") or (code == 550 and not reply.startswith("5.")):  # noqa: PLR2004  no such mailbox
        return NO_ADDRESS
    return FULL if reply.startswith("5.2.2") else REFUSED

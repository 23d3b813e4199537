"""Logs in to an SMTP server and sends one email, and separates permanent failures from temporary ones."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, TypeVar
from urllib.parse import unquote, urlsplit

from aiosmtplib import (
    SMTP,
    SMTPAuthenticationError,
    SMTPDataError,
    SMTPException,
    SMTPHeloError,
    SMTPRecipientRefused,
    SMTPResponseException,
    SMTPServerDisconnected,
)
from aiosmtplib.auth import auth_login_encode, auth_plain_encode, auth_xoauth2_encode

from bot.clock import Clock
from bot.delivery.mail_policy import (
    FAULTY,
    LATE,
    LOGIN,
    SENDER,
    Failure,
    Pauses,
    classify_data_reply,
    classify_recipient_reply,
    get_domain,
    hide_addresses,
)
from bot.delivery.mail_rate_limit import MailRateLimit
from bot.delivery.mail_tokens import MailTokens, TokenRefusedError

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable
    from email.message import EmailMessage

    from bot.settings import Settings

WAIT_SECONDS = 20.0
"""The timeout for each reply from the server."""
PERMANENT_FAILURE, LOGIN_REQUIRED = 500, 530
PORTS = {"smtps": 465, "smtp+starttls": 587, "smtp": 25}
T = TypeVar("T")


class RefusedError(Exception):
    """A rejection that won't pass by itself. `why` is a cause from `mail_policy`, and `said` is the server's reply.

    Without `why`, the reply is read as the answer to a recipient's address.
    """

    def __init__(self, code: int, said: str, why: str = "") -> None:
        self.said = _to_one_line(said)
        self.why = why or classify_recipient_reply(code, self.said)
        super().__init__(f"{code} {self.said}")


class NoStartTlsError(RefusedError):
    """The server does not offer STARTTLS, so no login was tried."""

    def __init__(self) -> None:
        super().__init__(PERMANENT_FAILURE, "STARTTLS extension not supported by server.", LOGIN)


class PausedError(Exception):
    """Nothing was tried, because of an earlier refusal."""

    def __init__(self, failure: Failure) -> None:
        self.failure = failure
        super().__init__(failure.said)


@dataclass(frozen=True, slots=True)
class MailServer:
    """An SMTP server. `url` comes from the settings and may hold credentials. `sender` is the From address.

    With `tokens` the login is by XOAUTH2, as the user in the URL or else as the sender.
    """

    url: str = field(repr=False)
    sender: str
    tokens: MailTokens | None = None
    clock: Clock = field(default_factory=Clock, repr=False, compare=False, kw_only=True)
    _pauses: Pauses = field(default_factory=Pauses, init=False, repr=False, compare=False)
    _limit: MailRateLimit = field(default_factory=MailRateLimit, init=False, repr=False, compare=False)

    @classmethod
    def from_settings(cls, settings: Settings, clock: Clock | None = None) -> MailServer | None:
        """Return the configured mail server, or None if there is none."""
        if settings.smtp_url is None:
            return None
        tokens = None
        if settings.smtp_client_secret is not None:
            tokens = MailTokens(
                url=settings.smtp_token_url,
                client_id=settings.smtp_client_id,
                client_secret=settings.smtp_client_secret.get_secret_value(),
                scope=settings.smtp_scope,
            )
        return cls(settings.smtp_url.get_secret_value(), settings.mail_from, tokens, clock=clock or Clock())

    async def send_test(self, letter: EmailMessage) -> str:
        """Like `send`, but at once. A refusal pauses nothing, and is not logged."""
        return await self._run_session(lambda smtp: _submit(smtp, letter, self.sender))

    async def check_login(self) -> None:
        """Connect, log in and offer the sender, without sending anything.

        Raises as `send` does. `describe_failure` puts the error in one line.
        """
        await self._run_session(lambda smtp: _offer_sender(smtp, self.sender))

    def check_pause(self, recipient: str) -> None:
        """Raise PausedError if email to this address is paused."""
        if (failure := self._pauses.find(recipient, self.clock.now())) is not None:
            raise PausedError(failure)

    async def send(self, letter: EmailMessage, *, first: bool = False) -> str:
        """Send an email in its turn, and return the reply that accepts it. A sign-in code goes `first`.

        Pass any error to `read_failure`. Retry with the same Message-ID, because the server may have taken the email.
        """
        recipient = _get_recipient(letter)
        self.check_pause(recipient)
        async with self._limit.take_turn(first=first):
            self.check_pause(recipient)  # The email ahead may have been refused.
            try:
                reply = await self._run_session(lambda smtp: _submit(smtp, letter, self.sender))
            except (RefusedError, SMTPException, OSError) as error:
                self._pauses.note_failure(recipient, read_failure(error, self.sender), self.clock.now())
                raise
        self._pauses.note_success(recipient)
        return reply

    async def _run_session(self, work: Callable[[SMTP], Awaitable[T]]) -> T:
        """Log in and do the work. A cached token may have been revoked, so its rejection earns one more try."""
        was_cached = self.tokens is not None and self.tokens.is_cached
        try:
            token = "" if self.tokens is None else await self.tokens.get()
        except TokenRefusedError as error:
            raise RefusedError(error.status, error.reason, LOGIN) from None
        try:
            return await self._connect(work, token)
        except RefusedError as error:
            if self.tokens is None or error.why != LOGIN:
                raise
            self.tokens.forget()
            if not was_cached:
                raise
            return await self._run_session(work)

    async def _connect(self, work: Callable[[SMTP], Awaitable[T]], token: str) -> T:
        parts = urlsplit(self.url)
        user, password = unquote(parts.username or ""), unquote(parts.password or "")
        smtp = SMTP(
            hostname=parts.hostname,
            port=parts.port or PORTS[parts.scheme],
            use_tls=parts.scheme == "smtps",
            start_tls=False,
            local_hostname=get_domain(self.sender),  # Google refuses the name that a container has.
            timeout=WAIT_SECONDS,
        )
        try:
            async with smtp:
                await _greet(smtp)
                if parts.scheme == "smtp+starttls":
                    await _start_tls(smtp)
                if token:
                    await _log_in(smtp, "XOAUTH2", user or self.sender, token)
                elif user:
                    await _log_in(smtp, _choose_mechanism(smtp), user, password)
                return await work(smtp)
        except SMTPResponseException as error:
            if error.code < PERMANENT_FAILURE:
                raise
            is_login = isinstance(error, SMTPAuthenticationError) or error.code == LOGIN_REQUIRED
            raise RefusedError(error.code, error.message, LOGIN if is_login else SENDER) from error


def read_failure(error: Exception, sender: str = "") -> Failure:
    """Return the cause of an error in making or sending an email. Only the sender's address is left in the reply."""
    match error:
        case PausedError():
            return error.failure
        case RefusedError():
            why = error.why
        case SMTPAuthenticationError():  # Even a temporary refusal can count towards locking the account.
            why = LOGIN
        case _:
            why = LATE if isinstance(error, SMTPException | OSError) else FAULTY
    return Failure(why, hide_addresses(describe_failure(error), but=sender))


def describe_failure(error: Exception) -> str:
    """Describe an error from `send` or `check_login` in one line that holds no secret."""
    match error:
        case SMTPResponseException():
            return f"{error.code} {_to_one_line(error.message)}"
        case RefusedError() | PausedError() | SMTPException() | OSError():
            return _to_one_line(str(error)) or type(error).__name__
        case _:
            return type(error).__name__


async def _greet(smtp: SMTP) -> None:
    """Greet the server. If it refuses and hangs up, the library's own fallback to HELO would lose the reason."""
    try:
        await smtp.ehlo()
    except SMTPHeloError as refusal:
        if refusal.code < PERMANENT_FAILURE:
            raise
        try:
            await smtp.helo()
        except SMTPServerDisconnected:
            raise refusal from None


async def _start_tls(smtp: SMTP) -> None:
    if not smtp.supports_extension("starttls"):
        raise NoStartTlsError
    await smtp.starttls()
    await _greet(smtp)


def _choose_mechanism(smtp: SMTP) -> str:
    """Choose one way to send a password. `SMTP.login` would repeat a wrong one in each, which could lock an account."""
    return next((name for name in ("PLAIN", "LOGIN", "CRAM-MD5") if name.lower() in smtp.server_auth_methods), "LOGIN")


async def _log_in(smtp: SMTP, mechanism: str, user: str, secret: str) -> None:
    """Log in once. The secret is removed from any reply that repeats it."""
    offered = [name.upper() for name in smtp.server_auth_methods]
    if mechanism not in offered:
        reason = f"AUTH {mechanism} is not offered. Offered: {', '.join(offered) or 'none'}"
        raise RefusedError(PERMANENT_FAILURE, reason, LOGIN)
    methods = {
        "PLAIN": smtp.auth_plain,
        "LOGIN": smtp.auth_login,
        "CRAM-MD5": smtp.auth_crammd5,
        "XOAUTH2": smtp.auth_xoauth2,
    }
    try:
        await methods[mechanism](user, secret)
    except SMTPAuthenticationError as refusal:
        raise SMTPAuthenticationError(refusal.code, _hide_secret(refusal.message, user, secret)) from None


def _hide_secret(reply: str, user: str, secret: str) -> str:
    encoded = (auth_xoauth2_encode(user, secret), auth_plain_encode(user, secret), *auth_login_encode(user, secret))
    for hidden in filter(None, (*(form.decode() for form in encoded), secret)):
        reply = reply.replace(hidden, "[secret]")
    return reply


async def _offer_sender(smtp: SMTP, sender: str) -> None:
    """Start an email from the sender to itself, because many servers judge a sender only once there is a recipient."""
    await smtp.mail(sender)
    try:
        await smtp.rcpt(sender)
    except SMTPRecipientRefused as refusal:
        error = RefusedError(refusal.code, refusal.message)
        if refusal.code >= PERMANENT_FAILURE and error.why in {LOGIN, SENDER}:
            raise error from None


async def _submit(smtp: SMTP, letter: EmailMessage, sender: str) -> str:
    """Submit the email and return the last reply. What a refusal means depends on the command that it answers."""
    await smtp.mail(sender)
    try:
        await smtp.rcpt(_get_recipient(letter))
    except SMTPRecipientRefused as refusal:
        error = RefusedError(refusal.code, refusal.message)
        if error.why == LATE:
            raise
        raise error from None
    # An email with papers takes long enough to write out that it would hold up votes.
    content = await asyncio.to_thread(letter.as_bytes, policy=letter.policy.clone(linesep="\r\n"))
    try:
        reply = await smtp.data(content)
    except SMTPDataError as refusal:
        if refusal.code < PERMANENT_FAILURE:
            raise
        raise RefusedError(refusal.code, refusal.message, classify_data_reply(_to_one_line(refusal.message))) from None
    return f"{reply.code} {_to_one_line(reply.message)}"


def _get_recipient(letter: EmailMessage) -> str:
    return str(letter["To"].addresses[0].addr_spec)


def _to_one_line(reply: str) -> str:
    """The library keeps bytes that are not UTF-8 as surrogates, which could not be logged or stored."""
    return " ".join(reply.encode(errors="surrogateescape").decode(errors="replace").split())

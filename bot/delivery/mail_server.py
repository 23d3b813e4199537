"""Log in to an SMTP server and send one email within its limits, and decide what to do about each failure.

An OAuth token needs only one POST and a cache. MSAL serves only Microsoft, and Authlib would add an HTTP client.
"""

import asyncio
import re
import time
from collections import deque
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from email.message import EmailMessage
from http import HTTPStatus
from typing import TYPE_CHECKING, Any
from urllib.parse import unquote, urlsplit

import aiohttp
import structlog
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

from bot.runtime.clock import Clock
from bot.runtime.http_proxy import open_session

if TYPE_CHECKING:
    from bot.runtime.settings import Settings
    from storage.facts import OutboxMessage

log = structlog.get_logger(__name__)

LOGIN, SENDER = "login", "sender"
"""The server refuses Quorate itself, so all email is paused."""
RELAY = "relay"
"""The server won't pass email on to a domain, so that domain is paused."""
NO_ADDRESS, FULL = "no-address", "full"
"""The recipient's address is refused, so this email is dropped."""
REFUSED, FAULTY = "refused", "faulty"
"""This email is refused for another reason, or Quorate failed to make it. It is retried until `GIVE_UP_AFTER`."""
LATE = "late"
"""The server is busy or can't be reached."""

FIRST_PAUSE_SECONDS, MAX_PAUSE_SECONDS = 20.0, 900.0
FIRST_REFUSAL_PAUSE, MAX_REFUSAL_PAUSE = timedelta(minutes=15), timedelta(hours=1)
"""Refusals are retried slowly, because failed logins can lock the account."""
RECHECK_AFTER = timedelta(minutes=5)
"""How often a paused email looks at the pause, which a restart with corrected settings ends."""
LATE_AFTER = timedelta(minutes=15)
"""How long a temporary failure may last before the secretary is told."""
GIVE_UP_AFTER = timedelta(days=7)

_ADDRESS = re.compile(r"""[^\s<>"(),;:]+@[\w.-]*\w""")
_OF_SENDER = re.compile(r"sender (address|verify)|client host|helo command|^5\.1\.[78]\b|^5\.1\.0 .*sender")
_OF_SENDER_AFTER_DATA = re.compile(r"^5\.(1\.8|1\.90|2\.2|2\.252|4\.5|7\.60)\b|sendasdenied")
_OF_MAILBOX = re.compile(r"user|mailbox|address|recipient|account")
_ENHANCED_CODE = re.compile(r"[45]\.\d+\.\d+")

MAX_EMAILS, WINDOW_SECONDS = 25, 60.0
KEPT_FOR_CODES = 3
"""Places in each window that other emails leave free, because someone is waiting for a sign-in code."""

TIMEOUT_SECONDS = 20.0
RENEW_EARLY_SECONDS = 300.0
DEFAULT_LIFETIME_SECONDS = 600.0
"""The lifetime assumed for a token that comes without `expires_in`."""
_TEMPORARY_STATUSES = (HTTPStatus.REQUEST_TIMEOUT, HTTPStatus.TOO_MANY_REQUESTS)

WAIT_SECONDS = 20.0
"""The timeout for each reply from the server."""
PERMANENT_FAILURE, LOGIN_REQUIRED = 500, 530
PORTS = {"smtps": 465, "smtp+starttls": 587, "smtp": 25}


# The one policy for email that fails: whom a failure affects, when to try again, and when to tell the secretary.
# Members' messages and copies of minutes both follow `plan_retry`. Sign-in codes are not retried, but obey the pauses.


@dataclass(frozen=True, slots=True)
class Failure:
    """Why an email was not sent. `said` is the server's reply, without secrets or recipients' addresses."""

    why: str
    said: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Retry:
    """What to do with a failed email. `at` is None if it is given up."""

    at: datetime | None
    should_report: bool


@dataclass(frozen=True, slots=True)
class _Pause:
    failure: Failure
    since: datetime
    length: timedelta


@dataclass(slots=True)
class Pauses:
    """One process's pauses, by domain. The key "" pauses all email. The first email after a pause tests the server."""

    _pauses: dict[str, _Pause] = field(default_factory=dict)

    def find(self, recipient: str, now: datetime) -> Failure | None:
        """Return the refusal for which this recipient's email is paused, if it is."""
        pauses = filter(None, (self._pauses.get(""), self._pauses.get(get_domain(recipient))))
        return next((pause.failure for pause in pauses if pause.since <= now < pause.since + pause.length), None)

    def note_failure(self, recipient: str, failure: Failure, now: datetime) -> None:
        # Servers read % and ! as a request to relay, so that refusal says nothing about the rest of the domain.
        is_domain = failure.why == RELAY and not re.search("[%!]", recipient)
        if not is_domain and failure.why not in {LOGIN, SENDER}:
            return
        scope = get_domain(recipient) if is_domain else ""
        earlier = self._pauses.get(scope)
        length = min(2 * earlier.length, MAX_REFUSAL_PAUSE) if earlier else FIRST_REFUSAL_PAUSE
        self._pauses[scope] = _Pause(failure, now, length)
        minutes = length // timedelta(minutes=1)
        log.warning("email paused", why=failure.why, domain=scope or "all", reply=failure.said, minutes=minutes)

    def note_success(self, recipient: str) -> None:
        for scope in ("", get_domain(recipient)):
            if self._pauses.pop(scope, None) is not None:
                log.info("email resumed")


def plan_retry(message: OutboxMessage, failure: Failure, now: datetime) -> Retry:
    """Decide what happens to an outbox message whose email failed. An outage never makes Quorate give up."""
    waited = now - (message.tried_at or now)
    if failure.why in {LOGIN, SENDER, RELAY}:
        return Retry(at=now + RECHECK_AFTER, should_report=True)
    log.warning("email not sent", parcel=message.id, why=failure.why, reply=failure.said)
    if failure.why in {NO_ADDRESS, FULL} or (failure.why != LATE and waited >= GIVE_UP_AFTER):
        return Retry(at=None, should_report=True)
    if failure.why == REFUSED:
        return Retry(at=now + min(max(waited, FIRST_REFUSAL_PAUSE), MAX_REFUSAL_PAUSE), should_report=True)
    pause = timedelta(seconds=min(FIRST_PAUSE_SECONDS * 2.0 ** min(message.attempts - 1, 10), MAX_PAUSE_SECONDS))
    is_late = waited >= LATE_AFTER
    return Retry(at=now + (pause if is_late else min(pause, LATE_AFTER - waited)), should_report=is_late)


def classify_recipient_reply(code: int, reply: str) -> str:
    """Say what a rejected RCPT is about. Postfix and Exim hold back most of their refusals until then."""
    words = hide_addresses(reply).replace("[address]", "").lower()
    if code >= 500 and _OF_SENDER.search(words):  # noqa: PLR2004  permanent
        return SENDER
    if words.startswith("5.1."):
        return NO_ADDRESS
    if re.search(r"relay\w* (access )?(denied|not|prohibited)|(to|not) relay", words):  # Postfix's default is 454.
        return RELAY
    if code < 500:  # noqa: PLR2004  temporary
        return LATE
    if code == 530 or re.search(r"\bauth(entication)?\b.*required", words):  # noqa: PLR2004  login required
        return LOGIN
    if re.match(r"5\.2\.2\b", words):
        return FULL
    is_unknown = re.match(r"5\.2\.1\b|5\.4\.1 .*recipient", words)  # as Google and Microsoft put it
    return NO_ADDRESS if is_unknown or (not _ENHANCED_CODE.match(words) and _OF_MAILBOX.search(words)) else REFUSED


def classify_data_reply(reply: str) -> str:
    """Say what a permanent rejection of the content is about. Microsoft and Google refuse a sender only then."""
    return SENDER if _OF_SENDER_AFTER_DATA.search(reply.lower()) else REFUSED


def hide_addresses(reply: str, *, but: str = "") -> str:
    """Remove addresses from a reply, which goes into the log and can reach other committees."""
    return _ADDRESS.sub(lambda match: match[0] if match[0].lower() == but.lower() else "[address]", reply)


def get_domain(address: str) -> str:
    return address.rpartition("@")[2].lower()


@dataclass(slots=True)
class MailRateLimit:
    """Gives emails their turns: one at a time, in order of arrival, with those that are `first` ahead of the rest."""

    _waiting: list[tuple[bool, asyncio.Event]] = field(default_factory=list)
    _sent_at: deque[float] = field(default_factory=lambda: deque(maxlen=MAX_EMAILS))
    _is_busy: bool = False

    @asynccontextmanager
    async def take_turn(self, *, first: bool) -> AsyncIterator[None]:
        loop, woken = asyncio.get_running_loop(), asyncio.Event()
        self._waiting.append(place := (first, woken))
        self._waiting.sort(key=lambda waiter: not waiter[0])
        try:
            while (seconds := self._get_delay(place, loop.time())) != 0:
                woken.clear()
                with suppress(TimeoutError):
                    async with asyncio.timeout(seconds):
                        await woken.wait()
        finally:
            self._waiting.remove(place)
            self._wake_next()
        self._is_busy = True
        try:
            yield
        finally:
            self._is_busy = False
            self._sent_at.append(loop.time())
            self._wake_next()

    def _get_delay(self, place: tuple[bool, asyncio.Event], now: float) -> float | None:
        """Return the seconds until this email may go, or None if it must wait for another."""
        if self._is_busy or self._waiting[0] is not place:
            return None
        limit = MAX_EMAILS if place[0] else MAX_EMAILS - KEPT_FOR_CODES
        return max(0.0, self._sent_at[-limit] + WINDOW_SECONDS - now) if len(self._sent_at) >= limit else 0.0

    def _wake_next(self) -> None:
        if self._waiting:
            self._waiting[0][1].set()


class TokenRefusedError(Exception):
    """The token endpoint rejected the request, and will do so again until the settings change."""

    def __init__(self, status: int, reason: str) -> None:
        self.status, self.reason = status, reason
        super().__init__(f"{status} {reason}")


@dataclass(slots=True, kw_only=True)
class MailTokens:
    """The source of access tokens for one client. Errors never contain the client secret or a token."""

    url: str
    client_id: str
    client_secret: str = field(repr=False)
    scope: str
    now: Callable[[], float] = time.monotonic
    _token: str = field(default="", repr=False)
    _renew_at: float = 0.0
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    @property
    def is_cached(self) -> bool:
        """Whether `get` would return a token that was fetched earlier."""
        return bool(self._token) and self.now() < self._renew_at

    async def get(self) -> str:
        """Return a current token. Raises TokenRefusedError, or ConnectionError if it is worth trying again."""
        async with self._lock:
            if not self.is_cached:
                started = self.now()
                self._token, lifetime = await self._fetch()
                self._renew_at = started + lifetime - min(RENEW_EARLY_SECONDS, lifetime / 2)
            return self._token

    def forget(self) -> None:
        """Drop the cached token, because the mail server rejected it."""
        self._token = ""

    async def _fetch(self) -> tuple[str, float]:
        status, answer = await self._post()
        token = answer.get("access_token")
        if status == HTTPStatus.OK and isinstance(token, str) and re.fullmatch(r"[!-~]+", token):
            lifetime = str(answer.get("expires_in", ""))
            return token, float(lifetime) if lifetime.isdecimal() else DEFAULT_LIFETIME_SECONDS
        if status >= HTTPStatus.INTERNAL_SERVER_ERROR or status in _TEMPORARY_STATUSES:
            raise ConnectionError(f"SMTP_TOKEN_URL answered with HTTP {status}")
        reason = ": ".join(str(answer[name]) for name in ("error", "error_description") if answer.get(name))
        reason = reason.replace(self.client_secret, "[secret]").partition("\n")[0].strip()
        raise TokenRefusedError(status, reason or f"SMTP_TOKEN_URL answered with HTTP {status} and no access token")

    async def _post(self) -> tuple[int, dict[str, Any]]:
        """Request a token. Redirects are not followed, because they would pass the secret on to another host."""
        form = {
            "grant_type": "client_credentials",
            "client_id": self.client_id,
            "client_secret": self.client_secret,
            "scope": self.scope,
        }
        try:
            async with (
                open_session(aiohttp.ClientTimeout(total=TIMEOUT_SECONDS)) as session,
                session.post(self.url, data=form, allow_redirects=False) as response,
            ):
                try:
                    answer = await response.json(content_type=None)
                except ValueError:
                    answer = None
                return response.status, answer if isinstance(answer, dict) else {}
        except (aiohttp.ClientError, TimeoutError) as error:
            raise ConnectionError(f"SMTP_TOKEN_URL cannot be reached: {type(error).__name__}") from None


class RefusedError(Exception):
    """A rejection that won't pass by itself. `why` is a cause, such as `RELAY`, and `said` is the server's reply.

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

    async def _run_session[T](self, work: Callable[[SMTP], Awaitable[T]]) -> T:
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

    async def _connect[T](self, work: Callable[[SMTP], Awaitable[T]], token: str) -> T:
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

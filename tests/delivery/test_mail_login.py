"""Logging in to the mail server, with a password or with an OAuth token."""

import asyncio
import logging
import traceback
from dataclasses import dataclass, field
from email.message import EmailMessage
from urllib.parse import quote

import aiosmtplib
import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer

from bot.cli.doctor.mail import check_mail
from bot.delivery.mail_server import MailServer, RefusedError, describe_failure
from bot.runtime.settings import build_settings
from tests.support.services.minutes.smtp_server import open_post_box

SENDER = "minutes@council.example"
SECRET = "Q~client+secret&=£"
SCOPE = "https://outlook.office365.com/.default"


def token(number: int) -> str:
    return f"token-{number}-" + "x" * 2000


@dataclass
class TokenServer:
    url: str = ""
    requests: list[dict] = field(default_factory=list)
    answers: list[web.Response] = field(default_factory=list)
    lifetime: object = 3599

    async def issue(self, request: web.Request) -> web.Response:
        self.requests.append(dict(await request.post()))
        if self.answers:
            return self.answers.pop(0)
        return web.json_response({"access_token": token(len(self.requests)), "expires_in": self.lifetime})


@pytest.fixture
async def box():
    async with open_post_box() as opened:
        opened.mechanisms = ("LOGIN", "PLAIN", "XOAUTH2")
        opened.accepted = {(SENDER, token(1)), (SENDER, token(2))}
        yield opened


@pytest.fixture
async def issuer():
    tokens, app = TokenServer(), web.Application()
    app.router.add_post("/token", tokens.issue)
    async with TestServer(app) as server:
        tokens.url = str(server.make_url("/token"))
        yield tokens


def with_oauth(box, issuer, user=""):
    settings = build_settings(
        smtp_url=box.url.replace("//", f"//{user}@") if user else box.url,
        mail_from=SENDER,
        smtp_token_url=issuer.url,
        smtp_client_id="client-id",
        smtp_client_secret=SECRET,
        smtp_scope=SCOPE,
    )
    return MailServer.from_settings(settings)


def with_password(box, password):
    url = box.url.replace("//", f"//clerk:{quote(password, safe='')}@")
    return MailServer.from_settings(build_settings(smtp_url=url, mail_from=SENDER))


def email():
    message = EmailMessage()
    message["From"], message["To"] = SENDER, "finance@council.example"
    return message


@pytest.mark.parametrize("mechanism", ["PLAIN", "LOGIN"])
@pytest.mark.parametrize("password", ["plain", "£5 a/b#c?d%e[f]@g:h", "dŵr"])
async def test_any_password_logs_in_and_the_check_sends_nothing(box, mechanism, password):
    box.mechanisms, box.accepted = (mechanism,), {("clerk", password)}
    await with_password(box, password).check_login()
    assert (box.logins, box.letters) == ([(mechanism, "clerk", password)], [])


@pytest.mark.parametrize("reply", ["535 5.7.8 Wrong", "550 5.7.30 Basic authentication is not supported"])
async def test_a_rejected_password_is_final_quoted_and_tried_once(box, reply):
    box.replies["AUTH"] = reply
    with pytest.raises(RefusedError) as raised:
        await with_password(box, "hunter2").send(email())
    assert (raised.value.why, describe_failure(raised.value), len(box.logins)) == ("login", reply, 1)


async def test_a_reply_that_repeats_the_password_is_quoted_without_it(box):
    box.replies["AUTH"] = "535 5.7.8 hunter2 AGNsZXJrAGh1bnRlcjI= aHVudGVyMg=="
    with pytest.raises(RefusedError) as raised:
        await with_password(box, "hunter2").check_login()
    assert describe_failure(raised.value) == "535 5.7.8 [secret] [secret] [secret]"


def test_a_reply_that_is_not_utf_8_can_be_stored():
    reply = b"Zur\xfcck".decode(errors="surrogateescape")
    assert describe_failure(aiosmtplib.SMTPResponseException(451, reply)) == "451 Zur\ufffdck"


async def test_a_temporary_failure_of_the_login_is_not_final(box):
    box.replies["AUTH"] = "454 4.7.0 Try later"
    with pytest.raises(aiosmtplib.SMTPException) as raised:
        await with_password(box, "hunter2").check_login()
    assert describe_failure(raised.value) == "454 4.7.0 Try later"


async def test_a_server_that_wants_a_login_and_gets_none_is_final(box):
    with pytest.raises(RefusedError, match="530") as raised:
        await MailServer(box.url, SENDER).send(email())
    assert raised.value.why == "login"


async def test_a_server_without_the_mechanism_is_not_sent_the_secret(box, issuer):
    box.mechanisms = ("LOGIN",)
    with pytest.raises(RefusedError, match=r"XOAUTH2 is not offered\. Offered: LOGIN"):
        await with_oauth(box, issuer).check_login()


async def test_emails_share_one_token_fetched_by_client_credentials(box, issuer):
    server = with_oauth(box, issuer)
    await asyncio.gather(*(server.send(email()) for _ in range(3)))
    assert issuer.requests == [
        {"grant_type": "client_credentials", "client_id": "client-id", "client_secret": SECRET, "scope": SCOPE}
    ]
    assert box.logins == [("XOAUTH2", SENDER, token(1))] * 3
    assert len(box.letters) == 3


async def test_the_name_in_the_url_is_the_mailbox_that_logs_in(box, issuer):
    box.accepted = {("clerk@council.example", token(1))}
    await with_oauth(box, issuer, "clerk%40council.example").send(email())
    assert len(box.letters) == 1


@pytest.mark.parametrize(("lifetime", "renewed_at"), [(3599, 3299), ("3599", 3299), (60, 30), (None, 300)])
async def test_a_token_is_renewed_before_it_expires(box, issuer, lifetime, renewed_at):
    server, issuer.lifetime = with_oauth(box, issuer), lifetime
    for now in (0, renewed_at - 1, renewed_at):
        server.tokens.now = lambda now=now: now
        await server.check_login()
    assert [secret for _, _, secret in box.logins] == [token(1), token(1), token(2)]


async def test_a_revoked_token_is_replaced_once(box, issuer):
    server = with_oauth(box, issuer)
    await server.check_login()
    box.accepted.remove((SENDER, token(1)))
    await server.send(email())
    assert len(box.letters) == 1
    box.accepted.clear()
    with pytest.raises(RefusedError, match="535"):
        await server.send(email())
    assert [secret for _, _, secret in box.logins] == [token(1), token(1), token(2), token(2), token(3)]


async def test_a_rejected_client_secret_is_final_and_quoted_without_the_secret(box, issuer):
    error = {"error": "invalid_client", "error_description": f"AADSTS7000215: Invalid secret {SECRET}.\r\nTrace ID: 1"}
    issuer.answers = [web.json_response(error, status=401)]
    with pytest.raises(RefusedError) as raised:
        await with_oauth(box, issuer).send(email())
    assert (raised.value.why, raised.value.said) == ("login", "invalid_client: AADSTS7000215: Invalid secret [secret].")
    assert box.logins == []


@pytest.mark.parametrize(
    ("status", "text", "error"),
    [
        (503, "busy", ConnectionError),
        (429, "{}", ConnectionError),
        (200, "<html>", RefusedError),
        (200, "[]", RefusedError),
        (307, "", RefusedError),
    ],
)
async def test_an_answer_without_a_token_is_retried_only_if_it_may_pass(box, issuer, status, text, error):
    issuer.answers = [web.Response(status=status, text=text, headers={"Location": issuer.url})]
    with pytest.raises(error, match=f"SMTP_TOKEN_URL answered with HTTP {status}"):
        await with_oauth(box, issuer).check_login()
    assert len(issuer.requests) == 1


async def test_no_secret_is_in_an_error_a_log_or_a_repr(box, issuer, caplog):
    caplog.set_level(logging.DEBUG)
    box.replies["AUTH"] = f"535 5.7.3 Not {token(1)}"
    server = with_oauth(box, issuer)
    with pytest.raises(RefusedError) as raised:
        await server.check_login()
    logged = [record.getMessage() for record in caplog.records if record.name != "mail.log"]  # the test server's log
    shown = " ".join([repr(server), *traceback.format_exception(raised.value), *logged])
    assert "Not [secret]" in shown
    assert SECRET not in shown
    assert "token-1" not in shown


async def test_the_doctor_does_not_advise_oauth_to_someone_who_uses_it(box, issuer, monkeypatch):
    box.replies["AUTH"] = "535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled"
    for server, advice in (
        (with_oauth(box, issuer), "Turn on Authenticated SMTP"),
        (with_password(box, "x"), "Microsoft 365 needs OAuth"),
    ):
        monkeypatch.setattr(MailServer, "from_settings", lambda _settings, server=server: server)
        (remark,) = await check_mail(None)
        assert remark.mend.startswith(advice)


async def test_the_doctor_names_the_setting_to_correct(box, monkeypatch):
    box.mechanisms, box.replies["MAIL"] = (), "553 5.7.1 Not yours"
    for url, words in (
        (box.url, "Check MAIL_FROM."),
        (box.url.replace("smtp:", "smtp+starttls:"), "not offer STARTTLS"),
    ):
        monkeypatch.setattr(
            MailServer, "from_settings", lambda _settings, url=url: MailServer(url, "q@council.example")
        )
        (remark,) = await check_mail(None)
        assert words in f"{remark.said} {remark.mend}"


async def test_a_server_that_refuses_the_greeting_and_hangs_up_is_quoted():
    async def refuse(reader, writer):
        writer.write(b"220 Ready\r\n")
        await reader.readline()
        writer.write(b"421 4.7.0 Try again later, closing connection. (EHLO)\r\n")
        writer.close()

    async with await asyncio.start_server(refuse, "127.0.0.1", 0) as server:
        with pytest.raises(aiosmtplib.SMTPException) as raised:
            await MailServer(f"smtp://127.0.0.1:{server.sockets[0].getsockname()[1]}", SENDER).check_login()
    assert describe_failure(raised.value) == "421 4.7.0 Try again later, closing connection. (EHLO)"

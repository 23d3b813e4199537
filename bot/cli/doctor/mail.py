"""Checks the mail server, and how members without Slack are reached. An email is sent only on request."""

from collections.abc import Sequence
from datetime import UTC
from email.message import EmailMessage
from email.utils import make_msgid

from aiosmtplib import SMTPResponseException

from bot.cli.doctor.remarks import CannotCheckError, Grade, Remark, note, trouble, well
from bot.delivery.mail_server import (
    FULL,
    LOGIN,
    NO_ADDRESS,
    REFUSED,
    RELAY,
    SENDER,
    MailServer,
    NoStartTlsError,
    describe_failure,
    get_domain,
    read_failure,
)
from bot.documents.writers.letter import write
from bot.rules.parsing.addresses import email_typed, to_sendable
from bot.runtime.settings import Settings
from bot.views.components.page_links import can_serve_pages
from storage.facts.addresses import Address
from storage.store import Store

GUIDE = "See docs/administration/email.md."


async def check_mail(settings: Settings, recipient: str = "") -> list[Remark]:
    """Check the login and sender, or send a test email if there is a `recipient`."""
    server, address = MailServer.from_settings(settings), to_sendable(email_typed(recipient))
    if recipient and not address:
        raise CannotCheckError("--email needs one address, such as name@example.org.")
    if server is None:
        return [trouble("No test email was sent, because there is no mail server.", GUIDE)] if recipient else []
    if not server.sender:
        return []  # The check of the settings has reported that.
    try:
        if address:
            reply = (await server.send_test(_write_test_email(server, address))).rstrip(".")
            advice = "Check that it arrives, and is not marked as spam. Quorate can't see bounces."
            return [Remark(Grade.WELL, f"The mail server accepted a test email to {address}: {reply}.", advice)]
        await server.check_login()
    except Exception as error:  # noqa: BLE001  whatever stops this would stop every email
        return [_explain(error, server)]
    advice = "No email was sent. To test delivery, add --email and an address outside your organisation."
    return [Remark(Grade.WELL, "Connected to the mail server, and it did not refuse the login or sender.", advice)]


def _write_test_email(server: MailServer, recipient: str) -> EmailMessage:
    return write(
        sender=server.sender,
        name="Quorate",
        recipient=recipient,
        subject="Test email from Quorate",
        body="Your administrator sent this with quorate doctor, to check that Quorate’s emails arrive.",
        at=server.clock.now(),
        message_id=make_msgid(domain=get_domain(server.sender)),
    )


def _explain(error: Exception, server: MailServer) -> Remark:
    why, reply = read_failure(error).why, describe_failure(error).rstrip(".")
    if isinstance(error, NoStartTlsError):
        advice = "Check the port in SMTP_URL, or turn on STARTTLS in the mail server. Port 465 needs smtps://."
        return trouble("The mail server does not offer STARTTLS, so no login was tried.", f"{advice} {GUIDE}")
    if why == LOGIN:
        return trouble(f"The mail server refused the login: {reply}.", f"{_advise_on_login(reply, server)} {GUIDE}")
    if why == SENDER:
        advice = f"Check MAIL_FROM. The login in SMTP_URL, or else this host, must be able to send as {server.sender}."
        return trouble(f"The mail server refused the sender: {reply}.", f"{advice} {GUIDE}")
    if why == RELAY:
        advice = "Check the address. The server must let the login in SMTP_URL, or else this host, relay to it."
        return trouble(f"The mail server won't send to that domain: {reply}.", f"{advice} {GUIDE}")
    if why in {NO_ADDRESS, FULL}:
        return trouble(f"The mail server refused the address: {reply}.", "Check it, or try another.")
    if why == REFUSED:
        return trouble(f"The mail server refused the email: {reply}.", "Show this reply to whoever runs the server.")
    advice = "Check the scheme, host and port in SMTP_URL, and that a firewall is not blocking the port."
    if isinstance(error, SMTPResponseException):
        advice = "Try again later. If the reply is the same, show it to whoever runs the server."
    return trouble(f"The mail server cannot be used: {reply}.", advice)


def _advise_on_login(reply: str, server: MailServer) -> str:
    if "starttls" in reply.lower():
        return "Check the scheme and port in SMTP_URL. Port 587 needs smtp+starttls://, and 465 needs smtps://."
    if server.tokens is None:
        is_microsoft = "5.7.139" in reply or "5.7.30" in reply
        return "Microsoft 365 needs OAuth instead of a password." if is_microsoft else "Check the login in SMTP_URL."
    if "5.7.139" in reply:
        return "Turn on Authenticated SMTP for the mailbox, and check that security defaults are off."
    return "Check the client ID and secret, admin consent, and the app's access to the mailbox."


async def check_waiting_emails(store: Store, team: str = "") -> list[Remark]:
    """Report the emails that wait behind a refusal, which checking the login may not reproduce."""
    refusals, emails = {LOGIN, SENDER, RELAY, REFUSED}, await store.retried_emails()
    if not (times := [at for workspace, why, at in emails if why in refusals and team in ("", workspace)]):
        return []
    since = min(times).astimezone(UTC)
    problem = f"Emails waiting after the mail server refused them: {len(times)}, since {since:%Y-%m-%d %H:%M} UTC."
    advice = (
        "The log quotes the reply, under `email paused` or `email not sent`. They go within an hour of a repair. "
        "Restart Quorate to end a pause, which also holds up sign-in codes."
    )
    return [trouble(problem, f"{advice} {GUIDE}")]


def check_members_by_email(settings: Settings, addresses: Sequence[Address]) -> list[Remark]:
    """Say whether members without Slack get emails, and whether those lead to a page."""
    if not addresses:
        return []
    if settings.smtp_url is None:
        advice = "Set SMTP_URL and MAIL_FROM. Until then, secretaries are reminded whom to tell."
        return [note("There is no mail server, so members without Slack get no emails and can't sign in.", advice)]
    if can_serve_pages(settings.quorate_url):
        remarks = [well(f"Members without Slack get emails with a link to their page on {settings.quorate_url}.")]
    else:
        advice = "Set QUORATE_URL to an https address. See docs/administration/https.md."
        remarks = [note("Emails to members without Slack have no link, and say whom to contact instead.", advice)]
    if failing := sum(address.failing for address in addresses):
        remarks.append(note(f"Addresses that the mail server refuses: {failing}.", "The list of members marks them."))
    return remarks

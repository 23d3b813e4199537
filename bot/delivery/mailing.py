"""Email minutes and private messages to people outside Slack. Each is recorded once the mail server accepts it."""

from collections import deque
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from email.message import EmailMessage
from functools import partial
from hashlib import sha256
from typing import TYPE_CHECKING

import structlog

from bot.delivery.files import issue, make_file
from bot.delivery.mail_server import (
    FAULTY,
    FULL,
    LATE,
    LOGIN,
    NO_ADDRESS,
    REFUSED,
    RELAY,
    SENDER,
    Failure,
    RefusedError,
    plan_retry,
    read_failure,
)
from bot.delivery.sending import TooLateError
from bot.delivery.slack_client import in_plain_words
from bot.documents.writers import MEDIA
from bot.documents.writers.letter import File, write
from bot.message_loading import load_message_data
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.addresses import to_sendable
from bot.services.briefs.documents import Document, DocumentQuery, LetterQuery, document, letter_owed
from bot.services.briefs.meeting import MeetingBrief
from bot.services.documents.attachments import MAX_ATTACHED_BYTES, Attachment, AttachmentsQuery, list_attachments
from bot.services.minutes.copies import LetterRefused, LetterTaken, letter_refused, letter_taken
from bot.services.participants.contacts import NamesQuery, read_names
from bot.services.reminders.calendars import EMAILED
from bot.services.reminders.digests import CarryOver, DigestBrief, carry_over, digest_query
from bot.services.reminders.emails import (
    EmailQuery,
    ReportTrouble,
    Trouble,
    is_stale_welcome,
    list_ended_outages,
    note_accepted,
    queue_welcome,
    read_envelope,
    report_resumed,
    report_trouble,
)
from bot.services.shared_writes.files import ORIGINAL
from bot.text import BOTH, tongues
from bot.views import emails
from bot.views.components.page_links import can_serve_pages, get_message_path
from bot.views.duties.calendars import render_invitation
from bot.views.email_subjects import find_topic
from bot.views.meetings.confidentiality import redact_for_email
from bot.views.minutes import minutes
from storage.facts import Act
from storage.message_kinds import get_weight, has_trait, list_kinds
from storage.message_traits import Mail, Spending, Weight
from storage.proof.erasing import AFTER_ERASURE

if TYPE_CHECKING:
    from bot.delivery.files import MadeFile
    from bot.delivery.mail_server import MailServer
    from bot.delivery.sending import Lease
    from bot.runtime.clock import Clock
    from bot.services.briefs.documents import DocumentBrief, LetterBrief
    from bot.services.reminders.emails import Envelope
    from bot.text import Words
    from storage.facts import OutboxMessage
    from storage.store import Store

log = structlog.get_logger(__name__)

TROUBLES = {
    LOGIN: Trouble.PAUSED,
    SENDER: Trouble.PAUSED,
    RELAY: Trouble.DOMAIN_PAUSED,
    REFUSED: Trouble.HELD,
    NO_ADDRESS: Trouble.REFUSED,
    FULL: Trouble.REFUSED,
}
"""The alert for each cause of failure. Any other is reported as a delay."""
EARLY_PAUSE = timedelta(minutes=5)
"""How often to check whether a result that is early can be emailed."""
EMAILED_AFTER_CHANGE = frozenset({*list_kinds(Mail.ASKED_AGAIN), "result-notice"})
"""The only kinds for which a redraw can be news: a request that is needed again, and a result that has changed."""


@dataclass(slots=True)
class MailDelivery:
    """Delivers the outbox messages that are emails. `server` is None if email is not configured."""

    store: Store
    clock: Clock
    server: MailServer | None = None

    async def deliver(self, message: OutboxMessage, lease: Lease) -> None:
        """Send one email, then mark it as sent, schedule a retry, or dead-letter it and report the failure."""
        act = Act(team=message.team, person="", request="", via="mail")
        about = {"meeting": str(message.data["meeting"]), "contact": str(message.data["contact"])}
        by = str(message.data["by"])
        brief = await self.store.read(letter_owed, LetterQuery(act=act, **about))
        if brief is None:  # the contact already has a copy, or should no longer get one
            await self.store.mark_sent(message, "", "")
            return
        if not to_sendable(brief.email):  # earlier releases accepted such addresses
            await self._report(message, Failure("bad-address"), is_waiting=False)
            await self.store.dead_letter(message, "bad-address")
            return
        if (server := self.server) is None:
            await self._handle_failure(message, Failure(LATE))
            return
        try:
            files = await self._send(message, brief, act, lease, server)
        except Exception as error:
            if isinstance(error, TooLateError) or (
                not isinstance(error, OSError) and in_plain_words(error) is not None
            ):
                raise  # The lease or the database was lost, so the message is left to be claimed again.
            if (failure := read_failure(error, server.sender)).why == FAULTY:
                log.exception("letter not drawn", parcel=message.id)
            await self._handle_failure(message, failure)
        else:
            for file in files:
                await issue(self.store, act, brief.enclosed, file, about["contact"])
            await self.store.run(letter_taken, LetterTaken(act=act, by=by, **about))
            await self.store.mark_sent(message, "", "")

    async def _send(
        self, message: OutboxMessage, brief: LetterBrief, act: Act, lease: Lease, server: MailServer
    ) -> tuple[MadeFile, ...]:
        """Render and send the email, and return its attachments."""
        server.check_pause(to_sendable(brief.email))
        languages = minutes.languages(brief)
        variants = [(languages[0], ORIGINAL)] if brief.enclosed.minutes_file else []
        variants += [(language, "pdf") for language in languages]
        files = tuple([await make_file(self.store, act, brief.enclosed, *variant) for variant in variants])
        letter = _build_email(message, brief, files, server.sender, self.clock.now())
        await lease.ensure_held()
        await server.send(letter)
        return files

    async def _handle_failure(self, message: OutboxMessage, failure: Failure) -> None:
        """Report first. A crash before the outcome is stored then repeats the report, which adds no message."""
        retry = plan_retry(message, failure, self.clock.now())
        if retry.should_report:
            await self._report(message, failure, is_waiting=retry.at is not None)
        if retry.at is None:
            await self.store.dead_letter(message, failure.why)
        else:
            await self.store.postpone(message, retry.at, failure.why)

    async def _report(self, message: OutboxMessage, failure: Failure, *, is_waiting: bool) -> None:
        data = {name: str(message.data[name]) for name in ("meeting", "contact", "by", "together")}
        act = Act(team=message.team, person="", request="", via="mail")
        command = LetterRefused(act=act, why=failure.why, said=failure.said, is_waiting=is_waiting, **data)
        await self.store.run(letter_refused, command)


def _build_email(
    message: OutboxMessage, brief: LetterBrief, files: tuple[MadeFile, ...], sender: str, at: datetime
) -> EmailMessage:
    """Build the email for one recipient. It reveals no other recipient."""
    return write(
        sender=sender,
        name=brief.enclosed.body.name,
        recipient=to_sendable(brief.email),
        subject=minutes.subject(brief),
        body=minutes.letter(brief),
        at=at,
        message_id=f"{message.id}.{message.team}@{sender.rpartition('@')[2]}",
        files=tuple(File(name=file.name, media=MEDIA["pdf"], data=file.data) for file in files),
    )


# Emails the private messages of people who take part without Slack.
# An email can't be edited. So a sent row's `sent_channel` holds a hash of its news, and an update is only emailed if
# that has changed. The row is otherwise left as it is, because the reader's page shows it.


def is_first_send(message: OutboxMessage) -> bool:
    """Return whether a message is new to its reader. One that takes another's place has that message's location."""
    return not message.sent_ts or (message.taken == message.attempts and message.id not in message.sent_channel)


def _is_still_asking(message: OutboxMessage) -> bool:
    """Return whether this is a redraw of a request that was open when last rendered. New wording is not news."""
    was_open = not message.sent_channel.endswith(f":{_hash('')}")
    return bool(message.redraw) and has_trait(message.kind, Mail.ASKED_AGAIN) and was_open


def _follow_corrections(message: OutboxMessage, envelope: Envelope) -> OutboxMessage:
    """Count a later email of a correction as this result's last email, because it gave the result as it then stood."""
    for correction in envelope.corrections:
        news = correction.sent_channel.rpartition(":")[2]
        gave_result = correction.sent_channel.startswith(EMAILED) and news != _hash("")
        if gave_result and float(correction.sent_ts) > float(message.sent_ts or 0):
            message = replace(message, sent_channel=f"{EMAILED}{message.id}:{news}", sent_ts=correction.sent_ts)
    return message


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft:
    """A message's text in each of its reader's languages. `location` becomes its `sent_channel`."""

    message: OutboxMessage
    envelope: Envelope
    texts: tuple[tuple[Words, str], ...]
    location: str
    about: emails.Subject = None


@dataclass(slots=True)
class MemberMail:
    store: Store
    clock: Clock
    _accepted: deque[str] = field(default_factory=partial(deque, maxlen=100))
    """The latest Message-IDs that the server took. A row that could not be marked as sent is not emailed again."""

    async def deliver(
        self, message: OutboxMessage, language: str, lease: Lease, server: MailServer | None, site: str
    ) -> None:
        """Make one attempt at emailing a message, and record the outcome."""
        query = EmailQuery(act=_act(message), message=message)
        if (envelope := await self.store.read(read_envelope, query)) is None:
            if message.redraw:
                await self.store.mark_sent(message, message.sent_channel, message.sent_ts)
                return
            await self._report(message, Trouble.NO_ADDRESS)
            await self.store.dead_letter(message, NO_ADDRESS)
            return
        if envelope.is_early:
            await self.store.postpone(message, self.clock.now() + EARLY_PAUSE, "not yet announced", unsent=True)
            return
        try:
            if (draft := await self._draft(message, envelope, language)) is None:
                return
            if server is None:
                await self._leave_to_secretary(draft)
            elif envelope.needs_welcome:
                await self.store.run(queue_welcome, query)
                await self.store.postpone(message, envelope.due_at, "after the welcome", unsent=True)
            else:
                await self._send(draft, lease, server, site)
        except TooLateError:
            log.warning("held up; another program has it", kind=message.kind, parcel=message.id)
        except Exception as error:
            if (failure := read_failure(error, server.sender if server else "")).why == FAULTY:
                log.warning("email not made", parcel=message.id, exc_info=True)
            await self._handle_failure(message, failure)

    async def _draft(self, message: OutboxMessage, envelope: Envelope, language: str) -> Draft | None:
        """Write the text. If there is no news, mark the message as sent and return None."""
        about, _ = await load_message_data(self.store, message, language=language)
        message = _follow_corrections(message, envelope)
        is_first, kind = is_first_send(message), message.kind
        if isinstance(about, DigestBrief) and about.overtaken and is_first:
            if about.lines:
                late = digest_query(_act(message, message.to), message.data)
                await self.store.run(carry_over, CarryOver(act=late.act, day=late.day, first=late.first))
            await self.store.mark_sent(message, "", "")
            return None
        data = {name: value for name, value in message.data.items() if name != AFTER_ERASURE}
        news = emails.describe_news(kind, about, data)
        location = f"{EMAILED}{message.id}:{_hash(news)}"
        if (news and _is_still_asking(message)) or (has_trait(kind, Spending.CHANGES_RESULT) and not is_first):
            location = message.sent_channel
        # An erasure's flag stays on the row, and a result must still be followed to its end.
        is_erasure = AFTER_ERASURE in message.data and (kind != "result-notice" or EMAILED not in message.sent_channel)
        told = [f"{EMAILED}{message.id}:{_hash(earlier)}" for earlier in emails.list_told_already(kind, about)]
        if not is_first and (not news or is_erasure or message.sent_channel in (location, *told)):
            is_emailed = message.sent_channel.startswith(EMAILED)
            await self.store.mark_sent(message, location if is_emailed else message.sent_channel, message.sent_ts)
            return None
        languages = tongues(BOTH if envelope.both_languages else language)
        languages = tuple(words.at(self.clock.now()).away() for words in languages)
        texts = tuple((words, text) for words in languages if (text := emails.write_text(kind, about, data, words)))
        is_overtaken = message.tried_at and emails.is_overtaken(kind, about, data, message.tried_at, self.clock.now())
        is_needless = emails.is_superfluous(kind, about, data) or is_stale_welcome(message, envelope.address)
        if not texts or is_overtaken or is_needless or envelope.is_unasked or envelope.is_in_welcome:
            await self.store.mark_sent(message, "", "")
            return None
        return Draft(message=message, envelope=envelope, texts=texts, location=location, about=about)

    async def _send(self, draft: Draft, lease: Lease, server: MailServer, site: str) -> None:
        message, address = draft.message, draft.envelope.address
        if not to_sendable(address.email):
            raise RefusedError(501, "not an address", NO_ADDRESS)
        server.check_pause(to_sendable(address.email))
        wanted = AttachmentsQuery(act=_act(message, message.to), message=message)
        attachments = await self.store.read(list_attachments, wanted) if draft.envelope.can_open else []
        try:
            files = await self._submit(draft, attachments, MAX_ATTACHED_BYTES, lease, server, site)
        except RefusedError as refusal:
            if not attachments or refusal.why not in (REFUSED, FULL):
                raise
            files = await self._submit(draft, attachments, -1, lease, server, site)  # It may have been too large.
        for brief, file in files:
            await issue(self.store, _act(message), brief, file, message.to)
        query = EmailQuery(act=_act(message), message=message)
        if address.failing and not address.ended_at:
            await self.store.run(note_accepted, query)
        if await self.store.read(list_ended_outages, query):
            await self.store.run(report_resumed, query)
        if address.proven_at is None and message.kind in {"reminder", "matter-told"}:
            await self._report(message, Trouble.NEVER_SIGNED_IN)
        await self._mark_sent(draft)

    async def _submit(  # noqa: PLR0917
        self, draft: Draft, attachments: list[Attachment], room: int, lease: Lease, server: MailServer, site: str
    ) -> list[tuple[DocumentBrief, MadeFile]]:
        """Send the email with the attachments that fit in `room` bytes, and name the rest. Return its files."""
        act, languages = _act(draft.message, draft.message.to), [words.language for words, _ in draft.texts]
        files = await self._make_agendas(draft) if draft.message.kind == "agenda" else []
        left_out = []
        for attachment in attachments:
            if attachment.size > room:
                left_out.append(attachment)
                continue
            room -= attachment.size
            brief, form = attachment.brief, attachment.form
            for language in languages[-1:] if form == ORIGINAL else languages:  # An upload has only one version.
                files.append((brief, await make_file(self.store, act, brief, language, form)))
        if left_out:
            texts = tuple(
                (words, f"{text}\n{emails.list_not_attached(left_out, words)}") for words, text in draft.texts
            )
            draft = replace(draft, texts=texts)
        email = await self._build_email(draft, [file for _, file in files], server.sender, site)
        await lease.ensure_held()
        if (ident := str(email["Message-ID"])) not in self._accepted:
            await server.send(email)
            self._accepted.append(ident)
        return files

    async def _make_agendas(self, draft: Draft) -> list[tuple[DocumentBrief, MadeFile]]:
        """Make the PDF of Part I in each language."""
        act, meeting = _act(draft.message, draft.message.to), str(draft.message.data["meeting"])
        brief = await self.store.read(document, DocumentQuery(act=act, document=Document.AGENDA, about=meeting))
        if isinstance(brief, Refusal) or not isinstance(brief.about, MeetingBrief):
            return []
        brief = replace(brief, about=redact_for_email(brief.about))
        return [(brief, await make_file(self.store, act, brief, words.language, "pdf")) for words, _ in draft.texts]

    async def _build_email(self, draft: Draft, files: list[MadeFile], sender: str, site: str) -> EmailMessage:
        message, envelope, now = draft.message, draft.envelope, self.clock.now()
        people = frozenset(ident for _, text in draft.texts for ident in emails.MENTION.findall(text))
        names = await self.store.read(read_names, NamesQuery(act=_act(message), people=people))
        link = site + get_message_path(message) if can_serve_pages(site) and envelope.can_open else ""
        topic = find_topic(message.kind, message.data)
        email = emails.compose(message.kind, draft.texts, envelope, names, link, about=draft.about, topic=topic)
        recipient, languages = to_sendable(envelope.address.email), [words for words, _ in draft.texts]
        meeting = envelope.meeting
        update = "" if is_first_send(message) else f".{_hash(message.sent_ts + draft.location)}"
        return write(
            sender=sender,
            name=envelope.body.name if envelope.body else "Quorate",
            recipient=recipient,
            reply_to=to_sendable(envelope.reply_to),
            subject=email.subject,
            body=email.text,
            link=link,
            link_label=email.link_label,
            headlines=email.headlines,
            lang="cy" if languages[0].language == "cy" else "en-GB",
            at=now,
            message_id=f"{message.id}{update}.{message.team}@{sender.rpartition('@')[2]}",
            files=tuple(File(name=file.name, media=_get_media_type(file), data=file.data) for file in files),
            invitation=render_invitation(meeting, languages, sender, recipient, now) if meeting else None,
        )

    async def _leave_to_secretary(self, draft: Draft) -> None:
        message = draft.message
        if get_weight(message.kind) is not Weight.NEWS:
            await self._report(message, Trouble.NO_SERVER)
        if message.kind == "publication-notice":  # An interest is only published once this counts as sent.
            await self.store.dead_letter(message, Trouble.NO_SERVER.value)
        else:
            await self._mark_sent(draft)

    async def _mark_sent(self, draft: Draft) -> None:
        await self.store.mark_sent(draft.message, draft.location, f"{self.clock.now().timestamp():.6f}")

    async def _handle_failure(self, message: OutboxMessage, failure: Failure) -> None:
        retry, trouble = plan_retry(message, failure, self.clock.now()), TROUBLES.get(failure.why, Trouble.LATE)
        if retry.at is None and trouble is not Trouble.REFUSED:
            trouble = Trouble.GIVEN_UP
        if retry.should_report:
            await self._report(message, trouble, failure.said)
        if retry.at is None:
            await self.store.dead_letter(message, trouble.value, is_unreachable=trouble is Trouble.REFUSED)
        else:
            await self.store.postpone(message, retry.at, failure.why)

    async def _report(self, message: OutboxMessage, trouble: Trouble, said: str = "") -> None:
        command = ReportTrouble(act=_act(message), message=message, trouble=trouble, said=said)
        await self.store.run(report_trouble, command)


def _get_media_type(file: MadeFile) -> str:
    """An uploaded CSV file can have any encoding, so none is stated."""
    return MEDIA[file.name.rpartition(".")[2]].partition(";")[0]


def _act(message: OutboxMessage, person: str = "") -> Act:
    return Act(team=message.team, person=person, request="", via="mail")


def _hash(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:12]

"""Emails minutes to people outside Slack. Each gets their own email, recorded once the mail server accepts it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

import structlog

from bot.delivery.files import issue, make_file
from bot.delivery.mail_policy import FAULTY, LATE, Failure, plan_retry
from bot.delivery.mail_server import read_failure
from bot.delivery.sending import TooLateError
from bot.delivery.trouble import in_plain_words
from bot.rules.parsing.addresses import to_sendable
from bot.services.common.files import ORIGINAL
from bot.services.minutes.letters import LetterRefused, LetterTaken, letter_refused, letter_taken
from bot.services.read_models.letters import LetterQuery, letter_owed
from bot.views.minutes import letters as views
from bot.writers import MEDIA
from bot.writers.letter import File, write
from storage.facts import Act

if TYPE_CHECKING:
    from datetime import datetime
    from email.message import EmailMessage

    from bot.clock import Clock
    from bot.delivery.files import MadeFile
    from bot.delivery.mail_server import MailServer
    from bot.delivery.sending import Lease
    from bot.services.read_models.letters import LetterBrief
    from storage.facts import OutboxMessage
    from storage.store import Store

log = structlog.get_logger(__name__)


@dataclass(slots=True)
class Mail:
    """Delivers the outbox messages that are emails. `server` is None if email is not configured."""

    store: Store
    clock: Clock
    server: MailServer | None = None

    async def deliver(self, parcel: OutboxMessage, lease: Lease) -> None:
        """Send one email, then mark it as sent, schedule a retry, or dead-letter it and report the failure."""
        act = Act(team=parcel.team, person="", request="", via="mail")
        about = {"meeting": str(parcel.data["meeting"]), "contact": str(parcel.data["contact"])}
        by = str(parcel.data["by"])
        brief = await self.store.read(letter_owed, LetterQuery(act=act, **about))
        if brief is None:  # the contact already has a copy, or should no longer get one
            await self.store.mark_sent(parcel, "", "")
            return
        if not to_sendable(brief.email):  # earlier releases accepted such addresses
            await self._report(parcel, Failure("bad-address"), is_waiting=False)
            await self.store.dead_letter(parcel, "bad-address")
            return
        if (server := self.server) is None:
            await self._handle_failure(parcel, Failure(LATE))
            return
        try:
            files = await self._send(parcel, brief, act, lease, server)
        except Exception as error:
            if isinstance(error, TooLateError) or (
                not isinstance(error, OSError) and in_plain_words(error) is not None
            ):
                raise  # The lease or the database was lost, so the message is left to be claimed again.
            if (failure := read_failure(error, server.sender)).why == FAULTY:
                log.exception("letter not drawn", parcel=parcel.id)
            await self._handle_failure(parcel, failure)
        else:
            for file in files:
                await issue(self.store, act, brief.enclosed, file, about["contact"])
            await self.store.run(letter_taken, LetterTaken(act=act, by=by, **about))
            await self.store.mark_sent(parcel, "", "")

    async def _send(
        self, parcel: OutboxMessage, brief: LetterBrief, act: Act, lease: Lease, server: MailServer
    ) -> tuple[MadeFile, ...]:
        """Render and send the email, and return its attachments."""
        server.check_pause(to_sendable(brief.email))
        languages = views.languages(brief)
        variants = [(languages[0], ORIGINAL)] if brief.enclosed.minutes_file else []
        variants += [(language, "pdf") for language in languages]
        files = tuple([await make_file(self.store, act, brief.enclosed, *variant) for variant in variants])
        letter = _build_email(parcel, brief, files, server.sender, self.clock.now())
        await lease.ensure_held()
        await server.send(letter)
        return files

    async def _handle_failure(self, parcel: OutboxMessage, failure: Failure) -> None:
        """Report first. A crash before the outcome is stored then repeats the report, which adds no message."""
        retry = plan_retry(parcel, failure, self.clock.now())
        if retry.should_report:
            await self._report(parcel, failure, is_waiting=retry.at is not None)
        if retry.at is None:
            await self.store.dead_letter(parcel, failure.why)
        else:
            await self.store.postpone(parcel, retry.at, failure.why)

    async def _report(self, parcel: OutboxMessage, failure: Failure, *, is_waiting: bool) -> None:
        data = {name: str(parcel.data[name]) for name in ("meeting", "contact", "by", "together")}
        act = Act(team=parcel.team, person="", request="", via="mail")
        command = LetterRefused(act=act, why=failure.why, said=failure.said, is_waiting=is_waiting, **data)
        await self.store.run(letter_refused, command)


def _build_email(
    parcel: OutboxMessage, brief: LetterBrief, files: tuple[MadeFile, ...], sender: str, at: datetime
) -> EmailMessage:
    """Build the email for one recipient. It reveals no other recipient."""
    return write(
        sender=sender,
        name=brief.enclosed.body.name,
        recipient=to_sendable(brief.email),
        subject=views.subject(brief),
        body=views.letter(brief),
        at=at,
        message_id=f"{parcel.id}.{parcel.team}@{sender.rpartition('@')[2]}",
        files=tuple(File(name=file.name, media=MEDIA["pdf"], data=file.data) for file in files),
    )

"""Record whether the mail server accepted an emailed copy of the minutes, and tell the secretariat if not."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.services.minutes.copies import copying_of, keep_copy
from bot.services.people.at_meeting import load_meeting
from bot.services.people.meeting_messages import retell_at
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import Act
from storage.facts.around_meetings import CopyWay
from storage.message_keys import make_key

if TYPE_CHECKING:
    from storage.facts import OutboxMessage
    from storage.transaction import Transaction

REFUSED = "copies-refused"


@dataclass(frozen=True, slots=True, kw_only=True)
class LetterTaken:
    """The mail server accepted an email. `contact` is its recipient, and `by` is the person who sent it."""

    act: Act
    meeting: str
    contact: str
    by: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LetterRefused:
    """An email failed. `why` is no-address, bad-address, full, login, sender, relay, refused, late or faulty.

    `said` is the mail server's response, and `together` is the ID of the batch in which the email was sent.
    """

    act: Act
    meeting: str
    contact: str
    by: str
    together: str
    why: str
    said: str = ""
    is_waiting: bool = False
    """Whether Quorate will try again."""


def letter_taken(tx: Transaction, command: LetterTaken) -> bool:
    """Record an emailed copy as sent. Return False if the contact already has one or is no longer a recipient."""
    meeting = load_meeting(tx, command.meeting)
    copying = copying_of(tx, meeting) if meeting is not None else None
    recipient = (
        next((recipient for recipient in copying.missing if recipient.key == command.contact), None)
        if copying
        else None
    )
    if meeting is None or recipient is None:
        return False
    keep_copy(tx, meeting, recipient, CopyWay.EMAIL, command.by)
    for person in tx.officers(meeting.body.id, SECRETARIAT):
        retell_at(tx, "minutes-ready", meeting, person)
    return True


def letter_refused(tx: Transaction, command: LetterRefused) -> bool:
    """Report a failed email to the secretariat, or else to its sender. Failures in one batch share a message."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return False
    is_news = False
    for person in tx.officers(meeting.body.id, SECRETARIAT) or (command.by,):
        message = tx.parcel(make_key(REFUSED, command.together, person))
        before, waited = (_read_list(message, name) for name in ("refused", "waiting"))
        is_known = any(line[:2] == [command.contact, command.why] for line in before)
        if is_known and command.is_waiting and command.contact in waited:
            continue
        lines = [*(line for line in before if line[0] != command.contact), [command.contact, command.why, command.said]]
        waiting = [contact for contact in waited if contact != command.contact] + [command.contact] * command.is_waiting
        retell_at(tx, REFUSED, meeting, person, command.together, refused=lines, waiting=waiting)
        is_news = True
    if is_news:
        data = {"meeting": meeting.meeting.id, "contact": command.contact, "why": command.why}
        tx.log(meeting.body.id, "slack:minutes:copy-refused", {**data, "said": tx.text(command.said)})
    return True


def _read_list(message: OutboxMessage | None, name: str) -> list[Any]:
    value = message.data.get(name) if message is not None else None
    return value if isinstance(value, list) else []

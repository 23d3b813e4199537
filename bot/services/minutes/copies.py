"""Copy minutes to the non-members whom the terms name, follow each email, and release approved minutes."""

from dataclasses import dataclass
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import from_meeting
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.schema.calendar import DutyForm
from bot.services.checks.fields import FieldErrors
from bot.services.checks.permissions import not_met
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import days_off, load_meeting, unfit_at
from bot.services.shared_writes.meeting_messages import announce_at, retell_at
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import Act, OutboxMessage
from storage.facts.around_meetings import CopyWay, MinutesCopy
from storage.facts.record_corrections import ApprovalEffect, CorrectionState
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

DUTY, COPIES, MEMBERS = "minutes", "minutes-copies", "members"
SEND = "send"
"""A value for `way` that asks Quorate to email the copies now, instead of recording how they were sent."""
LETTER = "minutes-copy"
"""The kind of outbox message that goes to an email address instead of Slack."""

REFUSED = "copies-refused"


@dataclass(frozen=True, slots=True, kw_only=True)
class CopyMinutes:
    """`recipients` holds `Recipient.key` values. `way` is how the copies were sent, or SEND."""

    act: Act
    meeting: str
    recipients: tuple[str, ...] = ()
    way: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesCopied:
    """`left` is the number of recipients still without a copy, and `sending` the number of emails queued."""

    meeting: str
    copied: int
    left: int
    sending: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseMinutes:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesReleased:
    meeting: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Recipient:
    """A recipient of the minutes: a workspace user (`person`), or an outside contact (`name` and `email`).

    `going` means that an email to them is queued.
    """

    key: str
    person: str
    name: str
    email: str
    copied_at: datetime | None
    way: CopyWay | None
    going: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Copying:
    """Who is to get copies of a meeting's minutes, and by when.

    `due` is the last local day for sending them, or None while they await approval. `late` means that the day has
    passed and someone has no copy.
    """

    office: str
    clause: str
    recipients: tuple[Recipient, ...]
    due: date | None
    late: bool

    @property
    def missing(self) -> tuple[Recipient, ...]:
        """The recipients who have no copy yet."""
        return tuple(recipient for recipient in self.recipients if recipient.copied_at is None)


def copying_of(tx: Transaction, house: MeetingFacts) -> Copying | None:
    """Return who must get copies of the meeting's minutes and who has one, or None if the terms name no one."""
    duty = _find_copy_duty(house)
    if duty is None:
        return None
    zone = ZoneInfo(house.terms.time_zone)
    begins = house.sitting.validly_approved_at if duty.name == COPIES else house.meeting.held_at
    due = None if begins is None else _due(house, duty, begins.astimezone(zone).date())
    recipients = _list_recipients(tx, house, duty.to)
    waiting = not recipients or any(recipient.copied_at is None for recipient in recipients)
    late = waiting and due is not None and tx.now().astimezone(zone).date() > due
    return Copying(office=duty.to, clause=duty.clause, recipients=recipients, due=due, late=late)


def _due(house: MeetingFacts, duty: DutyForm, counted_from: date) -> date:
    """Return the date on which the copies are due, counting from `counted_from`."""
    holidays = days_off(house.terms, house.meeting.held_at)
    return next(
        deadline.on for deadline in from_meeting(house.terms, counted_from, holidays) if deadline.name == duty.name
    )


def _find_copy_duty(meeting: MeetingFacts) -> DutyForm | None:
    """Return the task in the terms that sends minutes to non-members, or None."""
    duties = (duty for duty in meeting.terms.duties if duty.name in (DUTY, COPIES) and duty.due.follows_a_meeting)
    return next((duty for duty in duties if duty.to != MEMBERS), None)


def _list_recipients(tx: Transaction, meeting: MeetingFacts, office: str) -> tuple[Recipient, ...]:
    copies = {copy.recipient: copy for copy in tx.all(MinutesCopy, meeting=meeting.meeting.id)}
    inside = [(person, person, "", "") for person in tx.officers(meeting.body.id, office)]
    outside = [
        (contact.id, "", contact.name, contact.email)
        for contact in tx.contacts(meeting.body.id, office)
        if contact.ended_at is None
    ]
    return tuple(
        Recipient(
            key=key,
            person=person,
            name=name,
            email=email,
            copied_at=copies[key].at if key in copies else None,
            way=copies[key].way if key in copies else None,
            going=not person and key not in copies and tx.is_owed(make_key(LETTER, meeting.meeting.id, key)),
        )
        for key, person, name, email in (*inside, *outside)
    )


def copy_minutes(tx: Transaction, command: CopyMinutes) -> MinutesCopied | Refusal | FieldErrors:
    """Record who was sent the minutes and how, or queue emails to them. Only each recipient's first copy counts."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "minutes-copying", meeting, command.act.person)
    copying = copying_of(tx, meeting)
    finding = finding or _check_can_copy(meeting, copying)
    if finding is not None or copying is None:
        return refuse_at(
            tx, "minutes-copying", finding or not_met(meeting.terms, "no-copies-wanted", "minutes"), meeting
        )
    chosen = [recipient for recipient in copying.missing if recipient.key in command.recipients]
    errors = {}
    if not chosen:
        errors["recipients"] = Finding(code="recipient-missing", met=False, reading="entry")
    elif command.way == SEND and any(recipient.person for recipient in chosen):
        errors["recipients"] = Finding(code="copy-address-unknown", met=False, reading="entry")
    if command.way not in (*CopyWay, SEND):
        errors["way"] = Finding(code="copy-way-missing", met=False, reading="entry")
    if errors:
        return FieldErrors(errors=errors)

    if command.way == SEND:
        _queue_emails(tx, meeting, chosen)
        return MinutesCopied(meeting=meeting.meeting.id, copied=0, left=len(copying.missing), sending=len(chosen))
    for recipient in chosen:
        keep_copy(tx, meeting, recipient, CopyWay(command.way), command.act.person)
    for person in tx.officers(meeting.body.id, SECRETARIAT):
        retell_at(tx, "minutes-ready", meeting, person)
    return MinutesCopied(meeting=meeting.meeting.id, copied=len(chosen), left=len(copying.missing) - len(chosen))


def _queue_emails(tx: Transaction, meeting: MeetingFacts, recipients: list[Recipient]) -> None:
    """Queue an email to each recipient, all with the same batch ID."""
    batch_id = tx.new_id()
    for recipient in recipients:
        data = {"meeting": meeting.meeting.id, "contact": recipient.key, "by": tx.act.person, "together": batch_id}
        key = make_key(LETTER, meeting.meeting.id, recipient.key)
        tx.post(LETTER, body=meeting.body.id, to=f"mail:{recipient.key}", key=key, data=data, share=True)


def keep_copy(tx: Transaction, house: MeetingFacts, one: Recipient, way: CopyWay, by: str) -> None:
    """Record and log that a recipient has been sent the minutes."""
    copy = MinutesCopy(
        team=tx.team, id=tx.new_id(), meeting=house.meeting.id, recipient=one.key, way=way, copied_by=by, at=tx.now()
    )
    tx.add(copy)
    data = {"meeting": house.meeting.id, "way": way.value, "recipient": tx.text(_format_recipient(one))}
    tx.log(house.body.id, "slack:minutes:copied", data)


def _check_can_copy(meeting: MeetingFacts, copying: Copying | None) -> Finding | None:
    """Return why these minutes cannot be copied to anyone now, or None."""
    if copying is None:
        return not_met(meeting.terms, "no-copies-wanted", "minutes")
    if copying.due is None:
        return not_met(meeting.terms, "minutes-not-approved", "minutes")
    if copying.missing:
        return None
    return not_met(meeting.terms, "copied-already" if copying.recipients else "nobody-to-copy-to", "minutes")


def _format_recipient(recipient: Recipient) -> str:
    return recipient.person or f"{recipient.name} <{recipient.email}>"


def _is_approval_in_doubt(tx: Transaction, meeting: MeetingFacts) -> bool:
    """Return whether a correction that waits would show that these minutes were approved without a quorum."""
    others = tx.meetings_with_waiting_corrections(meeting.body.id)
    waiting = (row for other in others for row in tx.record_corrections(other, CorrectionState.WAITING))
    effect = ApprovalEffect(minutes=meeting.meeting.id, is_quorate=False)
    return any(row.preview is not None and effect in row.preview.approvals for row in waiting)


def release_minutes(tx: Transaction, command: ReleaseMinutes) -> MinutesReleased | Refusal:
    """Release the approved minutes to the members by posting them in the channel."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "minutes-release", meeting, command.act.person)
    if finding is None and not meeting.sitting.has_approved_text:
        finding = not_met(meeting.terms, "minutes-not-approved", "minutes")
    if finding is None and meeting.sitting.released_at is not None:
        finding = not_met(meeting.terms, "minutes-released-already", "minutes")
    if finding is None and _is_approval_in_doubt(tx, meeting):
        finding = not_met(meeting.terms, "approval-in-doubt", "minutes")
    if finding is not None:
        return refuse_at(tx, "minutes-release", finding, meeting)

    meeting = change(tx, meeting, released_at=tx.now())
    tx.log(meeting.body.id, "slack:minutes:released", {"meeting": meeting.meeting.id})

    announce_at(tx, "minutes-released", meeting)
    return MinutesReleased(meeting=meeting.meeting.id)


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
        message = tx.message(make_key(REFUSED, command.together, person))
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

"""Minutes that go further than the members: copied to those whom the terms name, by a day; and released to all."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import from_meeting
from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import FieldErrors
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.people.at_meeting import announce_at, change, days_off, load_meeting, refuse_at, retell_at, unfit_at
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import Act, MinutesState
from storage.facts.around_meetings import CopyWay, MinutesCopy
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.rules.schema.duty_slots import DutyForm
    from storage.transaction import Transaction

DUTY, COPIES, MEMBERS = "minutes", "minutes-copies", "members"
SEND = "send"
"""Instead of a way by which they went: they are to go by e-mail now."""
LETTER = "minutes-copy"
"""What the outbox carries not to Slack but to somebody's e-mail address."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CopyMinutes:
    """`recipients`: as the form offers them (`Recipient.key`); `way`: by which they went, or SEND."""

    act: Act
    meeting: str
    recipients: tuple[str, ...] = ()
    way: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesCopied:
    """`left`: how many still have no copy; `sending`: how many letters go out now."""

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
    """Somebody to whom minutes are copied. `person`: of the workspace; else `name` and `email` of a contact outside.

    `going`: a letter with them is on its way.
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
    """`due`: the local day at whose end the copies are due; None: only approved minutes go out, and these are not yet.

    `late`: the day is over, and somebody has none.
    """

    office: str
    clause: str
    recipients: tuple[Recipient, ...]
    due: date | None
    late: bool

    @property
    def missing(self) -> tuple[Recipient, ...]:
        """Who has no copy yet."""
        return tuple(one for one in self.recipients if one.copied_at is None)


def copying_of(tx: Transaction, house: MeetingFacts) -> Copying | None:
    """Whom the terms want the minutes of this meeting copied to, and how that stands; None where they name nobody."""
    duty = _duty(house)
    if duty is None:
        return None
    zone = ZoneInfo(house.terms.time_zone)
    begins = house.sitting.minutes_approved_at if duty.name == COPIES else house.meeting.held_at
    due = None if begins is None else _due(house, duty, begins.astimezone(zone).date())
    recipients = _recipients(tx, house, duty.to)
    waiting = not recipients or any(one.copied_at is None for one in recipients)
    late = waiting and due is not None and tx.now().astimezone(zone).date() > due
    return Copying(office=duty.to, clause=duty.clause, recipients=recipients, due=due, late=late)


def _due(house: MeetingFacts, duty: DutyForm, counted_from: date) -> date:
    """By when copies are due that are counted from a day."""
    off = days_off(house.terms, house.meeting.held_at)
    return next(one.on for one in from_meeting(house.terms, counted_from, off) if one.name == duty.name)


def _duty(house: MeetingFacts) -> DutyForm | None:
    """The duty to copy minutes to others than the members: its own, or that of the minutes."""
    named = (one for one in house.terms.duties if one.name in (DUTY, COPIES) and one.due.follows_a_meeting)
    return next((one for one in named if one.to != MEMBERS), None)


def _recipients(tx: Transaction, house: MeetingFacts, office: str) -> tuple[Recipient, ...]:
    had = {one.recipient: one for one in tx.copies(house.meeting.id)}
    inside = [(person, person, "", "") for person in tx.officers(house.body.id, office)]
    outside = [(one.id, "", one.name, one.email) for one in tx.contacts(house.body.id, office) if one.ended_at is None]
    return tuple(
        Recipient(
            key=key,
            person=person,
            name=name,
            email=email,
            copied_at=had[key].at if key in had else None,
            way=had[key].way if key in had else None,
            going=not person and key not in had and tx.is_owed(letter_key(house.meeting.id, key)),
        )
        for key, person, name, email in (*inside, *outside)
    )


def copy_minutes(tx: Transaction, command: CopyMinutes) -> MinutesCopied | Refusal | FieldErrors:
    """Record that the minutes were copied: to whom, when, and how. The first copy to each stands."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "minutes-copying", house, command.act.person)
    copying = copying_of(tx, house)
    finding = finding or _in_the_way(house, copying)
    if finding is not None or copying is None:
        return refuse_at(tx, "minutes-copying", finding or not_met(house.terms, "no-copies-wanted", "minutes"), house)
    wanted = [one for one in copying.missing if one.key in command.recipients]
    errors = {}
    if not wanted:
        errors["recipients"] = Finding(code="recipient-missing", met=False, reading="entry")
    elif command.way == SEND and any(one.person for one in wanted):
        errors["recipients"] = Finding(code="copy-address-unknown", met=False, reading="entry")
    if command.way not in (*CopyWay, SEND):
        errors["way"] = Finding(code="copy-way-missing", met=False, reading="entry")
    if errors:
        return FieldErrors(errors=errors)

    if command.way == SEND:
        _send(tx, house, wanted)
        return MinutesCopied(meeting=house.meeting.id, copied=0, left=len(copying.missing), sending=len(wanted))
    for one in wanted:
        keep_copy(tx, house, one, CopyWay(command.way), command.act.person)
    for person in tx.officers(house.body.id, SECRETARIAT):
        retell_at(tx, "minutes-ready", house, person)
    return MinutesCopied(meeting=house.meeting.id, copied=len(wanted), left=len(copying.missing) - len(wanted))


def letter_key(meeting: str, contact: str) -> str:
    """Under which the letter with these minutes to somebody outside is owed."""
    return f"{LETTER}:{meeting}:{contact}"


def _send(tx: Transaction, house: MeetingFacts, wanted: list[Recipient]) -> None:
    """One letter each; those that go out together have a number in common."""
    together = tx.new_id()
    for one in wanted:
        data = {"meeting": house.meeting.id, "contact": one.key, "by": tx.act.person, "together": together}
        key = letter_key(house.meeting.id, one.key)
        tx.post(LETTER, body=house.body.id, to=f"mail:{one.key}", key=key, data=data, share=True)


def keep_copy(tx: Transaction, house: MeetingFacts, one: Recipient, way: CopyWay, by: str) -> None:
    """Somebody has a copy from now on."""
    copy = MinutesCopy(
        team=tx.team, id=tx.new_id(), meeting=house.meeting.id, recipient=one.key, way=way, copied_by=by, at=tx.now()
    )
    tx.add_copy(copy)
    data = {"meeting": house.meeting.id, "way": way.value, "recipient": tx.text(_named(one))}
    tx.log(house.body.id, "slack:minutes:copied", data)


def _in_the_way(house: MeetingFacts, copying: Copying | None) -> Finding | None:
    """Why there is nobody to whom these minutes could be copied now, or None."""
    if copying is None:
        return not_met(house.terms, "no-copies-wanted", "minutes")
    if copying.due is None:
        return not_met(house.terms, "minutes-not-approved", "minutes")
    if copying.missing:
        return None
    return not_met(house.terms, "copied-already" if copying.recipients else "nobody-to-copy-to", "minutes")


def _named(one: Recipient) -> str:
    return one.person or f"{one.name} <{one.email}>"


def release_minutes(tx: Transaction, command: ReleaseMinutes) -> MinutesReleased | Refusal:
    """Make the approved minutes available to the members: the channel gets them."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "minutes-release", house, command.act.person)
    if finding is None and house.sitting.minutes is not MinutesState.APPROVED:
        finding = not_met(house.terms, "minutes-not-approved", "minutes")
    if finding is None and house.sitting.released_at is not None:
        finding = not_met(house.terms, "minutes-released-already", "minutes")
    if finding is not None:
        return refuse_at(tx, "minutes-release", finding, house)

    house = change(tx, house, released_at=tx.now())
    tx.log(house.body.id, "slack:minutes:released", {"meeting": house.meeting.id})

    announce_at(tx, "minutes-released", house)
    return MinutesReleased(meeting=house.meeting.id)

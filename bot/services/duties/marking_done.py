"""Mark a duty as done or not needed, tell those who must know, and undo that."""

from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.schema.basics import Actor
from bot.rules.terms.parts import Terms
from bot.rules.terms.titles import titled
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import Role, check_role, not_met
from bot.services.duties.duty import Duty
from bot.services.duties.meeting_duties import ACCURACY, HELD, PAPERS, WRITE_UP
from bot.services.duties.tasks import missed_alike, to_be_said
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.body_roles import in_charge, members
from bot.services.participants.contacts import is_crowd
from bot.services.results.outcomes import APPROVAL
from bot.services.results.referrals import END, NOTICE
from bot.services.shared_writes.messages import notify_about_body, notify_channel, refresh_result
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body
from storage.facts.duties import DutyDone
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

SAID = "duty-said"

AHEAD = timedelta(days=366)
"""How far ahead of its deadline a duty may be marked as done."""
PERSONAL = frozenset({ACCURACY})
"""Duties that each owner marks as done separately."""
ALWAYS_NEEDED = frozenset({ACCURACY, APPROVAL, NOTICE, END})
"""Duties that cannot be marked as not needed, because later steps depend on them."""


def tell_of(tx: Transaction, body: Body, done: DutyDone, count: int) -> None:
    """Notify the Chair that a duty was marked as done, so that they can undo it.

    If the duty is owed to each member and has a note, notify the members too.
    """
    chairs, data = _list_undoers(tx, body), told_of(tx, body, done, count)
    for chair in chairs:
        if chair != done.person:
            notify_about_body(tx, SAID, body, chair, done.id, data=data)
    if done.note and _is_owed_to_members(tx.terms(body.terms), done):
        people = members(tx, body)
        if is_crowd(people):
            notify_channel(tx, SAID, body, done.id, data | {"to_read": True})
        for person in () if is_crowd(people) else people:
            if person not in (*chairs, done.person):
                notify_about_body(tx, SAID, body, person, done.id, data=data | {"to_read": True})


def _list_undoers(tx: Transaction, body: Body) -> tuple[str, ...]:
    officers = frozenset().union(*in_charge(tx, body.id, tx.terms(body.terms)))
    return list_acting_chairs(tx, body, may=officers.__contains__)


def _is_owed_to_members(terms: Terms, done: DutyDone) -> bool:
    """Return whether the terms say that the duty is owed to each member."""
    name = done.key.partition(":")[0]
    return any(duty.name == name and duty.to == Actor.MEMBER for duty in terms.duties)


def held_on(tx: Transaction, done: DutyDone) -> str:
    """Return the local date (ISO) of the meeting for a duty that is named by it, or "" for any other."""
    meeting = tx.meeting(done.key.split(":")[1]) if done.name in (PAPERS, HELD, WRITE_UP) else None
    return "" if meeting is None else day_of(meeting.held_at, ZoneInfo(meeting.zone)).isoformat()


def told_of(tx: Transaction, body: Body, done: DutyDone, count: int) -> dict[str, object]:
    """Build the message data for a notice that a duty was marked as done or not needed."""
    terms = tx.terms(body.terms)
    return {
        "held_on": held_on(tx, done),
        "needed": done.needed,
        "count": count,
        "done": done.id,
        "body": body.name,
        "name": done.name,
        "title": titled(terms, done.title),
        "due_on": done.due_on.isoformat(),
        "person": done.person,
        "note": done.note,
        "words": dict(terms.words),
    }


@dataclass(frozen=True, slots=True, kw_only=True)
class SayDutyDone:
    """Command to mark the duty with the key `duty` as done, or as not needed if `needed` is False.

    `note` says what was done, or why it is not needed. `alike` applies the same to every missed occurrence of the duty.
    """

    act: Act
    body: str
    duty: str
    note: str = ""
    needed: bool = True
    alike: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DutySaidDone:
    done: str
    body: str
    duty: str


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeBackDuty:
    """Command to undo the completion record whose ID is `done`."""

    act: Act
    done: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DutyTakenBack:
    done: str
    body: str
    duty: str


def say_duty_done(tx: Transaction, command: SayDutyDone) -> DutySaidDone | Refusal | FieldErrors:
    """Mark a duty as done or not needed, after checking the person's permission and their note."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    now = tx.now()
    markable = to_be_said(tx, body, now, now + AHEAD)
    duty = next((duty for duty in markable if duty.key == command.duty), None)
    finding = _check_can_mark(tx, body, duty)
    if finding is not None or duty is None:
        return refuse_in(tx, "duty", finding or _report_not_owed(tx, body), body=body.id)
    if not command.needed and duty.name in ALWAYS_NEEDED:
        return refuse_in(tx, "duty", not_met(tx.terms(body.terms), "duty-is-needed", "membership"), body=body.id)
    note = clean_text(command.note, lines=True)
    if (error := check_words(note, name="note", limit=REASON_LIMIT, required=not command.needed)) is not None:
        return FieldErrors(errors={"note": error})
    others = [missed for missed in missed_alike(duty, markable, now) if missed is not duty] if command.alike else []
    for missed in others:
        _record_done(tx, body, missed, note, now, needed=command.needed)
    done = settle_duty(tx, body, duty, note, at=now, needed=command.needed, count=len(others) + 1)
    return DutySaidDone(done=done.id, body=body.id, duty=duty.key)


def settle_duty(
    tx: Transaction,
    body: Body,
    one: Duty,
    note: str,
    *,
    at: datetime | None = None,
    needed: bool = True,
    count: int = 1,
) -> DutyDone:
    """Record a duty as done or not needed, notify the Chair and refresh whatever depends on it.

    `count` is the number of occurrences being marked together.
    """
    done = _record_done(tx, body, one, note, at or tx.now(), needed=needed)
    if one.name not in PERSONAL:
        tell_of(tx, body, done, count)
    _refresh_decision(tx, one.name, one.decision)
    return done


def _record_done(tx: Transaction, body: Body, duty: Duty, note: str, at: datetime, *, needed: bool) -> DutyDone:
    person = tx.act.person
    done = DutyDone(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        key=f"{duty.key}:{person}" if duty.name in PERSONAL else duty.key,
        name=duty.name,
        title=duty.title,
        due_on=duty.on,
        person=person,
        note=note,
        at=at,
        needed=needed,
    )
    tx.add(done)
    note_hash = tx.text(note) if note else None
    kind = "slack:duty:done" if needed else "slack:duty:not-needed"
    tx.log(body.id, kind, {"done": done.id, "duty": done.key, "due_on": duty.on.isoformat(), "note": note_hash})
    return done


def _refresh_decision(tx: Transaction, name: str, ident: str) -> None:
    """Refresh the decision's card and result if the duty is an approval, because both show approvals."""
    decision = tx.decision(ident) if name == APPROVAL else None
    if decision is not None:
        refresh_result(tx, decision)


def take_back_duty(tx: Transaction, command: TakeBackDuty) -> DutyTakenBack | Refusal:
    """Undo a duty's completion, along with any others marked at the same time, and notify the Chair."""
    before = tx.get(DutyDone, command.done)
    body = None if before is None else tx.lock_body(before.body)
    done = tx.get(DutyDone, command.done)
    if body is None or done is None:
        return refuse_unknown("no-such-duty")
    terms = tx.terms(body.terms)
    person = command.act.person
    finding = check_role("duty-undone", _get_roles(tx, body, frozenset({done.person})), terms)
    if finding is None and done.undone_at is not None:
        finding = not_met(terms, "duty-taken-back", "membership")
    if finding is not None:
        return refuse_in(tx, "duty", finding, body=body.id)
    now, together = tx.now(), said_together(tx, done)
    for record in together:
        tx.undo_duty(record.id, person, now)
        tx.log(body.id, "slack:duty:undone", {"done": record.id, "duty": record.key})
    _refresh_decision(tx, done.name, done.key.split(":")[1])
    for chair in frozenset().union(*in_charge(tx, body.id, terms)):
        notice = tx.message(make_key(SAID, done.id, chair))
        if notice is not None and not notice.data.get("to_read"):
            data = told_of(tx, body, done, len(together)) | {"undone": True}
            notify_about_body(tx, SAID, body, chair, done.id, data=data, anew=True)
    return DutyTakenBack(done=done.id, body=body.id, duty=done.key)


def said_together(tx: Transaction, done: DutyDone) -> tuple[DutyDone, ...]:
    """Return the completion records, not since undone, that were made in the same action as `done`."""
    standing = tx.duties_done(done.body, date.min)
    return tuple(record for record in standing if (record.person, record.at) == (done.person, done.at))


def _get_roles(tx: Transaction, body: Body, owing: frozenset[str]) -> frozenset[Role]:
    """Return the acting person's roles in relation to a duty with the given owners."""
    person = tx.act.person
    chairs, secretariat = in_charge(tx, body.id, tx.terms(body.terms))
    has_role = {Role.CHAIR: person in chairs, Role.SECRETARIAT: person in secretariat, Role.OWING: person in owing}
    return frozenset(role for role, applies in has_role.items() if applies)


def _check_can_mark(tx: Transaction, body: Body, duty: Duty | None) -> Finding | None:
    """Return the reason why the acting person cannot mark the duty as done, or None."""
    if duty is None:
        return _report_not_owed(tx, body)
    roles = _get_roles(tx, body, frozenset(duty.owners))
    if duty.name in (*PERSONAL, WRITE_UP):
        roles &= {Role.OWING}
    finding = check_role("duty-done", roles, tx.terms(body.terms))
    return None if finding is None else replace(finding, clause=duty.clause or finding.clause)


def _report_not_owed(tx: Transaction, body: Body) -> Finding:
    return not_met(tx.terms(body.terms), "duty-not-owed", "membership")

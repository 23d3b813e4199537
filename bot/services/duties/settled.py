"""Saying that a duty is done of which only a person can know, and taking that back where it was wrong."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import TYPE_CHECKING

from bot.services.agenda.coming import update_agendas
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import notify_about_body, refresh_card, refresh_result
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.common.roles import Role
from bot.services.duties.around_meetings import ACCURACY
from bot.services.duties.owed import missed_alike, to_be_said
from bot.services.duties.telling import SAID, tell_of, told_of
from bot.services.people.in_body import those_presiding
from bot.services.people.places import in_charge
from bot.services.record.approvals import APPROVAL
from bot.services.record.dispute_stage import END, NOTICE
from storage.facts import Act
from storage.facts.duties import DutyDone
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.findings import Finding, Refusal
    from bot.services.duties.duty import Duty
    from storage.facts import Body
    from storage.transaction import Transaction

AHEAD = timedelta(days=366)
"""A duty may be done so long before it is due."""
PERSONAL = frozenset({ACCURACY})
"""Each of those who owe it says so for themselves."""
ALWAYS_NEEDED = frozenset({ACCURACY, APPROVAL, NOTICE, END})
"""What follows from these rests on their being done: nobody can say that they are not needed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SayDutyDone:
    """`duty`: its key; `note`: what was done, or a link to it; or why it is not needed any longer (`needed` False).

    `alike`: the same is said of all that was missed of its kind.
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
    """`done`: what was said."""

    act: Act
    done: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DutyTakenBack:
    done: str
    body: str
    duty: str


def say_duty_done(tx: Transaction, command: SayDutyDone) -> DutySaidDone | Refusal | FieldErrors:
    """Record who says what became of a duty, when, and with what; from then on nobody is asked for it."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    now = tx.now()
    sayable = to_be_said(tx, body, now, now + AHEAD)
    one = next((one for one in sayable if one.key == command.duty), None)
    finding = _not_to_say(tx, body, one)
    if finding is not None or one is None:
        return refuse_in(tx, "duty", finding or _not_owed(tx, body), body=body.id)
    if not command.needed and one.name in ALWAYS_NEEDED:
        return refuse_in(tx, "duty", not_met(tx.terms(body.terms), "duty-is-needed", "membership"), body=body.id)
    note = clean_text(command.note, lines=True)
    if (wrong := check_words(note, name="note", limit=REASON_LIMIT, required=not command.needed)) is not None:
        return FieldErrors(errors={"note": wrong})
    others = [other for other in missed_alike(one, sayable, now) if other is not one] if command.alike else []
    for other in others:
        _keep(tx, body, other, note, now, needed=command.needed)
    done = settle_duty(tx, body, one, note, at=now, needed=command.needed, count=len(others) + 1)
    return DutySaidDone(done=done.id, body=body.id, duty=one.key)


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
    """Keep what whoever acts says of a duty, and tell whoever presides. `count`: of how many of its kind it is said."""
    done = _keep(tx, body, one, note, at or tx.now(), needed=needed)
    if one.name not in PERSONAL:
        tell_of(tx, body, done, count)
    _redraw(tx, one.name, one.decision)
    if one.name == END:
        update_agendas(tx, body.id)
    return done


def _keep(tx: Transaction, body: Body, one: Duty, note: str, at: datetime, *, needed: bool) -> DutyDone:
    person = tx.act.person
    done = DutyDone(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        key=f"{one.key}:{person}" if one.name in PERSONAL else one.key,
        name=one.name,
        title=one.title,
        due_on=one.on,
        person=person,
        note=note,
        at=at,
        needed=needed,
    )
    tx.add_duty_done(done)
    said = tx.text(note) if note else None
    kind = "slack:duty:done" if needed else "slack:duty:not-needed"
    tx.log(body.id, kind, {"done": done.id, "duty": done.key, "due_on": one.on.isoformat(), "note": said})
    return done


def _redraw(tx: Transaction, name: str, ident: str) -> None:
    """What may be carried out, now that every organisation agreed, or not yet, stands in the result."""
    decision = tx.decision(ident) if name == APPROVAL else None
    if decision is not None:
        refresh_card(tx, decision)
        refresh_result(tx, decision)


def take_back_duty(tx: Transaction, command: TakeBackDuty) -> DutyTakenBack | Refusal:
    """Record that it was not done after all: it is owed again, as if nothing had been said."""
    before = tx.duty_done(command.done)
    body = None if before is None else tx.lock_body(before.body)
    done = tx.duty_done(command.done)
    if body is None or done is None:
        return refuse_unknown("no-such-duty")
    terms = tx.terms(body.terms)
    person = command.act.person
    finding = check_role("duty-undone", _roles(tx, body, frozenset({done.person})), terms)
    if finding is None and done.undone_at is not None:
        finding = not_met(terms, "duty-taken-back", "membership")
    if finding is not None:
        return refuse_in(tx, "duty", finding, body=body.id)
    now, together = tx.now(), said_together(tx, done)
    for one in together:
        tx.undo_duty(one.id, person, now)
        tx.log(body.id, "slack:duty:undone", {"done": one.id, "duty": one.key})
    _redraw(tx, done.name, done.key.split(":")[1])
    if done.name == END:
        update_agendas(tx, body.id)
    for chair in those_presiding(tx, body):
        if chair != done.person:
            told = told_of(tx, body, done, len(together)) | {"undone": True}
            notify_about_body(tx, SAID, body, chair, done.id, data=told, anew=True)
    return DutyTakenBack(done=done.id, body=body.id, duty=done.key)


def said_together(tx: Transaction, done: DutyDone) -> tuple[DutyDone, ...]:
    """All duties of which the same was said in one act, while it stands."""
    standing = tx.duties_done(done.body, date.min)
    return tuple(one for one in standing if (one.person, one.at) == (done.person, done.at))


def _roles(tx: Transaction, body: Body, owing: frozenset[str]) -> frozenset[Role]:
    """The roles of whoever acts, towards a duty that these people owe."""
    person = tx.act.person
    chairs, secretariat = in_charge(tx, body.id, tx.terms(body.terms))
    is_so = {Role.CHAIR: person in chairs, Role.SECRETARIAT: person in secretariat, Role.OWING: person in owing}
    return frozenset(role for role, so in is_so.items() if so)


def _not_to_say(tx: Transaction, body: Body, one: Duty | None) -> Finding | None:
    """Why this person cannot say it of this duty now, or None."""
    if one is None:
        return _not_owed(tx, body)
    roles = _roles(tx, body, frozenset(one.owners))
    if one.name in PERSONAL:
        roles &= {Role.OWING}
    finding = check_role("duty-done", roles, tx.terms(body.terms))
    return None if finding is None else replace(finding, clause=one.clause or finding.clause)


def _not_owed(tx: Transaction, body: Body) -> Finding:
    return not_met(tx.terms(body.terms), "duty-not-owed", "membership")

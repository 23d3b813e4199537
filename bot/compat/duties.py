"""Old calls about duties, including the first release's separate list of what waits for a person."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime
from typing import Any

from bot.compat.calls import old_constructor_of, old_form_of, with_old_parameter
from bot.compat.constants import INTEREST_ACTS, MEETING_BUTTONS, SETUP_ACTS
from bot.rules.days.ladder import Ladder, RungKind
from bot.services.common.to_rule import ToRule
from bot.services.duties.around_meetings import after as current_after
from bot.services.duties.around_meetings import apologies_cover as current_apologies_cover
from bot.services.duties.around_meetings import before as current_before
from bot.services.duties.around_meetings import chair_cover as current_chair_cover
from bot.services.duties.calendar import by_calendar as current_by_calendar
from bot.services.duties.calendar import dated as current_dated
from bot.services.duties.closed_decisions import on_closed as current_on_closed
from bot.services.duties.duty import NO_DAY, Duty
from bot.services.duties.duty import line_of as current_line_of
from bot.services.duties.home import HomeBrief as CurrentHomeBrief
from bot.services.duties.lists import DutyLine, duties_at_home
from bot.services.duties.meetings import by_meetings as current_by_meetings
from bot.services.duties.names import SETTLED_BY
from bot.services.duties.offers import on_offers as current_on_offers
from bot.services.duties.open_decisions import on_open as current_on_open
from bot.services.duties.people import about_people as current_about_people
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_notices import name_day_before
from bot.services.reminders.own_messages import REQUESTS
from bot.text import HOME_ZONE
from storage.facts import Body, DecisionState
from storage.facts.digests import ToldLine
from storage.message_keys import make_key
from storage.transaction import Transaction

about_people = with_old_parameter(current_about_people, "ground", "here")
after = with_old_parameter(current_after, "ground", "here")
apologies_cover = with_old_parameter(current_apologies_cover, "ground", "here")
before = with_old_parameter(current_before, "ground", "here")
by_calendar = with_old_parameter(current_by_calendar, "ground", "here")
by_meetings = with_old_parameter(current_by_meetings, "ground", "here")
chair_cover = with_old_parameter(current_chair_cover, "ground", "here")
dated = with_old_parameter(current_dated, "ground", "here")
on_closed = with_old_parameter(current_on_closed, "ground", "here")
on_offers = with_old_parameter(current_on_offers, "ground", "here")
on_open = with_old_parameter(current_on_open, "ground", "here")

_MANDATE_ACTS = ("answer-mandate", "answer-mandate-proxy")
_YEARLY_ACTS = ("confirm-membership", "confirm-declarations")
_OLD_ACTS = (
    *("vote", "consent", "consent-or-block", "move-to-vote", "sign", "rule-on-conflict", "answer-nomination"),
    *("answer-proxy", "vote-proxy", "casting", "confirm", "ratify", *MEETING_BUTTONS, *_MANDATE_ACTS),
    *(*INTEREST_ACTS, *SETUP_ACTS),
)
"""The task types of the first release, in the order in which it listed them."""

ASKED_IN = {name: make_key(kind, f"{{{field}}}") for name, (kind, field) in REQUESTS.items()}


@dataclass(frozen=True, slots=True, kw_only=True)
class _DutyWithDeclarer(Duty):
    declared_by: str = ""
    seat: str = ""


@old_constructor_of(Duty)
def Owed(**fields: Any) -> Duty:
    return _DutyWithDeclarer(**fields)


@old_form_of(current_line_of)
def line_of(owed: Duty, *, team: str, person: str, day: date, kind: RungKind) -> ToldLine:
    """Build the line with the value of `late` that lines stored by the first release have."""
    return current_line_of(owed, team=team, person=person, day=day, kind=kind, late=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class Waits:
    """A pending task in the first release's form. `act` is its type, and `id` identifies what needs an answer."""

    act: str
    ref: str
    title: str
    body: Body
    decision: str = ""
    closes_at: datetime | None = None
    id: str = ""
    amount_pence: int | None = None
    text: str = ""
    to_rule: ToRule | None = None
    held_at: datetime | None = None


def to_duty(wait: Waits | Duty) -> Duty:
    """Convert a `Waits` to the duty that the views now render."""
    if isinstance(wait, Duty):
        return wait
    due = wait.closes_at or NO_DAY
    name = next(name for name in (wait.act, *reversed([*SETTLED_BY])) if wait.act in SETTLED_BY.get(name, ()))
    shared = {field: getattr(wait, field) for field in ("act", "ref", "title", "decision", "text", "amount_pence")}
    return Duty(
        key=f"{name}:{wait.id or wait.decision}", name=name, body=wait.body.id, subject=wait.id or wait.decision,
        due=due, on=due.date(), since=datetime.min.replace(tzinfo=UTC), clause="", owners=(), ladder=Ladder(),
        to_rule=wait.to_rule, held_at=wait.held_at, zone=HOME_ZONE, **shared,
    )  # fmt: skip


def _to_wait(tx: Transaction, line: DutyLine) -> Waits:
    duty, body = line.owed, line.body
    act = "rule-on-conflict" if duty.act == "rule-after-close" else duty.act
    wait = Waits(act=act, ref=body.key, title=body.name, body=body, id=duty.subject or body.id)
    if duty.decision and (decision := tx.decision(duty.decision)):
        return replace(
            wait, decision=decision.id, ref=decision.ref, title=decision.title, text=decision.text,
            id="" if duty.subject == decision.id else duty.subject, amount_pence=decision.amount_pence,
            closes_at=decision.closes_at if decision.state is DecisionState.OPEN else None, to_rule=duty.to_rule,
        )  # fmt: skip
    if act in _MANDATE_ACTS and (mandate := tx.mandate(wait.id)):
        return replace(wait, title=f"{body.name}, {tx.terms(body.terms).seat(mandate.seat).title}")
    if act in MEETING_BUTTONS or act == "rule-on-item":
        meeting = tx.meeting(wait.id)
        return replace(
            wait, ref=body.name, title=meeting.kind if meeting else duty.title,
            closes_at=duty.held_at if act in {"meeting-agenda", "meeting-stand-down"} else None,
            held_at=duty.held_at if act == "meeting-minutes" else None,
        )  # fmt: skip
    return wait


def _list_waits(tx: Transaction, person: str, now: datetime, acts: Collection[str]) -> tuple[Waits, ...]:
    waits = (_to_wait(tx, line) for line in duties_at_home(tx, person, now) if line.owed.since is not None)
    return tuple(wait for wait in waits if wait.act in acts)


def waits_of(tx: Transaction, person: str, now: datetime) -> tuple[Waits, ...]:
    """List everything that waits for a person: decisions first, by deadline."""
    waits = sorted(_list_waits(tx, person, now, _OLD_ACTS), key=lambda wait: _OLD_ACTS.index(wait.act))
    return tuple(sorted(waits, key=lambda wait: (wait.decision and wait.closes_at) or NO_DAY))


def meeting_waits(tx: Transaction, person: str, now: datetime) -> tuple[Waits, ...]:
    return _list_waits(tx, person, now, MEETING_BUTTONS)


def mandate_waits(tx: Transaction, person: str) -> tuple[Waits, ...]:
    return _list_waits(tx, person, tx.now(), _MANDATE_ACTS)


def yearly_waits(tx: Transaction, person: str) -> tuple[Waits, ...]:
    return _list_waits(tx, person, tx.now(), _YEARLY_ACTS)


def first_waits(tx: Transaction, person: str) -> tuple[Waits, ...]:
    return _list_waits(tx, person, tx.now(), ("declare-first",))


def item_waits(tx: Transaction, person: str) -> tuple[Waits, ...]:
    return _list_waits(tx, person, tx.now(), ("rule-on-item",))


def founding_waits(tx: Transaction, person: str) -> tuple[Waits, ...]:
    return _list_waits(tx, person, tx.now(), SETUP_ACTS)


@old_constructor_of(CurrentHomeBrief)
def HomeBrief(*, waits: tuple[Waits, ...], duties: tuple[DutyLine, ...] = (), **fields: Any) -> CurrentHomeBrief:
    lines = (DutyLine(owed=to_duty(wait), body=wait.body, late=False, mine=True) for wait in waits)
    return CurrentHomeBrief(duties=(*lines, *duties), **fields)


def day_before(tx: Transaction, house: MeetingFacts) -> str:
    return make_key("meeting-tomorrow", name_day_before(tx, house))

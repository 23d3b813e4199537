"""Moving a called meeting to another day, with the notice that the terms ask for, counted anew; everybody is told."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.calendar.notice import check_notice, earliest
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.links import PLACE_LIMIT, links_typed
from bot.services.agenda.coming import update_agendas
from bot.services.agenda.invitations import retell_invited
from bot.services.common.fields import REASON_LIMIT, Deadline, FieldErrors, check_words, clean_text
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase
from bot.services.meetings.calling import changed_clock, chosen_moment, may_call, wrong_date
from bot.services.people.at_meeting import (
    announce_at,
    change,
    days_off,
    load_meeting,
    out_of_phase,
    refuse_at,
    tell_at,
)
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_notices import noticed, take_back_notice
from bot.services.record.ratification_meetings import has_answered, name_next_meeting
from storage.facts import Act
from storage.facts.around_meetings import Moving
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveMeeting:
    """A form as filled in. `date` and `time`: by the clocks of the terms; an empty `place` leaves it as it is.

    `which`: of two equal times in the night in which clocks go back, `first` or `second`.
    """

    act: Act
    meeting: str
    date: str = ""
    time: str = ""
    which: str = ""
    place: str = ""
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingMoved:
    meeting: str
    was: str
    held_at: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MovingQuery:
    """What the form shows; `date` and `time` as entered so far."""

    act: Act
    meeting: str
    date: str = ""
    time: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MovingBrief:
    """What the terms make of another day. `refusal`: why whoever asks cannot move it; `earliest`: a local day."""

    meeting: Meeting
    body: Body
    terms: Terms
    place: str
    refusal: Finding | None
    notice: Finding | None
    earliest: date | None
    clock: Finding | None = None
    """That the time chosen does not exist that night, or comes twice."""


def moving(tx: Transaction, query: MovingQuery) -> MovingBrief | None:
    """What the form for moving a meeting shows; None where there is no such meeting."""
    house = load_meeting(tx, query.meeting, lock=False)
    if house is None:
        return None
    now = tx.now()
    held = chosen_moment(house.terms, query.date, query.time or "12:00")
    off = days_off(house.terms, now)
    kind = house.meeting.kind
    notice = None
    if query.date and isinstance(held, Deadline):
        given = _given(tx, house, held)
        notice = check_notice(house.terms, kind=kind, given=given, held=held.instant, holidays=off)
    return MovingBrief(
        meeting=house.meeting,
        body=house.body,
        terms=house.terms,
        place=house.sitting.place,
        refusal=why_not_move(tx, house),
        notice=notice,
        earliest=earliest(house.terms, kind=kind, given=now, holidays=off),
        clock=changed_clock(held) if query.time else None,
    )


def why_not_move(tx: Transaction, house: MeetingFacts) -> Finding | None:
    """Why whoever acts cannot move this meeting now, or None: they must be able to call one, and it lies ahead."""
    finding = may_call(tx, house.body, house.terms, house.meeting.kind, house.sitting.matters or "?")
    if not finding.met:
        return finding
    settled = out_of_phase(house, Phase.AHEAD) or has_answered(tx, house.terms, house.meeting)
    return settled or _anothers(house, tx.act.person)


def _anothers(house: MeetingFacts, person: str) -> Finding | None:
    """A meeting called for matters that it names is moved by the member who called it, while they are one."""
    caller, kind = house.sitting.called_by, house.terms.meetings.kinds[house.meeting.kind]
    if not kind.names_matters or caller == person or caller not in house.holders.values():
        return None
    return Finding(code="not-the-caller", clause=kind.clause, met=False, reading=kind.reading)


def _given(tx: Transaction, house: MeetingFacts, held: Deadline | Finding) -> datetime:
    """When the notice was given that counts: now, or before, where the meeting is only held later on its day."""
    now, was, zone = tx.now(), house.meeting.held_at, ZoneInfo(house.terms.time_zone)
    if not isinstance(held, Deadline) or held.instant <= max(was, now):
        return now
    if held.instant.astimezone(zone).date() != was.astimezone(zone).date():
        return now
    return house.sitting.called_at if house.sitting.called_by else tx.adopted_at(house.body.id) or now


def move_meeting(tx: Transaction, command: MoveMeeting) -> MeetingMoved | Refusal | FieldErrors:
    """Move a meeting: notice is given anew, now. Its agenda, apologies, guests and what was declared go with it."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = why_not_move(tx, house)
    if finding is not None:
        return refuse_at(tx, "meeting-moving", finding, house)
    held = chosen_moment(house.terms, command.date, command.time, command.which)
    place, reason = clean_text(links_typed(command.place)), clean_text(command.reason, lines=True)
    given = _given(tx, house, held)
    errors = wrong_date(house.terms, house.meeting.kind, held, given)
    if isinstance(held, Deadline) and held.instant == house.meeting.held_at:
        same = not_met(house.terms, "moved-nowhere", "meeting", held_at=house.meeting.held_at.isoformat())
        errors = {"date": same}
    for name, wrong in (
        ("place", check_words(place, name="note", limit=PLACE_LIMIT, required=False)),
        ("reason", check_words(reason, name="reason", limit=REASON_LIMIT)),
    ):
        if wrong is not None:
            errors[name] = wrong
    if errors or isinstance(held, Finding):
        return FieldErrors(errors=errors)

    was = house.meeting.held_at
    _move(tx, house, held.instant, place or house.sitting.place, reason, given)
    return MeetingMoved(meeting=house.meeting.id, was=was.isoformat(), held_at=held.instant.isoformat())


def _move(tx: Transaction, house: MeetingFacts, held: datetime, place: str, reason: str, given: datetime) -> None:  # noqa: PLR0917 - what one form holds
    """Keep the new day, and tell everybody; what was sent before is drawn anew."""
    ident = tx.new_id()
    moved = Moving(
        team=house.meeting.team,
        id=ident,
        meeting=house.meeting.id,
        was=house.meeting.held_at,
        held=held,
        moved_by=tx.act.person,
        reason=reason,
        at=tx.now(),
    )
    given_before = bool(house.sitting.called_by)
    tx.move_meeting(house.meeting.id, held)
    tx.add_moving(moved)
    house = change(tx, house, called_by=tx.act.person, called_at=given, place=place)
    house = replace(house, meeting=replace(house.meeting, held_at=held))
    data = {"meeting": house.meeting.id, "was": moved.was.isoformat(), "held_at": held.isoformat()}
    tx.log(house.body.id, "slack:meeting:moved", {**data, "reason": tx.text(reason)})
    if given_before:
        take_back_notice(tx, house)
    announce_at(tx, "meeting-moved", house, ident, moving=ident)
    guests = [one.person for one in tx.invitations(house.meeting.id)]
    for person in dict.fromkeys((*noticed(tx, house), *guests)):
        tell_at(tx, "meeting-moved", house, person, ident, moving=ident)
    for item in {one.item for one in tx.invitations(house.meeting.id)}:
        retell_invited(tx, house, item)
    update_agendas(tx, house.body.id)
    name_next_meeting(tx, house.body.id)

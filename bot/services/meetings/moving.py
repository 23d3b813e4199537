"""The form that changes a meeting's date, time or venue. A new date or time has its notice period checked again."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.calendar.notice import check_notice, earliest
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.links import PLACE_LIMIT, links_typed
from bot.services.alternates.mandate_messages import restore_cover_messages
from bot.services.common.fields import REASON_LIMIT, Deadline, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase
from bot.services.meetings.calling import changed_clock, chosen_moment, may_call, wrong_date
from bot.services.meetings.consent import (
    announce_consent,
    check_reported_consent,
    list_who_can_consent,
)
from bot.services.meetings.moved_absences import follow_deputies, move_apologies
from bot.services.meetings.venue import VenueChanged, change_venue, check_may_change_venue
from bot.services.people.at_meeting import days_off, load_meeting, out_of_phase
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_messages import announce_at, tell_at
from bot.services.people.meeting_notices import list_told_of_changes
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.short_notice import map_members, read_short_notice
from bot.services.people.sitting_changes import change
from bot.services.record.outdated_notices import name_next_meeting
from bot.services.record.ratification_meetings import has_answered
from storage.facts import Act, Meeting
from storage.facts.around_meetings import Moving
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveMeeting:
    """The form for moving a meeting, as submitted. An empty `place` keeps the current one.

    If `date` and `time` are both empty or both unchanged, only the venue changes.

    `date` and `time` are in the committee's time zone. `which` is `first` or `second`, for a time that occurs twice
    when the clocks go back.
    """

    act: Act
    meeting: str
    date: str = ""
    time: str = ""
    which: str = ""
    place: str = ""
    reason: str = ""
    consent: tuple[str, ...] = ()
    """The members who have agreed to short notice of the new date."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingMoved:
    meeting: str
    was: str
    held_at: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MovingQuery:
    """The current state of the form for moving a meeting, with `date` and `time` as entered so far."""

    act: Act
    meeting: str
    date: str = ""
    time: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MovingBrief:
    """The read model for the form that moves a meeting.

    `refusal` says why the user cannot move it, and `earliest` is the first local date with enough notice.
    """

    meeting: Meeting
    body: Body
    terms: Terms
    place: str
    refusal: Finding | None
    notice: Finding | None
    earliest: date | None
    clock: Finding | None = None
    """Set if a clock change skips or repeats the chosen time."""
    can_consent: tuple[tuple[str, str], ...] = ()
    """The members' IDs and names, if the notice is short and their consent could allow that."""
    is_venue_only: bool = False
    """Whether the user can change the venue but not the date."""
    date_refusal: Finding | None = None
    """Why they can't change the date, if `is_venue_only`."""


def moving(tx: Transaction, query: MovingQuery) -> MovingBrief | None:
    """Return the data for the form that moves a meeting, or None if there is no such meeting."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None:
        return None
    now = tx.now()
    chosen = chosen_moment(meeting.terms, query.date, query.time or "12:00")
    holidays = days_off(meeting.terms, now)
    kind = meeting.meeting.kind
    notice, refusal = None, why_not_move(tx, meeting)
    is_venue_only = refusal is not None and check_may_change_venue(tx, meeting) is None
    keeps_date = _keeps_date(meeting, query.date, query.time)
    if query.date and isinstance(chosen, Deadline) and not keeps_date:
        notice_at = _get_notice_time(tx, meeting, chosen)
        notice = check_notice(meeting.terms, kind=kind, given=notice_at, held=chosen.instant, holidays=holidays)
        notice = _find_standing_consent(tx, meeting, chosen) or notice
    return MovingBrief(
        meeting=meeting.meeting,
        body=meeting.body,
        terms=meeting.terms,
        place=meeting.sitting.place,
        refusal=None if is_venue_only else refusal,
        is_venue_only=is_venue_only,
        date_refusal=(_check_is_movable(tx, meeting) or refusal) if is_venue_only else None,
        notice=notice,
        earliest=earliest(meeting.terms, kind=kind, given=now, holidays=holidays),
        clock=changed_clock(chosen) if query.time else None,
        can_consent=list_who_can_consent(tx, meeting.body.id, meeting.terms, kind, notice),
    )


def why_not_move(tx: Transaction, house: MeetingFacts) -> Finding | None:
    """Return why the acting user cannot move the meeting, or None.

    They must be allowed to call such a meeting, and it must not have taken place.
    """
    finding = may_call(tx, house.body, house.terms, house.meeting.kind, house.sitting.matters or "?")
    return _check_is_movable(tx, house) if finding.met else finding


def _check_is_movable(tx: Transaction, house: MeetingFacts) -> Finding | None:
    """Return why the acting user could not move this meeting even if they may call one, or None."""
    if house.sitting.outside_notice is not None:
        return not_met(house.terms, "meeting-entered-afterwards", "meeting")
    settled = out_of_phase(house, Phase.AHEAD) or has_answered(tx, house.terms, house.meeting)
    return settled or _check_is_caller(house, tx.act.person)


def _keeps_date(meeting: MeetingFacts, day: str, time: str, which: str = "") -> bool:
    """Return whether a form gives no date and time, or the meeting's own."""
    held_at, chosen = meeting.meeting.held_at, chosen_moment(meeting.terms, day, time, which)
    if isinstance(chosen, Deadline):
        return chosen.instant == held_at
    local = held_at.astimezone(ZoneInfo(meeting.terms.time_zone))  # The clocks may repeat the meeting's own time.
    return (day, time) in {("", ""), (f"{local:%Y-%m-%d}", f"{local:%H:%M}")}


def _check_is_caller(meeting: MeetingFacts, person: str) -> Finding | None:
    """Return a finding if the meeting is limited to named matters and another current member called it."""
    caller, kind = meeting.sitting.called_by, meeting.terms.meetings.kinds[meeting.meeting.kind]
    if not kind.names_matters or caller == person or caller not in meeting.holders.values():
        return None
    return Finding(code="not-the-caller", clause=kind.clause, met=False, reading=kind.reading)


def _get_notice_time(tx: Transaction, meeting: MeetingFacts, chosen: Deadline | Finding) -> datetime:
    """Return the time from which notice counts: now, unless the meeting only moves to later on the same day."""
    now = tx.now()
    if not _is_later_that_day(meeting, chosen, now):
        return now
    return meeting.sitting.called_at if meeting.sitting.called_by else tx.adopted_at(meeting.body.id) or now


def _is_later_that_day(meeting: MeetingFacts, chosen: Deadline | Finding, now: datetime) -> bool:
    was, zone = meeting.meeting.held_at, ZoneInfo(meeting.terms.time_zone)
    if not isinstance(chosen, Deadline) or chosen.instant <= max(was, now):
        return False
    return chosen.instant.astimezone(zone).date() == was.astimezone(zone).date()


def move_meeting(tx: Transaction, command: MoveMeeting) -> MeetingMoved | VenueChanged | Refusal | FieldErrors:
    """Move a meeting and give fresh notice, or change only its venue.

    It keeps its agenda, apologies, guests and declarations.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = why_not_move(tx, meeting)
    if _keeps_date(meeting, command.date, command.time, command.which):
        return _change_only_venue(tx, meeting, command, may_move=finding is None)
    if finding is not None:
        return refuse_at(tx, "meeting-moving", finding, meeting)
    chosen = chosen_moment(meeting.terms, command.date, command.time, command.which)
    place, reason = clean_text(links_typed(command.place)), clean_text(command.reason, lines=True)
    notice_at = _get_notice_time(tx, meeting, chosen)
    errors, consent = _check_new_date(tx, meeting, chosen, notice_at, command.consent)
    for name, error in (
        ("place", check_words(place, name="note", limit=PLACE_LIMIT, required=False)),
        ("reason", check_words(reason, name="reason", limit=REASON_LIMIT, required=False)),
    ):
        if error is not None:
            errors[name] = error
    if errors or isinstance(chosen, Finding):
        return FieldErrors(errors=errors)

    was = meeting.meeting.held_at
    meeting = replace(meeting, sitting=replace(meeting.sitting, consent=consent))
    meeting = _apply_move(tx, meeting, chosen.instant, place or meeting.sitting.place, reason, notice_at)
    if command.consent:
        announce_consent(tx, meeting)
    return MeetingMoved(meeting=meeting.meeting.id, was=was.isoformat(), held_at=chosen.instant.isoformat())


def _change_only_venue(
    tx: Transaction, meeting: MeetingFacts, command: MoveMeeting, *, may_move: bool
) -> VenueChanged | Refusal | FieldErrors:
    if not may_move and (finding := check_may_change_venue(tx, meeting)) is not None:
        return refuse_at(tx, "venue", finding, meeting)
    place, reason = clean_text(links_typed(command.place)), clean_text(command.reason, lines=True)
    if place in ("", meeting.sitting.place):
        if may_move:
            held_at = meeting.meeting.held_at.isoformat()
            return FieldErrors(errors={"date": not_met(meeting.terms, "moved-nowhere", "meeting", held_at=held_at)})
        return FieldErrors(errors={"place": Finding(code="venue-unchanged", met=False, reading="entry")})
    errors = {
        "place": check_words(place, name="note", limit=PLACE_LIMIT),
        "reason": check_words(reason, name="reason", limit=REASON_LIMIT, required=False),
    }
    return wrong_fields(errors) or change_venue(tx, meeting, place, reason)


def _find_standing_consent(tx: Transaction, meeting: MeetingFacts, chosen: Deadline | Finding) -> Finding | None:
    """Return the finding that a meeting has enough consent, if its notice period doesn't restart. Otherwise None."""
    short = read_short_notice(tx, meeting) if _is_later_that_day(meeting, chosen, tx.now()) else None
    return short.finding if short is not None and short.finding.met else None


def _check_new_date(
    tx: Transaction, meeting: MeetingFacts, chosen: Deadline | Finding, notice_at: datetime, people: tuple[str, ...]
) -> tuple[dict[str, Finding], str | None]:
    """Return the errors in the new date, and the consent on which it relies if its notice is short."""
    terms, kind = meeting.terms, meeting.meeting.kind
    errors = wrong_date(terms, kind, chosen, notice_at)
    if errors and _find_standing_consent(tx, meeting, chosen) is not None:
        return {}, meeting.sitting.consent
    return check_reported_consent(terms, kind, errors, map_members(tx, meeting.body.id, terms, notice_at), people)


def _apply_move(  # noqa: PLR0917 - the fields of one form
    tx: Transaction, meeting: MeetingFacts, held_at: datetime, place: str, reason: str, notice_at: datetime
) -> MeetingFacts:
    """Store the new date, notify everyone, and update the messages that were sent earlier."""
    move_id = tx.new_id()
    moved = Moving(
        team=meeting.meeting.team,
        id=move_id,
        meeting=meeting.meeting.id,
        was=meeting.meeting.held_at,
        held=held_at,
        moved_by=tx.act.person,
        reason=reason,
        at=tx.now(),
    )
    tx.update(Meeting, meeting.meeting.id, held_at=held_at)
    tx.redate_messages(meeting.meeting.id, held_at)
    tx.add(moved)
    meeting = change(
        tx, meeting, called_by=tx.act.person, called_at=notice_at, place=place, consent=meeting.sitting.consent
    )
    meeting = replace(meeting, meeting=replace(meeting.meeting, held_at=held_at))
    data = {"meeting": meeting.meeting.id, "was": moved.was.isoformat(), "held_at": held_at.isoformat()}
    tx.log(meeting.body.id, "slack:meeting:moved", {**data, "reason": tx.text(reason)})
    restore_cover_messages(tx, meeting.body, meeting.meeting.id)
    before = replace(meeting.meeting, held_at=moved.was)
    move_apologies(tx, meeting, before)
    announce_at(tx, "meeting-moved", meeting, move_id, moving=move_id)
    for person in list_told_of_changes(tx, meeting):
        tell_at(tx, "meeting-moved", meeting, person, move_id, moving=move_id)
    name_next_meeting(tx, meeting.body.id)
    follow_deputies(tx, meeting, before)
    return meeting

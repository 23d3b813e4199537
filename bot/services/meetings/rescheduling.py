"""Change a meeting's date, time or venue, or cancel it.

A new date or time has its notice checked again, and apologies and cover follow it. Cancelling needs the agreement of
everyone whom the terms name.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.calendar.notice import check_notice, earliest
from bot.rules.conduct.meetings import may_stand_down, sets_agenda, stands_down
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.text import PLACE_LIMIT, links_typed
from bot.rules.terms.parts import Terms
from bot.services.agenda.adding_items import agenda_waits_for
from bot.services.agenda.agreement_requests import (
    ask_setter,
    asked_about,
    get_change_time,
    has_unagreed_changes,
    proposed,
    setters,
)
from bot.services.agenda.automatic_items import update_agendas
from bot.services.agenda.items import announce_carried_rulings
from bot.services.alternates.cover import settle_cover, tell_of_meeting
from bot.services.alternates.messages import follow_move, restore_cover_messages, retire_past_cover, set_apologies_sent
from bot.services.checks.fields import REASON_LIMIT, Deadline, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.checks.permissions import Phase, not_met
from bot.services.decisions.outdated_notices import name_next_meeting
from bot.services.meetings.apologies import sent_apologies
from bot.services.meetings.attendance import note
from bot.services.meetings.calling import changed_clock, chosen_moment, may_call, wrong_date
from bot.services.meetings.notice import announce_consent, check_reported_consent, list_who_can_consent
from bot.services.participants.cover import MEETING_LENGTH, find_away, list_meeting_cover
from bot.services.participants.meeting_facts import MeetingFacts, dispersed, has_day_passed
from bot.services.participants.meeting_roles import (
    add_deputies,
    days_off,
    find_excused_setters,
    list_agreeing_seats,
    load_meeting,
    out_of_phase,
    unfit_at,
)
from bot.services.participants.short_notice import map_members, read_short_notice
from bot.services.results.ratification_meetings import has_answered
from bot.services.shared_writes.meeting_messages import (
    announce_at,
    list_told_of_changes,
    retell_at,
    send_missed_agenda,
    tell_at,
)
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import (
    Act,
    Agreement,
    Appointment,
    Body,
    Consent,
    MandateKind,
    Meeting,
    PlaceKind,
    PresenceState,
    SittingState,
)
from storage.facts.around_meetings import Moving
from storage.message_keys import make_key, name_agenda
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VenueChanged:
    meeting: str
    held_at: str
    is_announced: bool
    """False if the meeting is already over."""


def check_may_change_venue(tx: Transaction, meeting: MeetingFacts) -> Finding | None:
    """Return why the acting user cannot change the venue as an officer, or None."""
    return unfit_at(tx, "venue", meeting, tx.act.person) or has_answered(tx, meeting.terms, meeting.meeting)


def change_venue(tx: Transaction, meeting: MeetingFacts, place: str, reason: str) -> VenueChanged:
    """Store a venue that has been checked, announce it, and correct the messages that gave the old one."""
    ident, held_at, now = meeting.meeting.id, meeting.meeting.held_at, tx.now()
    meeting = change(tx, meeting, place=place, called_at=meeting.sitting.called_at if meeting.stored else now)
    fact = Moving(
        team=tx.team, id=tx.new_id(), meeting=ident, was=held_at, held=held_at, moved_by=tx.act.person, reason=reason,
        at=now,
    )  # fmt: skip
    tx.add(fact)
    data = {"meeting": ident, "place": tx.text(place), "reason": tx.text(reason) if reason else None}
    tx.log(meeting.body.id, "slack:meeting:venue-changed", data)
    is_announced = dispersed(meeting.terms, meeting.meeting, now) is None
    if is_announced:
        announce_at(tx, "venue-changed", meeting, fact.id, moving=fact.id)
        for person in list_told_of_changes(tx, meeting):
            tell_at(tx, "venue-changed", meeting, person, fact.id, moving=fact.id)
    return VenueChanged(meeting=ident, held_at=held_at.isoformat(), is_announced=is_announced)


def check_minuted_venue(typed: str | None) -> dict[str, Finding]:
    """Return the error in a venue that was entered for the minutes, by field. It may be empty."""
    error = check_words(_clean_venue(typed or ""), name="note", limit=PLACE_LIMIT, required=False)
    return {"place": error} if error else {}


def amend_venue(tx: Transaction, meeting: MeetingFacts, typed: str | None) -> bool:
    """Record where a meeting was held, telling no one, and return whether that differs. None changes nothing."""
    if typed is None or (place := _clean_venue(typed)) == meeting.sitting.place:
        return False
    change(tx, meeting, place=place)
    data = {"meeting": meeting.meeting.id, "place": tx.text(place) if place else None, "reason": None}
    tx.log(meeting.body.id, "slack:meeting:venue-changed", data)
    return True


def _clean_venue(typed: str) -> str:
    return clean_text(links_typed(typed))


def move_apologies(tx: Transaction, meeting: MeetingFacts, before: Meeting) -> None:
    """Take back the apologies of an absence that a meeting has left, and send those of one that it has entered."""
    moved = meeting.meeting
    follow_move(tx, moved)
    has_own_apologies = {choice.member for choice in tx.cover_choices([moved.id])}
    for absence in tx.absences(moved.body):
        if moved.id in absence.meeting_ids and not absence.includes(moved.held_at):
            set_apologies_sent(tx, absence, moved.id, is_sent=False)
            if absence.person not in has_own_apologies and sent_apologies(tx, meeting, absence.person):
                _reply(tx, meeting, absence.person, PresenceState.EXPECTED)
    away = find_away(tx, moved.body, moved)
    for absence in tx.absences(moved.body):
        is_entered = absence.ends_at and absence.includes(moved.held_at) and not absence.includes(before.held_at)
        if is_entered and absence.person in away and not sent_apologies(tx, meeting, absence.person):
            set_apologies_sent(tx, absence, moved.id, is_sent=True)
            _reply(tx, meeting, absence.person, PresenceState.APOLOGIES)


def _reply(tx: Transaction, meeting: MeetingFacts, member: str, state: PresenceState) -> None:
    for seat in meeting.seats_of(member)[:1]:
        note(tx, meeting, seat, member, state, tx.now())


def follow_deputies(tx: Transaction, meeting: MeetingFacts, before: Meeting) -> None:
    """Tell each deputy whose period a meeting has left or entered, and send its agenda to any who lack it."""
    earlier = {cover.id: cover for cover in list_meeting_cover(tx, before, MandateKind.ALTERNATE)}
    settle_cover(tx, meeting.body.id)  # The cover is compared before and after.
    current = {cover.id: cover for cover in list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE)}
    for ident, cover in (earlier | current).items():
        if cover.begins_at and (ident in earlier) != (ident in current):
            tell_of_meeting(tx, meeting.body, cover, meeting.meeting)
    for cover in current.values():
        send_missed_agenda(tx, meeting, cover.person)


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


@dataclass(frozen=True, slots=True, kw_only=True)
class StandDown:
    act: Act
    meeting: str
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class StoodDown:
    """`missing` lists the seats that still have to agree. If it is empty, the meeting is cancelled."""

    meeting: str
    missing: tuple[str, ...]


def stand_down(tx: Transaction, command: StandDown) -> StoodDown | Refusal | FieldErrors:
    """Propose or agree to cancel a meeting, or record that it was not held.

    A coming meeting is cancelled and announced once all those named in the terms agree.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = out_of_phase(meeting, Phase.AHEAD) or has_answered(tx, meeting.terms, meeting.meeting)
    if finding is not None:
        return refuse_at(tx, "stand-down", finding, meeting)
    now = tx.now()
    reason = clean_text(command.reason, lines=True) or meeting.sitting.reason
    if (error := check_words(reason, name="reason", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"reason": error})
    required = stands_down(meeting.terms)
    if can_record_not_held(tx, meeting, command.act.person):
        _cancel_meeting(tx, change(tx, meeting, reason=reason), required)
        return StoodDown(meeting=meeting.meeting.id, missing=())
    own_seats = [seat for seat in list_agreeing_seats(tx, meeting, command.act.person) if seat in required]
    agreed = agreed_to_stand_down(tx, meeting) | set(own_seats)
    finding = may_stand_down(meeting.terms, by=own_seats[0] if own_seats else None, agreed_by=agreed)
    if not own_seats:
        return refuse_at(tx, "stand-down", finding, meeting)
    meeting = change(tx, meeting, reason=reason)
    _record_agreement(tx, meeting, own_seats[0], now)
    if not finding.met:
        missing = tuple(seat for seat in required if seat not in agreed)
        ask_to_stand_down(tx, meeting, missing)
        return StoodDown(meeting=meeting.meeting.id, missing=missing)
    _cancel_meeting(tx, meeting, required)
    return StoodDown(meeting=meeting.meeting.id, missing=())


def ask_to_stand_down(tx: Transaction, meeting: MeetingFacts, seats: Iterable[str]) -> None:
    """Ask those who answer for these seats whether they agree to cancel the meeting."""
    for person in _list_people(tx, meeting, seats):
        tell_at(tx, "stand-down-asked", meeting, person)


def _list_people(tx: Transaction, meeting: MeetingFacts, seats: Iterable[str]) -> tuple[str, ...]:
    return add_deputies(tx, meeting.body.id, meeting.terms, filter(None, map(meeting.in_post.get, seats)))


def can_record_not_held(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether a person may say that a past meeting did not go ahead. That is a fact, so no one has to agree."""
    return has_day_passed(meeting.terms, meeting.meeting, tx.now()) and not unfit_at(tx, "beginning", meeting, person)


def _cancel_meeting(tx: Transaction, meeting: MeetingFacts, required: tuple[str, ...]) -> None:
    """Mark the meeting as cancelled and notify everyone."""
    meeting = change(tx, meeting, state=SittingState.STOOD_DOWN)
    reason = tx.text(meeting.sitting.reason)
    tx.log(meeting.body.id, "slack:meeting:stood-down", {"meeting": meeting.meeting.id, "reason": reason})
    announce_at(tx, "meeting-stood-down", meeting)
    retire_past_cover(tx, meeting.body.id, meeting=meeting.meeting.id)
    for person in list_told_of_changes(tx, meeting):
        tell_at(tx, "meeting-stood-down", meeting, person)
    for person in _list_people(tx, meeting, required) if len(required) > 1 else ():
        retell_at(tx, "stand-down-asked", meeting, person)
    update_agendas(tx, meeting.body.id)  # The rulings that go with the business are announced next.
    announce_carried_rulings(tx, meeting.meeting.id)
    name_next_meeting(tx, meeting.body.id)


def agreed_to_stand_down(tx: Transaction, house: MeetingFacts) -> frozenset[str]:
    """Return the seats whose holders have agreed to cancel the meeting since it was last moved."""
    agreements = [
        agreement for agreement in tx.all(Agreement, meeting=house.meeting.id) if agreement.about is Consent.STAND_DOWN
    ]
    moved_at = max((move.at for move in tx.movings(house.meeting.id)), default=None) if agreements else None
    agreements = [agreement for agreement in agreements if moved_at is None or agreement.at > moved_at]
    return frozenset(seat for agreement in agreements for seat in (agreement.seat, *house.seats_of(agreement.person)))


def _record_agreement(tx: Transaction, meeting: MeetingFacts, seat: str, now: datetime) -> None:
    fact = Agreement(
        team=meeting.meeting.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        about=Consent.STAND_DOWN,
        seat=seat,
        person=tx.act.person,
        at=now,
    )
    tx.add(fact)
    tx.log(meeting.body.id, "slack:meeting:stand-down-agreed", {"meeting": meeting.meeting.id, "seat": seat})


def forward_agreement_requests(tx: Transaction, changed: Appointment, *, has_successor: bool = False) -> None:
    """Update the requests already sent, and ask whoever is now awaited. A successor is asked on taking the seat."""
    if changed.kind is PlaceKind.SEAT and not has_successor:
        holders = {post.person for post in tx.appointments(changed.body) if post.place == changed.place}
        ask_those_awaited(tx, changed.body, holders)


def ask_those_awaited(tx: Transaction, body: str, earlier: Collection[str]) -> None:
    """Send the requests about coming meetings to anyone who lacks them. `earlier` may have been asked instead."""
    for sitting in tx.sittings_at_hand(body):
        is_open = sitting.state in (SittingState.CALLED, SittingState.SITTING)
        if not is_open or (meeting := load_meeting(tx, sitting.meeting, lock=False)) is None:
            continue
        if meeting.meeting.held_at + MEETING_LENGTH <= tx.now():
            continue
        asked = _list_asked_about_agenda(tx, meeting, earlier)
        if has_unagreed_changes(tx, meeting) or (asked and sitting.agenda_agreed_at is None):
            _ask_about_agenda(tx, meeting, asked)
        if sitting.state is SittingState.CALLED and (agreed := agreed_to_stand_down(tx, meeting)):
            ask_to_stand_down(tx, meeting, (seat for seat in stands_down(meeting.terms) if seat not in agreed))


def _list_asked_about_agenda(tx: Transaction, meeting: MeetingFacts, people: Collection[str]) -> set[str]:
    """Return who has a request to agree the agenda, among those who set it and these people."""
    asked = set()
    for about in asked_about(tx, meeting):
        for person in sorted({*people, *setters(tx, meeting)}):
            if tx.posted_at(make_key("agenda-asked", about, person)) is not None:
                asked.add(person)
    return asked


def _ask_about_agenda(tx: Transaction, meeting: MeetingFacts, already_asked: set[str]) -> None:
    """If a vacancy or absence leaves no one awaited, those who agreed are asked to confirm, which sends the agenda.

    That request is keyed by the last agreement, because an edit of the one that they answered would notify no one.
    """
    missing, late = agenda_waits_for(tx, meeting), [item for item in proposed(tx, meeting) if item.late]
    must_confirm = not missing and bool(sets_agenda(meeting.terms))
    changed_at = max(map(get_change_time, tx.items(meeting.meeting.id)))
    agreed_at = [row.at for row in tx.all(Agreement, meeting=meeting.meeting.id) if row.about is Consent.AGENDA]
    asked_at = max([changed_at, *agreed_at]) if must_confirm else changed_at
    excused = set(map(meeting.in_post.get, find_excused_setters(tx, meeting)))
    for person in setters(tx, meeting):
        if person in excused or (missing and set(missing).isdisjoint(list_agreeing_seats(tx, meeting, person))):
            continue
        if late and not must_confirm:
            ask_setter(tx, meeting, late[-1].id, person)
        elif must_confirm or person not in already_asked:
            tell_at(tx, "agenda-asked", meeting, person, name_agenda(meeting.meeting.id, asked_at))

"""Duties about membership and attendance: alternates, vacant seats, absent members and calling the next meeting."""

from collections.abc import Container, Iterator, Mapping
from dataclasses import replace
from datetime import date, timedelta

from bot.rules.calendar.duties import ladder_of
from bot.rules.calendar.frequency import last_for_notice, latest_next
from bot.rules.days.dates import months_after
from bot.rules.decision.participation import find_triggered_rules
from bot.rules.schema.basics import Actor
from bot.rules.terms.interests import Confirms
from bot.services.agenda.items import name_action
from bot.services.bodies.members import list_double_roles
from bot.services.checks.visibility import WITHHELD
from bot.services.duties.duty import Duty, DutyFields
from bot.services.duties.snapshot import DUTY_DONE, BodyThatDay, at_meeting
from bot.services.minutes.actions import find_stand_in
from bot.services.participants.attendance import find_attenders
from bot.services.participants.attendance_history import Came, came_by_member, missed_by, seated_since
from bot.services.participants.body_roles import owe_alternates
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.cover import list_current_cover
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_roles import days_off
from storage.facts import EVERYONE, ActionPoint, AppointmentState, MandateKind, Meeting, PlaceKind

LONG = 3
"""The number of months without a meeting after which the Chair is prompted to call one."""

ASK_AFTER = "member-absent"
TAKEN_UP = "member-taken-up"
CHECK_MEMBERS = "check-members"


def about_people(here: BodyThatDay) -> Iterator[Duty]:
    """Yield open actions, and duties arising from sub-groups, declarations, seats, absences and meeting gaps."""
    has_own_interval = ladder_of(here.terms, "action").again != here.terms.ladder.again
    for action in here.tx.actions_open(here.body.id):
        is_confidential = is_item_hidden(here.tx, action.item, "")
        # Tasks reach notifications.
        title = WITHHELD if is_confidential else name_action(action, here.tx.item(action.item) if action.item else None)
        fields: DutyFields = {
            "subject": action.id,
            "title": title,
            "meeting": action.meeting,
            "since": action.entered_at,
            "is_chased_weekly": not has_own_interval,
        }
        on = date.fromisoformat(action.due) if action.due else date.max
        name = "action-earlier" if action.earlier else "action"
        fields |= {"name": name, "confidential_item": action.item if is_confidential else ""}
        yield here.owed("action", action.id, on, _list_action_owners(here, action), "action", **fields)
    yield from _list_sub_group_duties(here)
    if not here.aside:
        yield from _list_first_declarations(here)
    yield from _list_deputy_duties(here)
    yield from _list_vacancies(here)
    yield from _list_member_checks(here)
    yield from staying_away(here)
    yield from _list_gap_duty(here)


def _list_action_owners(here: BodyThatDay, action: ActionPoint) -> tuple[str, ...]:
    """Return an action's owner or, if they have left the body since, the first officer who may read it.

    That officer also follows up an action for the whole committee. The secretary follows up one that has no owner.
    """
    if stand_in := find_stand_in(here.tx, action):
        return (stand_in,)
    if not action.owner:
        keepers = (*here.secretariat, *here.presiding)
        return tuple(person for person in keepers if not is_item_hidden(here.tx, action.item, person))[:1]
    ends = [post.ended_at for post in here.tx.appointments(here.body.id) if post.person == action.owner]
    if action.owner != EVERYONE and (None in ends or not any(end and end > action.entered_at for end in ends)):
        return (action.owner,)
    officers = (*here.presiding, *here.secretariat)
    return (next((person for person in officers if not is_item_hidden(here.tx, action.item, person)), action.owner),)


def _list_sub_group_duties(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the Chair's duty to end or extend each sub-group on its last day."""
    for group in here.tx.sub_groups(here.body.id):
        fields: DutyFields = {"subject": group.id, "title": group.name, "clause": here.terms.membership.clause}
        yield here.owed(
            "sub-group-end", group.id, date.fromisoformat(group.ends_on), here.presiding, "sub-group", **fields
        )


def _find_start_date(here: BodyThatDay) -> date | None:
    """Return the local date on which the body adopted its terms."""
    at = here.tx.adopted_at(here.body.id)
    return None if at is None else here.day(at)


def _load_seat_dates(here: BodyThatDay, state: AppointmentState) -> Mapping[str, date]:
    """Return the date on which each seat was filled (`CURRENT`) or vacated (`ENDED`), where recorded."""
    dates: dict[str, date] = {}
    for appointment in here.tx.appointments(here.body.id):
        if appointment.kind is not PlaceKind.SEAT or appointment.state is not state:
            continue
        if state is AppointmentState.CURRENT:
            dates[appointment.place] = (
                date.fromisoformat(appointment.since) if appointment.since else here.day(appointment.entered_at)
            )
        elif appointment.ended_at is not None:
            dates[appointment.place] = here.day(appointment.ended_at)
    return dates


def _list_first_declarations(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the duty of members who have never made a declaration of interests to make one.

    Anyone included in the latest annual round is left out. The duty is undated, because no clause sets a deadline.
    """
    tx, body = here.tx, here.body.id
    latest = tx.latest_round(body, Confirms.DECLARATIONS)
    covered = {interest.person for interest in tx.interests(body)} | set(() if latest is None else tx.asked(latest.id))
    covered |= {answer.person for answer in tx.confirmations(body) if answer.confirms is Confirms.DECLARATIONS}
    seated = [appointment for appointment in tx.appointments(body) if appointment.kind is PlaceKind.SEAT]
    current = {appointment.person for appointment in seated if appointment.state is AppointmentState.CURRENT}
    silent = tuple(person for person in here.members if person in current - covered)
    if silent:
        fields: DutyFields = {"subject": body, "title": here.body.name, "since": here.now}
        yield here.owed("first-declaration", body, date.max, silent, "declare-first", **fields)


def _list_deputy_duties(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the duty to name a deputy, due some days after taking a seat, for each member who needs one."""
    form, begun = here.form("alternate"), _find_start_date(here)
    if form is None or begun is None or form.due.days_in_post is None:
        return
    named = {
        mandate.seat
        for mandate in list_current_cover(here.tx, here.body.id, MandateKind.ALTERNATE, with_requests=True)
        if mandate.meeting is None
    }
    since = _load_seat_dates(here, AppointmentState.CURRENT)
    wanted = owe_alternates(here.terms)
    for seat, person in here.holders.items():
        if person is None or seat in named or seat not in wanted:
            continue
        on = max(begun, since.get(seat, begun)) + timedelta(days=form.due.days_in_post)
        fields: DutyFields = {
            "subject": here.body.id,
            "title": here.terms.seat(seat).shown_title,
            "clause": form.clause,
        }
        yield here.owed("alternate", f"{seat}:{person}", on, (person,), "name-alternate", **fields)


def _list_vacancies(here: BodyThatDay) -> Iterator[Duty]:
    form, begun = here.form("vacancy"), _find_start_date(here)
    if form is None or begun is None or form.due.days_vacant is None or all(map(here.holders.get, here.terms.seat_ids)):
        return
    since = _load_seat_dates(here, AppointmentState.ENDED)
    for seat in here.terms.seats:
        if here.holders.get(seat.id) is None:
            left = max(begun, since.get(seat.id, begun))
            on = left + timedelta(days=form.due.days_vacant)
            fields: DutyFields = {"subject": here.body.id, "title": seat.shown_title, "clause": form.clause}
            owners = here.who(form.owner)
            yield here.owed("vacancy", f"{seat.id}:{left.isoformat()}", on, owners, "appoint", **fields)


def _list_member_checks(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the secretary's task of checking the members, if one has both an office and an ordinary place."""
    body = here.body.id
    fields: DutyFields = {"subject": body, "title": here.body.name, "since": here.now}
    seated = [person for person in here.holders.values() if person]
    has_double = len(set(seated)) < len(seated) and f"{CHECK_MEMBERS}:{body}" not in here.done
    if has_double and list_double_roles(here.tx, here.body):
        yield here.owed(CHECK_MEMBERS, body, date.max, here.secretariat, CHECK_MEMBERS, **fields)


def _list_inactivity_duty(here: BodyThatDay) -> Iterator[Duty]:
    """Yield a one-off duty to call a meeting, if the body has not met for three months and none is planned."""
    last = here.day(here.meetings[-1].held_at) if here.meetings else _find_start_date(here)
    if last is None or here.ahead or here.today <= (on := months_after(last, LONG)):
        return
    fields: DutyFields = {"subject": here.body.id, "title": here.body.name, "since": here.end(on)}
    duty = here.owed("no-meeting", last.isoformat(), on, here.presiding, "call-meeting", **fields)
    yield replace(duty, ladder=replace(duty.ladder, before=(), again=0))


def _list_gap_duty(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the duty to call the next meeting early enough to keep within the terms' maximum gap."""
    rhythm = here.terms.meetings.rhythm
    if rhythm is None:
        yield from _list_inactivity_duty(here)
        return
    regular = [meeting for meeting in here.meetings if meeting.kind == rhythm.kind]
    held = [here.day(meeting.held_at) for meeting in regular if meeting.held_at <= here.now]
    since = _find_start_date(here) if not held or rhythm.times_a_year else None
    latest = latest_next(rhythm, held[-1] if held else since, held=held, since=since)
    if latest is None:
        return
    first = latest.replace(day=1) if rhythm.in_months else date.min
    if any(here.now < meeting.held_at and first <= here.day(meeting.held_at) <= latest for meeting in regular):
        return
    kind = here.terms.meetings.kinds[rhythm.kind]
    off = days_off(here.terms, here.end(latest))
    on = last_for_notice(here.terms, kind=rhythm.kind, held=latest, holidays=off) or latest
    caller = Actor.SECRETARIAT if Actor.SECRETARIAT in kind.called_by else next(iter(kind.called_by), Actor.CHAIR)
    fields: DutyFields = {"subject": here.body.id, "title": here.body.name, "clause": rhythm.clause}
    duty = here.owed("meeting-gap", latest.isoformat(), on, here.who(caller), "call-meeting", **fields)
    yield replace(duty, ladder=replace(duty.ladder, again=0))


def staying_away(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the duties to follow up members and attendees who have missed meetings."""
    taken_up = dict(_list_escalated_absences(here))
    yield from taken_up.values()
    yield from _list_absences(here, {here.holders[seat] for seat in taken_up})
    yield from _list_attendee_absences(here)


def _list_absences(here: BodyThatDay, taken_up: Container[str | None]) -> Iterator[Duty]:
    """Yield a duty to contact each member who missed too many recent meetings and sent no deputy.

    The duty is the Chair's, or the secretaries' if the Chair is the absent member. `taken_up` has the members whose
    absence is to go on an agenda instead.
    """
    count, tx = here.terms.meetings.absences, here.tx
    noted = _noted(here)[-count:] if count else []
    if not noted or len(noted) < count:
        return
    last = [meeting for meeting, _ in noted]
    absent = {
        seat: person
        for seat, person in here.holders.items()
        if person is not None and all(states.get(seat) in (Came.APOLOGIES, Came.NEITHER) for _, states in noted)
    }
    since = seated_since(tx, here.body.id, here.zone) if absent else {}
    seats: dict[str, str] = {}  # A member with two roles is followed up once.
    for seat, person in absent.items():
        if person not in taken_up and since.get(seat, date.min) <= here.day(last[0].held_at):
            seats.setdefault(person, seat)
    for person, seat in seats.items():
        key = f"{seat}:{last[-1].id}"
        if f"{ASK_AFTER}:{key}" in here.done:
            continue
        others = tuple(chair for chair in here.presiding if chair != person)
        fields: DutyFields = {
            **at_meeting(last[-1]),
            "subject": here.body.id,
            "title": _name_member(here, seat),
            "clause": here.terms.membership.clause,
        }
        on = here.within(last[-1].held_at)
        owners = others or tx.officers(here.body.id, SECRETARIAT)
        yield here.owed(ASK_AFTER, key, on, owners, DUTY_DONE, **fields)


def _name_member(here: BodyThatDay, seat: str) -> str:
    return _name_absentee(here, here.holders.get(seat) or "", here.terms.seat(seat).shown_title)


def _name_absentee(here: BodyThatDay, person: str, role: str) -> str:
    """Return a member's or attendee's name, or the title of their role if their name is not known."""
    here.tx.together("people", filter(None, (*here.holders.values(), *here.tx.attendees(here.body.id).values())))
    known = here.tx.person(person)
    return known.name if known is not None and known.name not in ("", person) else role


def _list_escalated_absences(here: BodyThatDay) -> Iterator[tuple[str, Duty]]:
    """Yield each seat whose absences a clause requires the Chair to put on the agenda, with that duty."""
    rules = [candidate for candidate in here.terms.meetings.missed if candidate.then == "taken-up"]
    if not rules:
        return
    last = [meeting for meeting in here.held if here.sittings[meeting.id].closed_at]  # As `missed_by` counts them.
    for seat, missed in missed_by(here.tx, here.body.id, here.terms, here.now).items():
        rule = next(
            (candidate for candidate in find_triggered_rules(here.terms, missed) if candidate.then == "taken-up"), None
        )
        key = f"{seat}:{last[-1].id if last else ''}"
        if rule is None or here.holders.get(seat) is None or f"{TAKEN_UP}:{key}" in here.done:
            continue
        fields: DutyFields = {"subject": here.body.id, "title": _name_member(here, seat), "clause": rule.clause}
        on = here.within(last[-1].held_at if last else here.now)
        yield seat, here.owed(TAKEN_UP, key, on, here.presiding, DUTY_DONE, **fields)


def _noted(here: BodyThatDay) -> list[tuple[Meeting, dict[str, Came]]]:
    """Return the latest meetings with their attendance, skipping any at which no one was recorded present."""
    last = here.held[-here.terms.meetings.absences - 1 :]
    attendance = [(meeting, came_by_member(here.tx, meeting)) for meeting in last]
    return [(meeting, states) for meeting, states in attendance if {Came.MEMBER, Came.ALTERNATE} & set(states.values())]


def _list_attendee_absences(here: BodyThatDay) -> Iterator[Duty]:
    """Yield a duty to follow up each non-member attendee who missed as many meetings as the terms specify."""
    form = here.form("missed-meetings")
    if form is None or form.due.meetings_missed is None:
        return
    recent = here.held[-form.due.meetings_missed :]
    if len(recent) < form.due.meetings_missed:
        return
    attended = {who for meeting in recent for attender in find_attenders(here.tx, meeting.id) for who in attender}
    last = recent[-1]
    for place, person in here.tx.attendees(here.body.id).items():
        key = f"{place}:{last.id}"
        if place in attended or person in attended or f"missed-meetings:{key}" in here.done:
            continue
        role = next((attendee.title for attendee in here.terms.attendees if attendee.id == place), place)
        title = _name_absentee(here, person, role)
        fields: DutyFields = {**at_meeting(last), "subject": here.body.id, "title": title, "clause": form.clause}
        on = here.within(last.held_at)
        yield here.owed("missed-meetings", key, on, here.who(form.owner), DUTY_DONE, **fields)

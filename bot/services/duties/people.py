"""Duties about membership and attendance: alternates, vacant seats, absent members and calling the next meeting."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta
from typing import TYPE_CHECKING

from bot.rules.calendar.rhythm import last_for_notice, latest_next
from bot.rules.days.dates import months_after
from bot.rules.decision.missed import find_triggered_rules
from bot.rules.schema.basics import Actor
from bot.rules.terms.interests import Confirms
from bot.services.common.visibility import WITHHELD
from bot.services.duties.body_that_day import DUTY_DONE, at_meeting
from bot.services.people.at_meeting import days_off
from bot.services.people.came import Came, came, seated_since
from bot.services.people.confidence import is_item_hidden
from bot.services.people.missed import missed_by
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.places import owe_alternates
from storage.facts import AppointmentState, MandateKind, OfferState, PlaceKind, PresenceState

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields
    from storage.facts import Meeting

LONG = 3
"""Months without a meeting, after which a body is asked for the next."""

THERE = frozenset({PresenceState.PRESENT, PresenceState.ACTING, PresenceState.ATTENDING, PresenceState.LEFT})
ASK_AFTER = "member-absent"
TAKEN_UP = "member-taken-up"


def about_people(here: BodyThatDay) -> Iterator[Duty]:
    """Duties that the record of seats, alternates, attendance and meetings asks for; and the actions of people."""
    for one in here.tx.actions_open(here.body.id):
        is_confidential = is_item_hidden(here.tx, one.item, "")
        title = WITHHELD if is_confidential else one.words  # Tasks reach notifications.
        fields: DutyFields = {"subject": one.id, "title": title, "meeting": one.meeting, "since": one.entered_at}
        on = date.fromisoformat(one.due) if one.due else date.max
        called = "action-earlier" if one.earlier else "action"
        fields |= {"name": called, "confidential_item": one.item if is_confidential else ""}
        yield here.owed("action", one.id, on, (one.owner,), "action", **fields)
    yield from _sub_groups(here)
    if not here.aside:
        yield from _first_declarations(here)
    yield from _alternates(here)
    yield from _vacancies(here)
    yield from staying_away(here)
    yield from _gap(here)


def _sub_groups(here: BodyThatDay) -> Iterator[Duty]:
    """On the last day of a sub-group whoever presides ends it, or gives it another."""
    for one in here.tx.sub_groups(here.body.id):
        fields: DutyFields = {"subject": one.id, "title": one.name, "clause": here.terms.membership.clause}
        yield here.owed("sub-group-end", one.id, date.fromisoformat(one.ends_on), here.presiding, "sub-group", **fields)


def _begun(here: BodyThatDay) -> date | None:
    """When the body adopted its terms."""
    at = here.tx.adopted_at(here.body.id)
    return None if at is None else here.day(at)


def _since(here: BodyThatDay, state: AppointmentState) -> Mapping[str, date]:
    """By seat: since when it is held, or (ended) since when it is not; nothing where nobody recorded it."""
    found: dict[str, date] = {}
    for one in here.tx.appointments(here.body.id):
        if one.kind is not PlaceKind.SEAT or one.state is not state:
            continue
        if state is AppointmentState.CURRENT:
            found[one.place] = date.fromisoformat(one.since) if one.since else here.day(one.entered_at)
        elif one.ended_at is not None:
            found[one.place] = here.day(one.ended_at)
    return found


def _first_declarations(here: BodyThatDay) -> Iterator[Duty]:
    """Members who never declared anything enter their interests, or say that they have none; the yearly round asks on.

    No clause names a day for it.
    """
    tx, body = here.tx, here.body.id
    asked = tx.latest_round(body, Confirms.DECLARATIONS)
    heard = {one.person for one in tx.interests(body)} | set(() if asked is None else tx.asked(asked.id))
    heard |= {one.person for one in tx.confirmations(body) if one.confirms is Confirms.DECLARATIONS}
    seated = [one for one in tx.appointments(body) if one.kind is PlaceKind.SEAT]
    current = {one.person for one in seated if one.state is AppointmentState.CURRENT}
    silent = tuple(person for person in here.members if person in current - heard)
    if silent:
        fields: DutyFields = {"subject": body, "title": here.body.name, "since": here.now}
        yield here.owed("first-declaration", body, date.max, silent, "declare-first", **fields)


def _alternates(here: BodyThatDay) -> Iterator[Duty]:
    """Each member (or each with a vote) names an alternate, some days after taking the seat."""
    form, begun = here.form("alternate"), _begun(here)
    if form is None or begun is None or form.due.days_in_post is None:
        return
    named = {
        one.seat
        for one in here.tx.mandates(here.body.id, MandateKind.ALTERNATE)
        if one.state in (OfferState.ACCEPTED, OfferState.OFFERED)
        and one.meeting is None
        and (one.ends_at is None or one.ends_at > here.now)
    }
    since = _since(here, AppointmentState.CURRENT)
    wanted = owe_alternates(here.terms)
    for seat, person in here.holders.items():
        if person is None or seat in named or seat not in wanted:
            continue
        on = max(begun, since.get(seat, begun)) + timedelta(days=form.due.days_in_post)
        fields: DutyFields = {"subject": here.body.id, "title": here.terms.seat(seat).title, "clause": form.clause}
        yield here.owed("alternate", f"{seat}:{person}", on, (person,), "name-alternate", **fields)


def _vacancies(here: BodyThatDay) -> Iterator[Duty]:
    form, begun = here.form("vacancy"), _begun(here)
    if form is None or begun is None or form.due.days_vacant is None or all(map(here.holders.get, here.terms.seat_ids)):
        return
    since = _since(here, AppointmentState.ENDED)
    for seat in here.terms.seats:
        if here.holders.get(seat.id) is None:
            left = max(begun, since.get(seat.id, begun))
            on = left + timedelta(days=form.due.days_vacant)
            fields: DutyFields = {"subject": here.body.id, "title": seat.title, "clause": form.clause}
            owners = here.who(form.owner)
            yield here.owed("vacancy", f"{seat.id}:{left.isoformat()}", on, owners, "appoint", **fields)


def _no_meeting(here: BodyThatDay) -> Iterator[Duty]:
    """Where the terms set no rhythm: whoever presides hears once that the body has not met for three months."""
    last = here.day(here.meetings[-1].held_at) if here.meetings else _begun(here)
    if last is None or here.ahead or here.today <= (on := months_after(last, LONG)):
        return
    fields: DutyFields = {"subject": here.body.id, "title": here.body.name, "since": here.end(on)}
    made = here.owed("no-meeting", last.isoformat(), on, here.presiding, "call-meeting", **fields)
    yield replace(made, ladder=replace(made.ladder, before=(), again=0))


def _gap(here: BodyThatDay) -> Iterator[Duty]:
    """The next meeting is called in time, with its notice, so that the gap is no longer than the terms allow."""
    rhythm = here.terms.meetings.rhythm
    if rhythm is None:
        yield from _no_meeting(here)
        return
    regular = [one for one in here.meetings if one.kind == rhythm.kind]
    past = [one for one in regular if one.held_at <= here.now]
    latest = latest_next(rhythm, here.day(past[-1].held_at) if past else _begun(here))
    if latest is None or any(here.now < one.held_at and here.day(one.held_at) <= latest for one in regular):
        return
    kind = here.terms.meetings.kinds[rhythm.kind]
    off = days_off(here.terms, here.end(latest))
    on = last_for_notice(here.terms, kind=rhythm.kind, held=latest, holidays=off) or latest
    caller = Actor.SECRETARIAT if Actor.SECRETARIAT in kind.called_by else next(iter(kind.called_by), Actor.CHAIR)
    fields: DutyFields = {"subject": here.body.id, "title": here.body.name, "clause": rhythm.clause}
    made = here.owed("meeting-gap", latest.isoformat(), on, here.who(caller), "call-meeting", **fields)
    yield replace(made, ladder=replace(made.ladder, again=0))


def staying_away(here: BodyThatDay) -> Iterator[Duty]:
    """What is owed because nobody came: in a seat, or in a place in attendance."""
    taken_up = tuple(_taken_up(here))
    yield from taken_up
    yield from (one for one in _members(here) if one.title not in {other.title for other in taken_up})
    yield from _places_in_attendance(here)


def _members(here: BodyThatDay) -> Iterator[Duty]:
    """Members who came to none of the last meetings, and sent nobody, as many as the body lets pass.

    Whoever presides asks after them; of their own absence the secretariat does.
    """
    count, tx = here.terms.meetings.absences, here.tx
    noted = _noted(here)[-count:]
    if len(noted) < count:
        return
    last = [meeting for meeting, _ in noted]
    absent = {
        seat: person
        for seat, person in here.holders.items()
        if person is not None and all(states.get(seat) in (Came.APOLOGIES, Came.NEITHER) for _, states in noted)
    }
    since = seated_since(tx, here.body.id, here.zone) if absent else {}
    for seat, person in absent.items():
        key = f"{seat}:{last[-1].id}"
        if f"{ASK_AFTER}:{key}" in here.done or since.get(seat, date.min) > here.day(last[0].held_at):
            continue
        others = tuple(one for one in here.presiding if one != person)
        fields: DutyFields = {
            **at_meeting(last[-1]),
            "subject": here.body.id,
            "title": here.terms.seat(seat).title,
            "clause": here.terms.membership.clause,
        }
        on = here.within(last[-1].held_at)
        owners = others or tx.officers(here.body.id, SECRETARIAT)
        yield here.owed(ASK_AFTER, key, on, owners, DUTY_DONE, **fields)


def _taken_up(here: BodyThatDay) -> Iterator[Duty]:
    """Members of whom a clause says that the body takes it up: whoever presides puts it on the agenda."""
    rules = [one for one in here.terms.meetings.missed if one.then == "taken-up"]
    if not rules:
        return
    last = here.held
    for seat, missed in missed_by(here.tx, here.body.id, here.terms, here.now).items():
        rule = next((one for one in find_triggered_rules(here.terms, missed) if one.then == "taken-up"), None)
        key = f"{seat}:{last[-1].id if last else ''}"
        if rule is None or here.holders.get(seat) is None or f"{TAKEN_UP}:{key}" in here.done:
            continue
        fields: DutyFields = {"subject": here.body.id, "title": here.terms.seat(seat).title, "clause": rule.clause}
        on = here.within(last[-1].held_at if last else here.now)
        yield here.owed(TAKEN_UP, key, on, here.presiding, DUTY_DONE, **fields)


def _noted(here: BodyThatDay) -> list[tuple[Meeting, dict[str, Came]]]:
    """The last meetings at which anybody was noted as being there; where nobody was, nobody stayed away."""
    last = here.held[-here.terms.meetings.absences - 1 :]
    found = [(meeting, came(here.tx, meeting.id)) for meeting in last]
    return [(meeting, one) for meeting, one in found if {Came.MEMBER, Came.ALTERNATE} & set(one.values())]


def _places_in_attendance(here: BodyThatDay) -> Iterator[Duty]:
    """Places in attendance whose holder was at none of the last meetings, as many as the terms let pass."""
    form = here.form("missed-meetings")
    if form is None or form.due.meetings_missed is None:
        return
    last_ones = here.held[-form.due.meetings_missed :]
    if len(last_ones) < form.due.meetings_missed:
        return
    there = {
        who
        for meeting in last_ones
        for seat, person, state in here.tx.attendance(meeting.id)
        if state in THERE
        for who in (seat, person)
    }
    last = last_ones[-1]
    for place, person in here.tx.attendees(here.body.id).items():
        key = f"{place}:{last.id}"
        if place in there or person in there or f"missed-meetings:{key}" in here.done:
            continue
        title = next((one.title for one in here.terms.attendees if one.id == place), place)
        fields: DutyFields = {**at_meeting(last), "subject": here.body.id, "title": title, "clause": form.clause}
        on = here.within(last.held_at)
        yield here.owed("missed-meetings", key, on, here.who(form.owner), DUTY_DONE, **fields)

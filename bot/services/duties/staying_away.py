"""Who came to none of the last meetings: whoever presides is to ask after members, others as the terms say."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from bot.rules.decision.missed import find_triggered_rules
from bot.services.duties.body_that_day import DUTY_DONE, at_meeting
from bot.services.people.came import Came, came, seated_since
from bot.services.people.missed import missed_by
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import PresenceState

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty
    from storage.facts import Meeting

THERE = frozenset({PresenceState.PRESENT, PresenceState.ACTING, PresenceState.ATTENDING, PresenceState.LEFT})
ASK_AFTER = "member-absent"
TAKEN_UP = "member-taken-up"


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
    since = seated_since(tx, here.body.id, here.zone)
    for seat, person in here.holders.items():
        states = [one.get(seat) for _, one in noted]
        if person is None or not set(states) <= {Came.APOLOGIES, Came.NEITHER}:
            continue
        key = f"{seat}:{last[-1].id}"
        if f"{ASK_AFTER}:{key}" in here.done or since.get(seat, date.min) > here.day(last[0].held_at):
            continue
        others = tuple(one for one in here.presiding if one != person)
        given = {
            **at_meeting(last[-1]),
            "subject": here.body.id,
            "title": here.terms.seat(seat).title,
            "clause": here.terms.membership.clause,
        }
        on = here.within(last[-1].held_at)
        owners = others or tx.officers(here.body.id, SECRETARIAT)
        yield here.owed(ASK_AFTER, key, on, owners, DUTY_DONE, **given)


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
        given = {"subject": here.body.id, "title": here.terms.seat(seat).title, "clause": rule.clause}
        on = here.within(last[-1].held_at if last else here.now)
        yield here.owed(TAKEN_UP, key, on, here.presiding, DUTY_DONE, **given)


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
        for one in here.tx.presences(meeting.id)
        if one.state in THERE
        for who in (one.seat, one.person)
    }
    last = last_ones[-1]
    for place, person in here.tx.attendees(here.body.id).items():
        key = f"{place}:{last.id}"
        if place in there or person in there or f"missed-meetings:{key}" in here.done:
            continue
        title = next((one.title for one in here.terms.attendees if one.id == place), place)
        given = {**at_meeting(last), "subject": here.body.id, "title": title, "clause": form.clause}
        on = here.within(last.held_at)
        yield here.owed("missed-meetings", key, on, here.who(form.owner), DUTY_DONE, **given)

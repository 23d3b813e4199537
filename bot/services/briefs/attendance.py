"""Summarise a year's attendance. Those who run a body see every member, and a member sees only their own."""

from dataclasses import dataclass
from datetime import date, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.rules.terms.titles import label_seats
from bot.services.checks.visibility import Shown, can_see
from bot.services.participants.attendance_history import Came, mark_members
from bot.services.participants.body_roles import bodies_for, body_asked, get_officer_roles
from bot.services.participants.meeting_facts import list_held
from bot.services.participants.seats import find_movers
from storage.facts import Act, Body
from storage.transaction import Transaction

A_YEAR = timedelta(days=365)


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceQuery:
    """A request for the attendance of `body`, or else of the body in `channel`, or else the user's first body."""

    act: Act
    channel: str = ""
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceLine:
    """The attendance of a seat's current member at each meeting at which they were a member."""

    seat: str
    title: str
    person: str
    came: tuple[Came, ...]

    def count(self, how: Came) -> int:
        return sum(status is how for status in self.came)


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceBrief:
    """A year's attendance. `meetings` counts those held, and `all_of_them` means the reader sees every member."""

    body: Body
    since: date
    meetings: int
    lines: tuple[AttendanceLine, ...]
    all_of_them: bool


def attendance(tx: Transaction, query: AttendanceQuery) -> AttendanceBrief | None:
    """Return the past year's attendance, or None if the user is not a member and may not see other members'."""
    requested = body_asked(tx, query.body, query.channel)
    body = requested or next(iter(bodies_for(tx, query.act.person)), None)
    if body is None:
        return None
    terms, person = tx.terms(body.terms), query.act.person
    everybody = can_see(Shown.ATTENDANCE, get_officer_roles(tx, body.id, terms, person))
    begins = tx.now() - A_YEAR
    meetings = tuple(meeting for meeting in list_held(tx, body.id) if meeting.held_at > begins)
    noted = [mark_members(tx, meeting) for meeting in meetings]
    zone, labels, movers = ZoneInfo(terms.time_zone), label_seats(terms), find_movers(tx, body.id)
    lines = tuple(
        AttendanceLine(
            seat=seat,
            title=labels[seat],
            person=holder,
            came=_list_marks(noted, None if holder in movers else seat, holder),
        )
        for seat, holder in tx.holders(body.id).items()
        if holder is not None and seat in terms.seat_by_id and (everybody or holder == person)
    )
    if not (lines or everybody):
        return None
    order = {seat.id: place for place, seat in enumerate(terms.seats)}
    return AttendanceBrief(
        body=body,
        since=day_of(begins, zone),
        meetings=len(meetings),
        lines=tuple(sorted(lines, key=lambda line: order[line.seat])),
        all_of_them=everybody,
    )


def _list_marks(meetings: list[dict[tuple[str, str], Came]], seat: str | None, person: str) -> tuple[Came, ...]:
    """Return a person's attendance at each meeting at which they held this seat or, with None, any seat."""
    by_person = ({who: mark for (held, who), mark in marks.items() if seat in (None, held)} for marks in meetings)
    return tuple(marks[person] for marks in by_person if person in marks)

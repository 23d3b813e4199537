"""How often the members of a body came within a year: all of them for those who run it, for a member their own line."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.services.common.visibility import Shown, can_see
from bot.services.people.came import Came, came, held, seated_since
from bot.services.people.in_body import bodies_for, body_asked
from bot.services.people.places import roles_in
from storage.facts import Act

if TYPE_CHECKING:
    from storage.facts import Body, Meeting
    from storage.transaction import Transaction

A_YEAR = timedelta(days=365)


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceQuery:
    """`body`: whose button it is; else the body that meets in `channel`, or the first of whoever asks."""

    act: Act
    channel: str = ""
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceLine:
    """Of one seat and whoever holds it now: how each of the meetings since they took it went."""

    seat: str
    title: str
    person: str
    came: tuple[Came, ...]

    def count(self, how: Came) -> int:
        return sum(one is how for one in self.came)


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceBrief:
    """`meetings`: how many were held within the year; `all_of_them`: the reader sees every member."""

    body: Body
    since: date
    meetings: int
    lines: tuple[AttendanceLine, ...]
    all_of_them: bool


def attendance(tx: Transaction, query: AttendanceQuery) -> AttendanceBrief | None:
    """None for somebody who has no line and may see no other."""
    here = body_asked(tx, query.body, query.channel)
    body = here or next(iter(bodies_for(tx, query.act.person)), None)
    if body is None:
        return None
    terms, person = tx.terms(body.terms), query.act.person
    everybody = can_see(Shown.ATTENDANCE, roles_in(tx, body.id, terms, person))
    begins = tx.now() - A_YEAR
    meetings = tuple(one for one in held(tx, body.id) if one.held_at > begins)
    noted = {one.id: came(tx, one.id) for one in meetings}
    zone = ZoneInfo(terms.time_zone)
    since = seated_since(tx, body.id, zone)
    lines = tuple(
        AttendanceLine(
            seat=seat,
            title=terms.seat(seat).title,
            person=who,
            came=_of(seat, meetings, noted, since.get(seat, date.min), zone),
        )
        for seat, who in tx.holders(body.id).items()
        if who is not None and seat in terms.seat_by_id and (everybody or who == person)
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


def _of(
    seat: str,
    meetings: tuple[Meeting, ...],
    noted: dict[str, dict[str, Came]],
    since: date,
    zone: ZoneInfo,
) -> tuple[Came, ...]:
    """How each meeting went for a seat, from the day on which its member took it."""
    theirs = (one for one in meetings if day_of(one.held_at, zone) >= since)
    return tuple(noted[one.id].get(seat, Came.NEITHER) for one in theirs)

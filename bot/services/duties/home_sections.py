"""The parts of Home below the tasks: open votes, coming meetings and the reader's roles."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.services.common.cover import is_current, is_in_force
from bot.services.duties.duty import NO_DAY
from bot.services.duties.owed import SOON
from bot.services.meetings.apologies import is_cover_shown
from bot.services.people.attendance import AttendanceList, load_attendance_list
from bot.services.people.current_meeting import is_past
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import DecisionState, ItemKind, ItemState, MandateKind, OfferState, SittingState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.duties.lists import DutyLine
    from storage.facts import Body, Decision, Mandate, Meeting
    from storage.transaction import Transaction

MAX_MEETINGS = MAX_OPEN_VOTES = 3
ABOUT_TO_START = timedelta(hours=1)
RUNNING = frozenset({"meeting-begin", "meeting-run"})
"""The acts of tasks that only someone who can run a meeting has."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Deputising:
    """`member` is the ID of the person covered. `ends_at` is None unless the cover is for a period."""

    member: str
    ends_at: datetime | None = None
    is_for_one_vote: bool = False
    meeting: Meeting | None = None
    """Set if the cover is for that meeting alone."""
    begins_at: datetime | None = None
    """Set if the cover is for a period that has not begun."""
    is_only_named: bool = False

    def covers(self, meeting: Meeting) -> bool:
        if self.meeting is not None:
            return self.meeting.id == meeting.id
        if self.is_only_named or (self.begins_at is not None and meeting.held_at < self.begins_at):
            return False
        return not self.is_for_one_vote and (self.ends_at is None or meeting.held_at < self.ends_at)


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeRole:
    """What the reader is on one committee. Seats and the place in attendance are IDs from its terms."""

    body: Body
    terms: Terms
    seats: tuple[str, ...] = ()
    offices: tuple[str, ...] = ()
    attends_as: str = ""
    deputises: tuple[Deputising, ...] = ()
    given: tuple[Mandate, ...] = ()
    """The reader's deputies, and their proxies for a period. Cover for one meeting is shown beside it."""
    proxies_held: tuple[Mandate, ...] = ()
    in_force: frozenset[str] = frozenset()
    """The IDs of those in `given` that apply now."""

    @property
    def is_secretary(self) -> bool:
        return SECRETARIAT in self.offices

    @property
    def is_officer(self) -> bool:
        return self.is_secretary or any(seat in self.terms.may_preside for seat in self.seats)

    @property
    def takes_part(self) -> bool:
        return bool(self.seats or self.deputises)

    @property
    def follows_all_votes(self) -> bool:
        """False for someone who is only a named deputy, or a deputy for single votes."""
        covers_all = any(not (cover.is_for_one_vote or cover.is_only_named) for cover in self.deputises)
        return bool(self.seats or self.offices or self.attends_as) or covers_all


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeMeeting:
    meeting: Meeting
    role: HomeRole
    is_now: bool = False
    """Whether it starts within the hour or is under way, and so is the first task."""
    is_far_off: bool = False
    """Whether it is over a month away. Unless the reader will miss it, only its committee's row shows it."""
    has_started: bool = False
    can_run: bool = False
    is_present: bool = False
    is_away: bool = False
    """The reader has sent apologies."""
    cover: tuple[Mandate, ...] = ()
    """The reader's deputies and proxies for it."""
    absent_deputies: frozenset[str] = frozenset()
    """The IDs of the cover whose deputy has sent apologies."""
    apologies: int = 0
    to_ratify: int = 0


def list_roles(tx: Transaction, bodies: Iterable[Body], person: str) -> tuple[HomeRole, ...]:
    """Return the person's roles in those of these bodies in which they have any."""
    cover: dict[str, dict[str, Deputising]] = {}
    current = [mandate for mandate in tx.mandates_of(person) if mandate.person == person and is_current(tx, mandate)]
    named = {(mandate.body, mandate.seat) for mandate in current if mandate.only_when_away}
    for nomination in tx.open_nominations_of(person):
        is_over = nomination.mandate is not None and all(mandate.id != nomination.mandate for mandate in current)
        if is_over and (nomination.body, nomination.seat) in named:
            continue  # Their vote stands, but they are now only named.
        member = tx.holders(nomination.body).get(nomination.seat) or nomination.nominated_by
        cover.setdefault(nomination.body, {})[member] = Deputising(member=member, is_for_one_vote=True)
    for mandate in current:
        if mandate.kind is MandateKind.ALTERNATE:
            member = tx.holders(mandate.body).get(mandate.seat) or mandate.given_by
            meeting = tx.meeting(mandate.meeting) if mandate.meeting else None
            begins_at = mandate.begins_at if mandate.begins_at and mandate.begins_at > tx.now() else None
            cover.setdefault(mandate.body, {})[member if is_in_force(mandate, tx.now()) else mandate.id] = Deputising(
                member=member,
                ends_at=mandate.ends_at,
                meeting=meeting,
                begins_at=begins_at,
                is_only_named=mandate.only_when_away,
            )
    given = [m for m in tx.mandates_of(person) if m.given_by == person and not m.meeting]
    given = [m for m in given if is_current(tx, replace(m, state=OfferState.ACCEPTED))]
    held = [
        m for m in tx.mandates_of(person) if (m.person, m.kind) == (person, MandateKind.PROXY) and is_current(tx, m)
    ]
    seats, offices = tx.seats_of(person), tx.offices_of(person)
    roles = (
        HomeRole(
            body=body,
            terms=tx.terms(body.terms),
            seats=tuple(seat for held_in, seat in seats if held_in == body.id),
            offices=tuple(office for held_in, office in offices if held_in == body.id),
            attends_as=next((place for place, holder in tx.attendees(body.id).items() if holder == person), ""),
            deputises=tuple(cover.get(body.id, {}).values()),
            given=tuple(mandate for mandate in given if mandate.body == body.id),
            proxies_held=tuple(mandate for mandate in held if mandate.body == body.id),
            in_force=frozenset(m.id for m in given if m.state is OfferState.ACCEPTED and is_in_force(m, tx.now())),
        )
        for body in bodies
    )
    return tuple(role for role in roles if role.takes_part or role.offices or role.attends_as)


def list_meetings(tx: Transaction, roles: Iterable[HomeRole], tasks: Iterable[DutyLine]) -> tuple[HomeMeeting, ...]:
    """Return the meetings that are about to start or under way, and then the next few."""
    now, runs = tx.now(), {line.owed.meeting for line in tasks if line.owed.act in RUNNING}
    meetings = sorted(_list_unfinished(tx, roles, runs), key=lambda entry: (entry[0].held_at, entry[0].id))
    current = sum(has_started or meeting.held_at <= now + ABOUT_TO_START for meeting, _, has_started in meetings)
    meetings.sort(key=lambda entry: not entry[2])
    meetings = meetings[: current + MAX_MEETINGS]
    tx.together("meetings", [meeting.id for meeting, _, _ in meetings])
    result = []
    for index, (meeting, role, has_started) in enumerate(meetings):
        is_now, can_run = index < current, meeting.id in runs or role.is_officer
        is_needed = not can_run if is_now else role.is_secretary or role.seats
        attendance = load_attendance_list(tx, meeting.id, tx.holders(meeting.body)) if is_needed else AttendanceList()
        items = tx.items(meeting.id) if role.is_secretary and not is_now else ()
        is_away = any(seat in attendance.apologies for seat in role.seats)
        mandates = [mandate for mandate in tx.mandates_of(tx.act.person) if mandate.given_by == tx.act.person]
        mandates = [mandate for mandate in mandates if mandate.body == meeting.body]
        cover = (
            mandate for mandate in mandates if is_cover_shown(mandate, meeting.id, meeting.held_at, is_away=is_away)
        )
        deputies = (mandate for mandate in mandates if mandate.kind is MandateKind.ALTERNATE)
        result.append(
            HomeMeeting(
                meeting=meeting,
                role=role,
                is_now=is_now,
                is_far_off=meeting.held_at > now + SOON,
                has_started=has_started,
                can_run=can_run,
                is_present=tx.act.person in attendance.present.values(),
                is_away=is_away,
                cover=tuple(cover),
                absent_deputies=frozenset(m.id for m in deputies if m.person in attendance.apologies.values()),
                apologies=len(attendance.apologies),
                to_ratify=sum(
                    item.kind is ItemKind.RATIFICATION and item.state is ItemState.ACCEPTED for item in items
                ),
            )
        )
    return tuple(result)


def _list_unfinished(
    tx: Transaction, roles: Iterable[HomeRole], runs: Collection[str]
) -> Iterator[tuple[Meeting, HomeRole, bool]]:
    """Yield each meeting of today or later that is not closed, and any that the reader has still to close."""
    for role in roles:
        attends_all = bool(role.seats or role.is_secretary or role.attends_as)
        if not attends_all and all(cover.is_for_one_vote for cover in role.deputises):
            continue
        now, zone = tx.now(), ZoneInfo(role.terms.time_zone)
        for meeting, state in tx.unfinished_meetings(role.body.id):
            attends = attends_all or any(cover.covers(meeting) for cover in role.deputises)
            if meeting.id in runs or (attends and day_of(meeting.held_at, zone) >= day_of(now, zone)):
                yield meeting, role, state is SittingState.SITTING


def find_next_meeting(tx: Transaction, body: Body) -> Meeting | None:
    """Return the body's first meeting of today or later that has not been closed or cancelled."""
    zone = ZoneInfo(tx.terms(body.terms).time_zone)
    meetings = (meeting for meeting, _ in tx.unfinished_meetings(body.id))
    ahead = (meeting for meeting in meetings if day_of(meeting.held_at, zone) >= day_of(tx.now(), zone))
    return min(ahead, key=lambda meeting: meeting.held_at, default=None)


def find_running_meeting(tx: Transaction, body: Body) -> Meeting | None:
    """Return the body's meeting that is in progress."""
    running = (meeting for meeting, state in tx.unfinished_meetings(body.id) if state is SittingState.SITTING)
    return next((meeting for meeting in running if not is_past(meeting, tx.now())), None)


def list_open_votes(tx: Transaction, roles: Iterable[HomeRole], tasks: Iterable[DutyLine]) -> tuple[Decision, ...]:
    """Return the open votes that close soonest, leaving out those in which the reader has yet to vote."""
    to_vote = {line.owed.decision for line in tasks if line.owed.name in {"vote", "consent"}}
    deputised = {nomination.decision for nomination in tx.open_nominations_of(tx.act.person)}
    votes = (
        decision
        for role in roles
        for decision in tx.unsettled(role.body.id)
        if decision.state is DecisionState.OPEN and decision.id not in to_vote
        if role.follows_all_votes or decision.id in deputised
    )
    return tuple(sorted(votes, key=lambda decision: (decision.closes_at or NO_DAY, decision.ref))[:MAX_OPEN_VOTES])

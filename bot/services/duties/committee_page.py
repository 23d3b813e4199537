"""The read model for a committee's page, including its meetings and business in the coming year."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.calendar.frequency import DRIFT, list_shortfall
from bot.rules.days.dates import day_of
from bot.rules.parsing.money import STERLING
from bot.rules.terms.titles import titled
from bot.services.agenda.schedule import ComingMeeting, Schedule, list_coming_meetings
from bot.services.agenda.sub_committees import find_last_review_day, list_reviewed_here, list_reviews
from bot.services.agenda.yearly_business import PLANNED_AHEAD, plan_year
from bot.services.briefs.available_actions import list_commands_in
from bot.services.checks.visibility import Shown
from bot.services.duties.decision_duties import count_awaited
from bot.services.duties.home import CommitteeSummary, list_roles, select_chased, summarise_committee
from bot.services.duties.lists import build_lines
from bot.services.duties.task_cache import load_tasks
from bot.services.ledger.budgets import budgets_now
from bot.services.participants.batch_reads import read_decisions, read_roles
from bot.services.participants.body_roles import bodies_of
from bot.services.participants.duty_dates import list_deadlines
from bot.services.participants.viewers import can_see_in_body
from bot.services.shared_writes.confirmations import map_other_entries
from storage.facts import Act, Body, DecisionState, SittingState
from storage.transaction import Transaction

YEAR = timedelta(days=366)
ANNUAL_MEETING = "annual-meeting"
"""The name of the task in the terms that is done by holding that meeting."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BusinessDue:
    task: str
    title: str
    due_on: date
    sub_committee: str = ""
    """The name of the sub-committee whose terms are to be reviewed. `title` is then empty."""
    earlier_meeting: str = ""
    """The ID of the meeting to which it can be brought forward."""
    earlier_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingAhead:
    on: date
    held_at: datetime | None
    """None if it is only expected, by the day `on`."""
    business: tuple[BusinessDue, ...] = ()
    is_needed: bool = False
    """Whether the rules or this business need a meeting by the day `on`, and none is booked or expected."""


def load_year_ahead(tx: Transaction, body: Body) -> tuple[MeetingAhead, ...]:
    """If the terms set no frequency, a meeting that is not booked is listed only for the sake of its business."""
    terms, schedule = tx.terms(body.terms), Schedule(tx, body)
    today = day_of(tx.now(), ZoneInfo(terms.time_zone))
    coming = list_coming_meetings(tx, schedule, today + PLANNED_AHEAD)
    planned = [
        (
            business.meeting,
            BusinessDue(
                task=business.due.key,
                title=titled(terms, business.due.agenda),
                due_on=business.due.on,
                earlier_meeting=business.earlier.id if business.earlier else "",
                earlier_on=business.earlier.on if business.earlier else None,
            ),
        )
        for business in plan_year(tx, schedule)
        if business.meeting or business.lacks_meeting
    ]
    unplaced = [business for taken_at, business in planned if taken_at is None]
    needed = (
        MeetingAhead(on=day, held_at=None, business=tuple(due for due in unplaced if due.due_on == day), is_needed=True)
        for day in {business.due_on for business in unplaced}
    )
    # An expected meeting has the latest day on which it is likely to be held.
    year = [meeting for meeting in coming if meeting.on <= today + YEAR + (timedelta() if meeting.booked else DRIFT)]
    planned += _plan_reviews(tx, body, year, coming)
    meetings = (
        MeetingAhead(
            on=meeting.on,
            held_at=meeting.booked.meeting.held_at if meeting.booked else None,
            business=tuple(business for taken_at, business in planned if taken_at == meeting),
        )
        for meeting in year
    )
    listed = [meeting for meeting in meetings if meeting.held_at or meeting.business or terms.meetings.rhythm]
    listed += needed
    for due in list_deadlines(tx, body, today + YEAR):
        if due.name == ANNUAL_MEETING and due.on >= today and due.key not in tx.duties_said(body.id):
            title = next(duty.title for duty in terms.duties if duty.name == due.name)
            listed = _add_annual_meeting(listed, BusinessDue(task=due.key, title=titled(terms, title), due_on=due.on))
    listed += _list_missing(tx, schedule, listed, today)
    return tuple(sorted(listed, key=lambda meeting: meeting.on))


def _add_annual_meeting(meetings: list[MeetingAhead], annual: BusinessDue) -> list[MeetingAhead]:
    """Name it under a meeting in its month. Otherwise it takes the place of the nearest that is only expected."""
    due_on = annual.due_on
    if held := next((meeting for meeting in meetings if due_on.replace(day=1) <= meeting.on <= due_on), None):
        return [replace(row, business=(annual, *row.business)) if row is held else row for row in meetings]
    spare = (meeting for meeting in meetings if not (meeting.held_at or meeting.business))
    nearest = min(spare, key=lambda meeting: (meeting.on.year != due_on.year, abs(meeting.on - due_on)), default=None)
    others = [meeting for meeting in meetings if meeting is not nearest]
    return [*others, MeetingAhead(on=due_on, held_at=None, business=(annual,), is_needed=True)]


def _list_missing(
    tx: Transaction, schedule: Schedule, ahead: Sequence[MeetingAhead], today: date
) -> list[MeetingAhead]:
    """Return the meetings that this calendar year would still lack, if the terms ask for a number each year."""
    terms = tx.terms(schedule.body.terms)
    zone, now = ZoneInfo(terms.time_zone), tx.now()
    held = (entry.meeting.held_at for entry in schedule.by_id.values() if entry.state is not SittingState.STOOD_DOWN)
    days = [*(day_of(held_at, zone) for held_at in held if held_at <= now), *(meeting.on for meeting in ahead)]
    since = day_of(tx.adopted_at(schedule.body.id) or now, zone)
    missing = list_shortfall(terms.meetings.rhythm, days, since, today.year)
    return [MeetingAhead(on=day, held_at=None, is_needed=True) for day in missing if day >= today]


def _plan_reviews(
    tx: Transaction, body: Body, year: Sequence[ComingMeeting], coming: Sequence[ComingMeeting]
) -> Iterator[tuple[ComingMeeting, BusinessDue]]:
    """Yield each review of a sub-committee's terms with the meeting that has it, or else the first that would."""
    if not (reviewed_here := list_reviewed_here(tx, body)):
        return
    items = {
        (sent.body, sent.duty): tx.item(sent.item) for sent in tx.sent_here(body.id) if sent.item and not sent.became
    }
    listed = set()
    for meeting in (meeting for meeting in year if meeting.is_regular and meeting.takes_business):
        for child, due in list_reviews(tx, reviewed_here, find_last_review_day(meeting.on, coming)):
            if (child.id, due.key) not in listed:
                listed.add((child.id, due.key))
                item = items.get((child.id, due.key))
                has_it = (other for other in year if item and not item.left_off_by and other.id == item.meeting)
                yield (
                    next(has_it, meeting),
                    BusinessDue(task=due.key, title="", due_on=due.on, sub_committee=child.name),
                )


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteeQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteePage:
    summary: CommitteeSummary
    is_secretary: bool = False
    open_votes: int = 0
    is_officer: bool = False
    unconfirmed_entries: int = 0
    """Ratifications, approvals of minutes and appointments from a write-up that await a second person."""
    overspent: tuple[tuple[str, int], ...] = ()
    """The name of each current budget that is overspent as far as the reader knows, and by how many pence."""
    currency: str = STERLING
    commands: frozenset[str] = frozenset()
    """The commands that the reader can use in this committee."""
    year: tuple[MeetingAhead, ...] = ()


def find_own_committee(tx: Transaction, query: CommitteeQuery) -> Body | None:
    """Return the body if it is one of the reader's own. An office in its parent committee is not enough."""
    read_roles(tx, query.act.person)
    return next((body for body in bodies_of(tx, query.act.person) if body.id == query.body), None)


def load_committee_page(tx: Transaction, query: CommitteeQuery) -> CommitteePage | None:
    """Return a committee's page, or None if it is not one of the reader's own."""
    if (body := find_own_committee(tx, query)) is None:
        return None
    tx.parent_named(body.id)  # While every body is in the batch, this also reads who its sub-committees are.
    person = query.act.person
    roles = list_roles(tx, (body,), person)
    chased = select_chased(tx, roles, person)
    lines = build_lines(load_tasks(tx, (body,), chased)[body.id], body, person, tx.now())
    unsettled = tx.unsettled(body.id)
    closed = [decision for decision in unsettled if decision.current_state is DecisionState.CLOSED]
    read_decisions(tx, closed)
    return CommitteePage(
        summary=summarise_committee(tx, body, lines, count_awaited(tx, body.id), is_chased=body.id in chased),
        is_secretary=any(role.is_secretary for role in roles),
        open_votes=sum(decision.state is DecisionState.OPEN for decision in unsettled),
        is_officer=any(role.is_officer for role in roles),
        unconfirmed_entries=_count_unconfirmed_entries(tx, body),
        overspent=_list_overspent(tx, body, person),
        currency=tx.terms(body.terms).currency,
        commands=list_commands_in(tx, body),
        year=load_year_ahead(tx, body),
    )


def _count_unconfirmed_entries(tx: Transaction, body: Body) -> int:
    asked = (map_other_entries(tx, sitting.meeting).values() for sitting in tx.sittings_at_hand(body.id))
    return len({entry.id for by_person in asked for entries in by_person for entry in entries})


def _list_overspent(tx: Transaction, body: Body, person: str) -> tuple[tuple[str, int], ...]:
    budgets = budgets_now(tx, body, person) if can_see_in_body(tx, Shown.BUDGETS, body.id, person, "") else ()
    return tuple((brief.budget.name, -brief.left) for brief in budgets if brief.left < 0)

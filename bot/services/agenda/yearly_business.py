"""Work out which meeting takes each task that only a meeting can agree, such as an annual plan. Read-only.

Once a meeting has deferred such an item, or not reached it, `plan_matter` follows it like any other.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import Due
from bot.rules.days.dates import day_of
from bot.rules.facts.findings import Result
from bot.services.agenda.items import is_automatic, is_withdrawn
from bot.services.agenda.schedule import ComingMeeting, Schedule, list_coming_meetings
from bot.services.agenda.unfinished_business import Move, is_pending, is_unfinished
from bot.services.participants.duty_dates import list_deadlines
from bot.services.results.outcomes import ended, opened_again, outcome_now
from bot.services.results.referrals import find_deciding_motion
from bot.services.results.rules_input import load_facts
from storage.facts import AgendaItem, Body, Decision, ItemKind, ItemState, SittingState
from storage.transaction import Transaction

PLANNED_AHEAD = timedelta(days=366 + 124)
"""A year of meetings, and the business that falls due between the last of them and the next."""
TIME_TO_CALL = timedelta(days=35)
"""This close to its date, business no longer waits for a meeting that is only expected, if a booked one can take it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class YearlyBusiness:
    """A task that awaits a meeting's agreement."""

    due: Due
    meeting: ComingMeeting | None
    """The meeting that is to take it, if there is one."""
    move: Move
    """What must change on the agendas for that."""
    pending: tuple[AgendaItem, ...] = ()
    """Its items that have yet to be taken."""
    source: AgendaItem | None = None
    """Its newest item, whose papers and confidentiality any other takes."""
    earlier: ComingMeeting | None = None
    """The booked meeting to which it can be brought forward."""
    lacks_meeting: bool = False
    """Whether a meeting must be called for it to be agreed in time."""


def is_agreed(tx: Transaction, body: str, task: str) -> bool:
    """Return whether a decision on a task's business is carried as things now stand."""
    return any(_is_carried(tx, decision) for decision in _list_decisions(tx, _list_items(tx, body, task)))


def _is_carried(tx: Transaction, decision: Decision) -> bool:
    outcome = outcome_now(tx, load_facts(tx, decision))
    return outcome is not None and outcome.result is Result.CARRIED and not opened_again(tx, decision)


def _list_items(tx: Transaction, body: str, task: str) -> list[AgendaItem]:
    """Return every item on a task's matter, oldest first. Of two that are as old, one that is still there is last."""
    matters = dict.fromkeys(item.matter for item in tx.task_items(body) if item.task == task)
    items = (item for matter in matters for item in tx.matter_items(matter) if item.kind is ItemKind.MATTER)
    return sorted(items, key=lambda item: (item.proposed_at, not is_withdrawn(item)))


def _list_decisions(tx: Transaction, items: Sequence[AgendaItem]) -> list[Decision]:
    """Return the decisions on these items' matters, and any motion under a heading that covered one of them."""
    decisions = [decision for matter in {item.matter for item in items} for decision in tx.matter_decisions(matter)]
    covering = (tx.decision(tabled.decision) for item in items if (tabled := find_deciding_motion(tx, item)))
    return [decision for decision in (*decisions, *covering) if decision and decision.withdrawn_at is None]


def list_business_due(tx: Transaction, body: Body, last: date) -> list[Due]:
    """Return the deadlines up to `last` for business that is neither agreed nor marked as done."""
    if not any(duty.agenda for duty in tx.terms(body.terms).duties):
        return []
    dues = (due for due in list_deadlines(tx, body, last) if due.agenda)
    return [due for due in dues if due.key not in tx.duties_said(body.id) and not is_agreed(tx, body.id, due.key)]


def plan_business(tx: Transaction, schedule: Schedule, dues: Sequence[Due]) -> list[YearlyBusiness]:
    """Return the plan for each of these deadlines, which are in date order."""
    if not dues:
        return []
    today = _get_today(tx, schedule.body)
    coming = list_coming_meetings(tx, schedule, max(dues[-1].on, today + PLANNED_AHEAD))
    return [_plan(tx, schedule, due, [meeting for meeting in coming if meeting.takes_business]) for due in dues]


def plan_year(tx: Transaction, schedule: Schedule) -> list[YearlyBusiness]:
    last = _get_today(tx, schedule.body) + PLANNED_AHEAD
    return plan_business(tx, schedule, list_business_due(tx, schedule.body, last))


def plan_yearly_moves(tx: Transaction, schedule: Schedule) -> Iterator[Move]:
    """Yield the changes that put each task on its agenda, and that take off any which has ended or has a new date."""
    if not schedule.list_open():
        return
    year = plan_year(tx, schedule)
    yield from (business.move for business in year if business.move.remove or business.move.to)
    outstanding = {business.due.key for business in year}
    for entry in schedule.list_open():
        items = tx.items(entry.meeting.id) if entry.state is SittingState.CALLED else ()
        for item in items:
            if item.task and item.task not in outstanding and is_automatic(item) and is_pending(tx, schedule, item):
                yield Move(remove=(item,))


def _get_today(tx: Transaction, body: Body) -> date:
    return day_of(tx.now(), ZoneInfo(tx.terms(body.terms).time_zone))


def _plan(tx: Transaction, schedule: Schedule, due: Due, coming: Sequence[ComingMeeting]) -> YearlyBusiness:
    items = [item for item in _list_items(tx, schedule.body.id, due.key) if is_automatic(item) or not item.left_off_by]
    live = [item for item in items if item.state is not ItemState.NOT_TAKEN]
    pending = sorted(
        (item for item in live if is_pending(tx, schedule, item)),
        key=lambda item: (schedule.by_id[item.meeting].meeting.held_at, is_automatic(item)),
    )
    history = [item for item in live if item not in pending]
    taken = [item for item in history if schedule.by_id[item.meeting].state is not SittingState.STOOD_DOWN]
    current = next((meeting for meeting in coming if pending and meeting.id == pending[0].meeting), None)
    plan = YearlyBusiness(
        due=due, meeting=current, move=Move(), pending=tuple(pending), source=next(iter(pending or items[-1:]), None)
    )
    is_removed = not pending and any(item.left_off_by for item in items[-1:])
    if is_removed or (pending and current is None):  # In the second case, its meeting has started.
        return plan
    if not _is_finished_unagreed(tx, schedule, taken, items):
        return _follow_unfinished(schedule, plan, taken, coming)
    in_time = _choose_meeting(due, coming, _get_today(tx, schedule.body))
    target = in_time or next((meeting for meeting in coming if meeting.is_regular and not taken), None)
    if current is not None and _stays(plan, current, in_time, was_cancelled=len(history) > len(taken)):
        target = current
    return replace(
        plan,
        meeting=target,
        move=_build_move(plan, target, can_remove_copies=len(history) == len(taken)),
        earlier=_find_earlier_meeting(target, coming),
        lacks_meeting=not _is_booked_in_time(target, due),
    )


def _is_finished_unagreed(
    tx: Transaction, schedule: Schedule, taken: Sequence[AgendaItem], items: Sequence[AgendaItem]
) -> bool:
    """Return whether nothing else will bring the business back or settle it. That is so if no meeting has had it."""
    outcomes = (ended(tx, decision) for decision in _list_decisions(tx, items))
    if any(outcome is None or outcome.result is Result.UNDETERMINED for outcome in outcomes):
        return False
    return all(
        schedule.by_id[item.meeting].state is SittingState.CLOSED and not is_unfinished(tx, item, is_over=True)
        for item in taken[-1:]
    )


def _follow_unfinished(
    schedule: Schedule, plan: YearlyBusiness, taken: Sequence[AgendaItem], coming: Sequence[ComingMeeting]
) -> YearlyBusiness:
    """Business that a meeting passed on goes to the next. One that is not yet written up may have agreed it."""
    is_passed_on = any(
        schedule.by_id[item.meeting].state is SittingState.CLOSED and item.state is not ItemState.DONE
        for item in taken[-1:]
    )
    if not is_passed_on:
        return plan
    first = taken[-1].deferred_until or ""
    meeting = plan.meeting or next((meeting for meeting in coming if meeting.on.isoformat() >= first), None)
    return replace(plan, meeting=meeting, lacks_meeting=not _is_booked_in_time(meeting, plan.due))


def _is_booked_in_time(meeting: ComingMeeting | None, due: Due) -> bool:
    return meeting is not None and meeting.booked is not None and meeting.on <= due.on


def _choose_meeting(due: Due, coming: Sequence[ComingMeeting], today: date) -> ComingMeeting | None:
    """Return the last regular meeting by the due date or, if there is none, the last of any other kind."""
    in_time = [meeting for meeting in coming if meeting.on <= due.on]
    if today >= due.on - TIME_TO_CALL:
        in_time = [meeting for meeting in in_time if meeting.booked] or in_time
    return max(in_time, key=lambda meeting: (meeting.is_regular, meeting.on), default=None)


def _stays(plan: YearlyBusiness, current: ComingMeeting, in_time: ComingMeeting | None, *, was_cancelled: bool) -> bool:
    """Return whether an item keeps its meeting, because someone chose it or members may have been told of it."""
    is_fixed = was_cancelled or not is_automatic(plan.pending[0]) or _has_agreed_agenda(current)
    return is_fixed and (current.on <= plan.due.on or not _is_booked_in_time(in_time, plan.due))


def _has_agreed_agenda(meeting: ComingMeeting) -> bool:
    sitting = meeting.booked.sitting if meeting.booked else None
    return sitting is not None and sitting.agenda_agreed_at is not None


def _build_move(plan: YearlyBusiness, target: ComingMeeting | None, *, can_remove_copies: bool) -> Move:
    """`plan_matter` would restore its copy of a cancelled meeting's item, so that is left for it to remove."""
    meeting = target.id if target else ""
    survivor = next((item for item in plan.pending if item.meeting == meeting), None)
    others = (item for item in plan.pending if item is not survivor and is_automatic(item))
    remove = tuple(item for item in others if item.task or can_remove_copies or (meeting and not survivor))
    if survivor is not None:
        return Move(remove=remove, replaced_by=survivor)
    return Move(remove=remove, to=meeting, source=plan.source, task=plan.due)


def _find_earlier_meeting(target: ComingMeeting | None, coming: Sequence[ComingMeeting]) -> ComingMeeting | None:
    if target is None or _has_agreed_agenda(target):
        return None
    return next((meeting for meeting in reversed(coming) if meeting.booked and meeting.on < target.on), None)

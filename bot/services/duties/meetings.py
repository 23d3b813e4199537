"""Duties that the terms set around each meeting: papers, declarations, cover, the log and minutes."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.calendar.duties import from_meeting, ladder_of
from bot.services.agenda.items import is_limited_to_notice
from bot.services.common.cover import list_meeting_cover
from bot.services.duties.around_meetings import (
    CALL_FOR_ITEMS,
    MINUTES_ACTS,
    after,
    apologies_cover,
    before,
    chair_cover,
    during,
    find_papers_day,
    from_before,
    list_confirmation_duties,
    minutes_to_send,
    release_for_site,
)
from bot.services.duties.body_that_day import DUTY_DONE, at_meeting, has_merged_reminders
from bot.services.duties.duty import NO_DAY
from bot.services.duties.owners import MEMBERS
from bot.services.people.at_meeting import days_off
from bot.services.people.held_meetings import is_held
from bot.services.people.moves import find_seat
from bot.services.people.recusals import list_declared_at
from bot.services.people.terms_days import list_deadlines
from storage.facts import MandateKind, MinutesState, SittingState
from storage.facts.around_meetings import NothingDeclared

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from datetime import datetime

    from bot.rules.calendar.duties import Due
    from bot.rules.schema.duty_slots import DutyForm
    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields
    from storage.facts import Meeting, Sitting

LAST = 3
"""How many of the latest past meetings still produce duties if they were never started or are fully minuted."""


def by_meetings(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the duties for each of the body's meetings that is not yet fully settled."""
    past, followers = len(here.meetings) - len(here.ahead), _list_next_meetings(here)
    yield from from_before(here, followers[0])
    for index, meeting in enumerate(here.meetings):
        sitting = here.sittings.get(meeting.id)
        if sitting is None and index < past - LAST:
            continue
        if sitting is not None and sitting.minutes is MinutesState.APPROVED and index < past - LAST:
            yield from release_for_site(here, meeting)
            continue
        yield from list_confirmation_duties(here, meeting)
        dues = from_meeting(
            here.terms, here.day(meeting.held_at), days_off(here.terms, meeting.held_at), kind=meeting.kind
        )
        for due in dues:
            if due.on <= here.last and (duty := _BUILDERS.get(due.name, _own)(here, meeting, sitting, due)) is not None:
                yield duty
        if sitting is None or sitting.state is SittingState.CALLED:
            yield from before(here, meeting, dues)
        elif sitting.state is SittingState.SITTING:
            yield during(here, meeting)
        elif sitting.state is SittingState.CLOSED:
            yield from after(here, meeting, followers[index + 1])
        is_running = sitting is not None and sitting.state is SittingState.SITTING  # That is a task already.
        if not is_running and all(due.name != "minutes" for due in dues) and _needs_minutes(here, meeting, sitting):
            yield minutes_to_send(here, meeting)


def _needs_minutes(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None) -> bool:
    is_unsent = sitting is not None and sitting.minutes is MinutesState.NONE and not sitting.has_approved_minutes
    return is_unsent and is_held(here.tx, meeting, sitting)


def _list_next_meetings(here: BodyThatDay) -> list[Meeting | None]:
    """Return the first meeting that can still take business, then the next such meeting after each one.

    A meeting that is limited to the business in its notice does not count.
    """
    following: list[Meeting | None] = [None]
    for meeting in reversed(here.meetings):
        sitting = here.sittings.get(meeting.id)
        is_open = meeting.held_at > here.now if sitting is None else sitting.state is not SittingState.CLOSED
        is_limited = (
            is_open
            and sitting is not None
            and (sitting.lacks_notice or is_limited_to_notice(here.terms, meeting, sitting))
        )
        following.append(meeting if is_open and not is_limited else following[-1])
    return following[::-1]


def _is_ahead(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None) -> bool:
    """Return whether a meeting is in the future and has not been started or closed."""
    return meeting.held_at > here.now and (sitting is None or sitting.state is SittingState.CALLED)


def _build_papers_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the task of sending the papers, until they are sent or the meeting starts."""
    if not _is_ahead(here, meeting, sitting) or (sitting is not None and sitting.papers_sent_at is not None):
        return None
    on = find_papers_day(here, meeting, due.on)
    at = min(here.end(on), meeting.held_at) if on != due.on else None
    return _build_duty(here, meeting, replace(due, on=on), here.who(due.owner), "meeting-agenda", at=at)


def _build_items_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the invitation to suggest items, if the terms list reminders of it. It is optional, so never overdue."""
    is_open = _is_ahead(here, meeting, sitting) and (sitting is None or sitting.agenda_agreed_at is None)
    if not is_open or due.on < here.today or not ladder_of(here.terms, due.name).before:
        return None
    duty = _build_duty(here, meeting, due, here.members if due.owner == MEMBERS else here.owing(due), "agenda-item")
    return None if has_merged_reminders(here.tx, duty) else duty


def _build_declare_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the members' duty to declare their interests, or make a nil return, before the meeting."""
    if not _is_ahead(here, meeting, sitting):
        return None
    nil_returns = here.tx.all(NothingDeclared, meeting=meeting.id)
    seats = (find_seat(here.tx, here.body.id, here.holders, answer.seat, answer.person) for answer in nil_returns)
    answered = {*(answer.person for answer in nil_returns), *map(here.holders.get, seats)}
    answered |= {conflict.declared_by for conflict in list_declared_at(here.tx, meeting.id)}
    silent = tuple(person for person in here.members if person not in answered)
    if not silent:
        return None
    deputies = tuple(
        mandate.person
        for mandate in list_meeting_cover(here.tx, meeting, MandateKind.ALTERNATE)
        if mandate.given_by in silent and mandate.person not in answered
    )
    return replace(_build_duty(here, meeting, due, silent, "meeting-declare", at=meeting.held_at), helpers=deputies)


def _build_log_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the duty to complete the financial log, while the meeting is under way."""
    if sitting is None or sitting.state is not SittingState.SITTING:
        return None
    duty = _build_duty(here, meeting, due, here.who(due.owner), "meeting-run")
    return replace(duty, ladder=replace(duty.ladder, before=(0,)))


def _build_minutes_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the duty to send the draft minutes of a meeting that was held, which must be closed first."""
    if sitting is None or not _needs_minutes(here, meeting, sitting):
        return None
    is_open = sitting.state is SittingState.SITTING
    duty = _build_duty(here, meeting, due, here.who(due.owner), MINUTES_ACTS[sitting.state])
    return replace(duty, since=NO_DAY if is_open else meeting.held_at, helpers=here.running(here.house(meeting)))


def _build_cover_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    return apologies_cover(here, meeting, due) if _is_ahead(here, meeting, sitting) else None


def _build_chair_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    return chair_cover(here, meeting, due) if _is_ahead(here, meeting, sitting) else None


def _skip_duty(_here: BodyThatDay, _meeting: Meeting, _sitting: Sitting | None, _due: Due) -> Duty | None:
    """Return no task: it follows from a decision or the minutes."""
    return None


def _own(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return a custom duty that the terms set for each meeting, which someone must mark as done."""
    form = here.form(due.name)
    follows = form is not None and form.due.is_after_meeting
    if not _is_ahead(here, meeting, sitting) and not (follows and is_held(here.tx, meeting, sitting)):
        return None
    was_called_later = sitting is not None and sitting.called_by and here.end(due.on) <= sitting.called_at
    if was_called_later and form is not None and form.met_by is None:  # No one could have done it in time.
        return None
    if f"{due.name}:{meeting.id}" in here.done or _is_met(here, meeting, form):
        return None
    return _build_duty(here, meeting, due, here.owing(due), DUTY_DONE)


def _build_call_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the task of calling for agenda items, until the agenda is agreed."""
    if sitting is not None and sitting.agenda_agreed_at is not None:
        return None
    return _own(here, meeting, sitting, due)


def _is_met(here: BodyThatDay, meeting: Meeting, form: DutyForm | None) -> bool:
    """Return whether the duty's `met_by` duty was done when it last fell due before the meeting."""
    if form is None or form.met_by is None:
        return False
    held = here.day(meeting.held_at)
    dues = [due.on for due in list_deadlines(here.tx, here.body, held) if due.name == form.met_by and due.on < held]
    return not dues or f"{form.met_by}:{dues[-1].isoformat()}" in here.done


def _build_duty(
    here: BodyThatDay, meeting: Meeting, due: Due, owners: tuple[str, ...], act: str, *, at: datetime | None = None
) -> Duty:
    """Build a duty for a meeting. If `at` is given, it is due then instead of at the end of the day."""
    fields: DutyFields = {**at_meeting(meeting), "subject": meeting.id}
    if at is not None:
        fields["due"] = at
    return here.of_terms(due, meeting.id, owners, act, **fields)


_BUILDERS: dict[str, Callable[[BodyThatDay, Meeting, Sitting | None, Due], Duty | None]] = {
    "agenda-items": _build_items_duty,
    "items-asked": _build_items_duty,
    CALL_FOR_ITEMS: _build_call_duty,
    "papers": _build_papers_duty,
    "declarations": _build_declare_duty,
    "financial-log": _build_log_duty,
    "minutes": _build_minutes_duty,
    "ratification": _skip_duty,
    "minutes-release": _skip_duty,
    "minutes-copies": _skip_duty,
    "apologies-cover": _build_cover_duty,
    "chair-cover": _build_chair_duty,
}

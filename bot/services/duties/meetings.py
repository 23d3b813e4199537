"""What is owed around a body's meetings: items, agenda and papers, declarations, cover, the log, the minutes."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.calendar.duties import from_meeting
from bot.services.agenda.items import is_limited_to_notice
from bot.services.duties.around_meetings import (
    after,
    apologies_cover,
    before,
    chair_cover,
    during,
    from_before,
    minutes_to_send,
    release_for_site,
)
from bot.services.duties.body_that_day import DUTY_DONE, at_meeting
from bot.services.duties.calendar import dated
from bot.services.duties.duty import NO_DAY
from bot.services.duties.owners import MEMBERS
from bot.services.people.at_meeting import days_off, lasts
from storage.facts import ItemKind, MandateKind, MinutesState, OfferState, SittingState

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from datetime import datetime

    from bot.rules.calendar.duties import Due
    from bot.rules.schema.duty_slots import DutyForm
    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields
    from storage.facts import Meeting, Sitting

LAST = 3
"""Meetings that nobody began here: so many of the latest are still asked after."""


def by_meetings(here: BodyThatDay) -> Iterator[Duty]:
    """What is owed around every meeting that is not settled for good."""
    past, followers = len(here.meetings) - len(here.ahead), _followers(here)
    yield from from_before(here, followers[0])
    for place, meeting in enumerate(here.meetings):
        sitting = here.sittings.get(meeting.id)
        if sitting is None and place < past - LAST:
            continue
        if sitting is not None and sitting.minutes is MinutesState.APPROVED and place < past - LAST:
            yield from release_for_site(here, meeting)
            continue
        dues = from_meeting(
            here.terms, here.day(meeting.held_at), days_off(here.terms, meeting.held_at), kind=meeting.kind
        )
        for due in dues:
            if due.on <= here.last and (made := _HOW.get(due.name, _own)(here, meeting, sitting, due)) is not None:
                yield made
        if sitting is None or sitting.state is SittingState.CALLED:
            yield from before(here, meeting, dues)
        elif sitting.state is SittingState.SITTING:
            yield during(here, meeting)
        elif sitting.state is SittingState.CLOSED:
            yield from after(here, meeting, followers[place + 1])
            if sitting.minutes is MinutesState.NONE and all(due.name != "minutes" for due in dues):
                yield minutes_to_send(here, meeting)


def _followers(here: BodyThatDay) -> list[Meeting | None]:
    """The first meeting at which something can still be done, then for each the first after it.

    One that was called for what it names is none.
    """
    found: list[Meeting | None] = [None]
    for meeting in reversed(here.meetings):
        sitting = here.sittings.get(meeting.id)
        is_open = meeting.held_at > here.now if sitting is None else sitting.state is not SittingState.CLOSED
        is_limited = is_open and sitting is not None and is_limited_to_notice(here.terms, meeting, sitting)
        found.append(meeting if is_open and not is_limited else found[-1])
    return found[::-1]


def _is_ahead(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None) -> bool:
    """Whether a meeting is still to come, and neither begun nor closed."""
    return meeting.held_at > here.now and (sitting is None or sitting.state is SittingState.CALLED)


def _items(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """The call for items: of those who have brought none, until it closes; nothing is owed afterwards."""
    if not _is_ahead(here, meeting, sitting) or here.end(due.on) <= here.now:
        return None
    brought = {one.proposed_by for one in here.tx.items(meeting.id) if one.kind is ItemKind.MATTER}
    people = here.members if due.owner == MEMBERS else here.who(due.owner)
    asked = tuple(person for person in people if person not in brought)
    return _made(here, meeting, due, asked, "agenda-item") if asked else None


def _papers(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the task of sending the papers, until they are sent or the meeting starts."""
    if not _is_ahead(here, meeting, sitting) or (sitting is not None and sitting.papers_sent_at is not None):
        return None
    return _made(here, meeting, due, here.who(due.owner), "meeting-agenda")


def _declarations(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Each member declares, or says that there is nothing to declare, before the meeting begins."""
    if not _is_ahead(here, meeting, sitting):
        return None
    nil_returns = here.tx.nothing_declared(meeting.id)
    said = {person for answer in nil_returns for person in (answer.person, here.holders.get(answer.seat))}
    said |= {one.declared_by for one in here.tx.item_conflicts(meeting.id) if not one.raised_by}
    silent = tuple(person for person in here.members if person not in said)
    if not silent:
        return None
    deputies = tuple(
        mandate.person
        for mandate in here.tx.mandates(here.body.id, MandateKind.ALTERNATE)
        if mandate.state is OfferState.ACCEPTED
        and mandate.given_by in silent
        and mandate.person not in said
        and lasts(mandate, meeting.held_at, meeting.id)
    )
    return replace(_made(here, meeting, due, silent, "meeting-declare", at=meeting.held_at), helpers=deputies)


def _log(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """The financial log is completed while the meeting is on, before it is closed."""
    if sitting is None or sitting.state is not SittingState.SITTING:
        return None
    made = _made(here, meeting, due, here.who(due.owner), "meeting-run")
    return replace(made, ladder=replace(made.ladder, before=(0,)))


def _minutes(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """The draft of a meeting that was held goes to the members; the meeting is closed first."""
    if sitting is None or sitting.began_at is None or sitting.minutes is not MinutesState.NONE:
        return None
    sits = sitting.state is SittingState.SITTING
    made = _made(here, meeting, due, here.who(due.owner), "meeting-run" if sits else "meeting-minutes")
    return replace(made, since=NO_DAY if sits else meeting.held_at, helpers=here.running(here.house(meeting)))


def _apologies(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    return apologies_cover(here, meeting, due) if _is_ahead(here, meeting, sitting) else None


def _chair(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    return chair_cover(here, meeting, due) if _is_ahead(here, meeting, sitting) else None


def _elsewhere(_here: BodyThatDay, _meeting: Meeting, _sitting: Sitting | None, _due: Due) -> Duty | None:
    """Return no task: it follows from a decision or the minutes, or is only an invitation in the meeting notice."""
    return None


def _own(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Something that the terms want around each meeting, and only a person can say is done."""
    form = here.form(due.name)
    follows = form is not None and form.due.days_after is not None
    if meeting.held_at <= here.now and (not follows or sitting is None or sitting.began_at is None):
        return None
    was_called_later = sitting is not None and sitting.called_by and here.end(due.on) <= sitting.called_at
    if was_called_later and form is not None and form.met_by is None:  # No one could have done it in time.
        return None
    if f"{due.name}:{meeting.id}" in here.done or _is_met(here, meeting, form):
        return None
    return _made(here, meeting, due, here.owing(due), DUTY_DONE)


def _is_met(here: BodyThatDay, meeting: Meeting, form: DutyForm | None) -> bool:
    """Whether the other duty by which this one is met is done, as it last came due before the meeting."""
    if form is None or form.met_by is None:
        return False
    held = here.day(meeting.held_at)
    dues = [one.on for one in dated(here, held) if one.name == form.met_by and one.on < held]
    return not dues or f"{form.met_by}:{dues[-1].isoformat()}" in here.done


def _made(
    here: BodyThatDay, meeting: Meeting, due: Due, owners: tuple[str, ...], act: str, *, at: datetime | None = None
) -> Duty:
    """A duty around a meeting; `at`: where it is due at a moment and not at the end of the day."""
    fields: DutyFields = {**at_meeting(meeting), "subject": meeting.id}
    if at is not None:
        fields["due"] = at
    return here.of_terms(due, meeting.id, owners, act, **fields)


_HOW: dict[str, Callable[[BodyThatDay, Meeting, Sitting | None, Due], Duty | None]] = {
    "agenda-items": _items,
    "items-asked": _elsewhere,
    "papers": _papers,
    "declarations": _declarations,
    "financial-log": _log,
    "minutes": _minutes,
    "ratification": _elsewhere,
    "minutes-release": _elsewhere,
    "minutes-copies": _elsewhere,
    "apologies-cover": _apologies,
    "chair-cover": _chair,
}

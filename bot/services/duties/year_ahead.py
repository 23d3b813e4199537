"""The read model for a committee's coming year: its meetings, each with the business that is due at it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.terms.titles import titled
from bot.services.agenda.coming_meetings import list_coming_meetings
from bot.services.agenda.from_below import find_last_review_day, list_reviewed_here, list_reviews
from bot.services.agenda.schedule import Schedule
from bot.services.agenda.yearly_business import PLANNED_AHEAD, plan_year

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from datetime import date, datetime

    from bot.services.agenda.coming_meetings import ComingMeeting
    from storage.facts import Body
    from storage.transaction import Transaction

YEAR = timedelta(days=366)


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
    """Whether no meeting is booked or expected for this business, which is due on the day `on`."""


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
    planned += _plan_reviews(tx, body, [meeting for meeting in coming if meeting.on <= today + YEAR], coming)
    meetings = (
        MeetingAhead(
            on=meeting.on,
            held_at=meeting.booked.meeting.held_at if meeting.booked else None,
            business=tuple(business for taken_at, business in planned if taken_at == meeting),
        )
        for meeting in coming
        if meeting.on <= today + YEAR
    )
    listed = (meeting for meeting in meetings if meeting.held_at or meeting.business or terms.meetings.rhythm)
    return tuple(sorted((*listed, *needed), key=lambda meeting: meeting.on))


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

"""The task of calling a meeting for business that no booked meeting can agree in time."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.calendar.rhythm import last_for_notice
from bot.rules.days.dates import DAY
from bot.rules.days.ladder import Ladder
from bot.rules.terms.titles import titled
from bot.services.agenda.coming_meetings import find_regular_kind
from bot.services.agenda.schedule import Schedule
from bot.services.agenda.yearly_business import list_business_due, plan_business
from bot.services.people.at_meeting import days_off

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from bot.rules.calendar.duties import Due
    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields

NAME = "business-meeting"
WARNINGS = Ladder(before=(28, 14))
_LONGEST_NOTICE = timedelta(days=35)


def for_yearly_business(here: BodyThatDay) -> Iterator[Duty]:
    """Yield one task for each date, for the Chair and the secretaries. It ends once it is too late to give notice."""
    warned = max(WARNINGS.before) * DAY
    last = max(here.last, here.today + warned) + _LONGEST_NOTICE
    dues = [due for due in list_business_due(here.tx, here.body, last) if due.on > here.today]
    by_day: dict[date, list[Due]] = {}
    for business in plan_business(here.tx, Schedule(here.tx, here.body), dues) if dues else ():
        if business.lacks_meeting:
            by_day.setdefault(business.due.on, []).append(business.due)
    kind = find_regular_kind(here.terms)
    for day, (first, *others) in by_day.items() if kind else ():
        on = last_for_notice(here.terms, kind=kind, held=day, holidays=days_off(here.terms, here.end(day))) or day - DAY
        fields: DutyFields = {
            "subject": here.body.id,
            "name": f"{NAME}-several" if others else NAME,
            "title": titled(here.terms, first.agenda),
            "clause": first.clause,
            "held_at": here.end(day) - timedelta(hours=12),
            "since": here.end(on - warned - DAY),
            "ladder": WARNINGS,
        }
        if on >= here.today:
            owners = tuple(dict.fromkeys((*here.presiding, *here.secretariat)))
            yield here.owed(NAME, day.isoformat(), on, owners, "call-meeting", **fields)

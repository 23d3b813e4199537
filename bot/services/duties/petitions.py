"""What members have asked for together is owed by those who may do it, and then by those who asked."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from bot.services.petitions.meeting_requests import callers, last_day, meetings_wanted
from bot.services.votes.petitions import asking

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields


def on_petitions(here: BodyThatDay) -> Iterator[Duty]:
    """A meeting that enough members want: whoever may call it has so many days, and then they may."""
    rule = here.terms.meetings.on_request
    for one in meetings_wanted(here.tx, here.body.id) if rule else ():
        since = one.enough_at or one.asked_at
        fields: DutyFields = {
            "subject": one.id,
            "title": one.title,
            "clause": rule.clause if rule else "",
            "since": since,
        }
        last = last_day(here.terms, one)
        if last is None or here.today <= last or (rule and not rule.themselves):
            owners = callers(here.tx, here.body, here.terms)
            yield here.owed("asked-meeting", one.id, last or here.within(since), owners, "call-asked", **fields)
        else:
            owners = tuple(dict.fromkeys(asking(here.tx, one).values()))
            on = last + timedelta(days=here.terms.ladder.within)
            fields["since"] = here.end(last)
            yield here.owed("own-meeting", one.id, on, owners, "call-asked", **fields)

"""The part of the form that is about time: for notice, for discussion, for voting, and until a matter comes again."""

from __future__ import annotations

from datetime import timedelta
from typing import Literal, Self

from pydantic import model_validator

from bot.rules.schema.basics import Positive, Said, Small


class OpenFor(Said):
    """How long a vote stays open: at the least and at the most, in whole days, or in hours.

    `days`: of 24 hours (`calendar`), or `working` days, or `clear` days, which leave out the first and the last.
    """

    at_least_days: Small = 0
    at_most_days: Small | None = None
    days: Literal["calendar", "working", "clear"] = "calendar"
    at_least_hours: Positive | None = None
    at_most_hours: Positive | None = None

    @model_validator(mode="after")
    def _one_way(self) -> Self:
        if (self.at_least_hours and self.at_least_days) or (self.at_most_hours and self.at_most_days is not None):
            raise ValueError("must say days or hours, not both")
        return self

    @property
    def least(self) -> timedelta:
        """How long it is open at the least, where neither weekends nor midnights count."""
        return timedelta(days=self.at_least_days, hours=self.at_least_hours or 0)


class DiscussionForm(Said):
    """So long a matter is discussed before anybody votes on it outside a meeting. The time for voting begins then.

    `days`: of 24 hours (`calendar`), or `working` days, or `clear` days, which leave out the first and the last.
    """

    for_days: Positive | None = None
    for_hours: Positive | None = None
    days: Literal["calendar", "working", "clear"] = "calendar"

    @model_validator(mode="after")
    def _one_way(self) -> Self:
        if (self.for_days is None) is (self.for_hours is None):
            raise ValueError("must say for_days or for_hours, and not both")
        return self


class NoticeForm(Said):
    """How long before a meeting members must be told.

    `clear_days` leave out both ends; `days` count the day of the meeting; `working_days` are clear working days.
    `working: true` beside `days`: only working days are counted, the day of the meeting among them. `hours` are counted
    from the minute in which notice is given.
    """

    clear_days: Small | None = None
    days: Small | None = None
    working_days: Small | None = None
    hours: Positive | None = None
    working: bool = False

    @model_validator(mode="after")
    def _one_way(self) -> Self:
        if sum(one is not None for one in (self.clear_days, self.days, self.working_days, self.hours)) > 1:
            raise ValueError("must say one of: clear_days, days, working_days, hours")
        if self.working and self.days is None:
            raise ValueError("working goes with days; clear ones are working_days")
        return self

    @property
    def notice(self) -> int | None:
        """How many days or hours, of whichever sort; None where the terms name no notice."""
        found = (self.clear_days, self.days, self.working_days, self.hours)
        return next((one for one in found if one is not None), None)


class NotAgainForm(Said):
    """What was not carried is not put again for so many `months`, or `days`, from the day on which its vote ended."""

    months: Positive | None = None
    days: Positive | None = None

    @model_validator(mode="after")
    def _one_way(self) -> Self:
        if (self.months is None) is (self.days is None):
            raise ValueError("must say exactly one of: months, days")
        return self

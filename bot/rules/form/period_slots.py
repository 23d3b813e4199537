"""The part of the form that is about time for voting: how long a matter is discussed, and a vote stays open."""

from __future__ import annotations

from datetime import timedelta
from typing import Literal, Self

from pydantic import model_validator

from bot.rules.form.basics import Positive, Said, Small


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

"""The schema for duties: what is required, of whom, by when, and who is reminded."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property
from typing import Annotated, Literal, Self, get_args

from pydantic import Field, model_validator

from bot.rules.days.ladder import Ladder
from bot.rules.schema.basics import Id, Positive, Said, Slot, Small, Weekday

MeetingDuty = Literal["agenda-items", "papers", "declarations", "minutes", "financial-log", "ratification"]
CalendarDuty = Literal[
    "terms-review",
    "membership-review",
    "membership-confirmation",
    "chair-rotation",
    "declarations-refresh",
    "spending-plan",
    "risk-assessment",
    "payment-protocol",
    "schedules-review",
    "business-plan",
    "pooled-fund-report",
    "budget-setting",
    "budget-plan",
    "budget-sign-off",
]
MEETING_DUTIES: tuple[str, ...] = get_args(MeetingDuty)
CALENDAR_DUTIES: tuple[str, ...] = get_args(CalendarDuty)
OTHER_DUTIES = (
    *("items-asked", "apologies-cover", "chair-cover", "minutes-release", "minutes-copies"),
    *("alternate", "vacancy", "missed-meetings"),
)
"""Duties whose completion is derived from the record. Release and copies are timed from the approving meeting."""
NAMED_DUTIES = (*MEETING_DUTIES, *CALENDAR_DUTIES, *OTHER_DUTIES)
DayOfYear = Annotated[str, Field(pattern=r"^(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01]|end)$")]
OWN = "own"
"""The message key for a duty that has its own title in the terms, or no built-in name."""
_ANSWERED_BY_EACH = ("membership-confirmation", "declarations-refresh")
_AFTER_MEETING = ("days_after", "working_days_after")
_BY_MEETING = (
    "days_before",
    "clear_days_before",
    "working_days_before",
    "weekday_before",
    "on_the_day",
    *_AFTER_MEETING,
)
_BY_CALENDAR = ("every_years", "every_months", "every_weeks", "month_end", "each_year", "on_blank")
_BY_RECORD = {
    "days_in_post": "alternate",
    "days_vacant": "vacancy",
    "meetings_missed": "missed-meetings",
}
PARENT = "parent"
"""The recipient of a duty that is owed to the parent body."""
PARENT_CHAIR = "parent-chair"
"""The owner of a duty that falls to the chair of the parent body."""
DUE_WAYS = (*_BY_MEETING, *_BY_CALENDAR, *_BY_RECORD)


class DueForm(Slot):
    """The due date of a duty. Exactly one way of giving it must be set.

    Relative to a meeting: `days_before`, `clear_days_before`, `working_days_before`, `weekday_before` (the last such
    day before it, or earlier if that is a holiday), `on_the_day`, `days_after` or `working_days_after`. Working days
    leave out the day of the meeting: two working days after a Thursday is Monday.

    By the calendar: `every_years`, `every_months` or `every_weeks` counted from `since`, `month_end`, `each_year`
    ("06-30", or "02-end" for the end of a month), or `on_blank` (the date that fills a blank).

    From the record: a seat's `days_in_post` or `days_vacant`, or an attendee's consecutive `meetings_missed`.
    """

    days_before: Small | None = None
    clear_days_before: Small | None = None
    working_days_before: Small | None = None
    weekday_before: Weekday | None = None
    on_the_day: Literal[True] | None = None
    days_after: Small | None = None
    working_days_after: Small | None = None
    every_years: Positive | None = None
    every_months: Positive | None = None
    every_weeks: Positive | None = None
    since: Literal["adopted", "chair_since"] = "adopted"
    month_end: Literal[True] | None = None
    each_year: DayOfYear | None = None
    on_blank: Id | None = None
    days_in_post: Small | None = None
    days_vacant: Small | None = None
    meetings_missed: Positive | None = None

    @model_validator(mode="after")
    def _check_exactly_one(self) -> Self:
        if sum(getattr(self, name) is not None for name in DUE_WAYS) != 1:
            raise ValueError("must say exactly one of: " + ", ".join(DUE_WAYS))
        return self

    @cached_property
    def way(self) -> str:
        """The name of the field that gives the due date."""
        return next(name for name in DUE_WAYS if getattr(self, name) is not None)

    @property
    def follows_a_meeting(self) -> bool:
        """Whether the due date is relative to a meeting."""
        return self.way in _BY_MEETING

    @property
    def is_after_meeting(self) -> bool:
        """Whether the due date is counted forwards from a meeting."""
        return self.way in _AFTER_MEETING

    @property
    def by_the_calendar(self) -> bool:
        """Whether the due date depends on the calendar alone."""
        return self.way in _BY_CALENDAR


class LadderForm(Slot):
    """A reminder schedule: the owner is reminded `before` the due date, and the chair and secretariat after it.

    All values are days. A duty with no date in the terms, such as a signature or a ruling, is due `within` days after
    it arose. While it is overdue, the owner and the chair are reminded every `again` days. Omitted values come from the
    body's schedule, or the default one.
    """

    before: Annotated[tuple[Annotated[int, Field(ge=0, le=366)], ...], Field(max_length=12)] | None = None
    chair_after: Positive | None = None
    secretariat_after: Positive | None = None
    within: Positive | None = None
    again: Positive | None = None

    def over(self, usual: Ladder) -> Ladder:
        """Return the schedule `usual`, overridden by the values that are set here."""
        return replace(usual, **{name: value for name, value in self.__dict__.items() if value is not None})


class BodyLadderForm(LadderForm):
    """The body's reminder schedule. `of` overrides it by name for duties with no entry, such as `signature`."""

    of: dict[Id, LadderForm] = Field(default_factory=dict)

    def over(self, usual: Ladder) -> Ladder:
        """Return the schedule `usual`, overridden by the values that are set here apart from `of`."""
        return LadderForm(**{name: getattr(self, name) for name in LadderForm.model_fields}).over(usual)


class DutyForm(Said):
    """A duty that the terms impose, with its owner, its recipient and its due date.

    `owner` is a seat, an attendee, an office, an organisation, the parent body, `parent-chair`, `member` or
    `voting-member` (each of them), or `members` (the whole body, for which the chair answers). `also` lists joint
    owners in the same way. `to` is the recipient. If it is `parent`, `asks` says what the parent body must do.

    `title` names a duty that is specific to these terms. With `met_by`, the duty is met once the latest instance of
    that other duty is done. `meetings` limits it to these kinds of meeting, and is empty for all kinds.

    `agenda` marks business that only a meeting can agree, and is the title of its agenda item.
    """

    name: Id
    title: Annotated[str, Field(max_length=150)] = ""
    owner: str = "secretariat"
    also: Annotated[tuple[str, ...], Field(max_length=12)] = ()
    to: str = "members"
    asks: Literal["approve", "note", "nothing"] = "note"
    due: DueForm
    met_by: Id | None = None
    meetings: tuple[Id, ...] = ()
    agenda: Annotated[str, Field(max_length=150)] = ""
    ladder: LadderForm = LadderForm()

    @model_validator(mode="after")
    def _check_due_matches_name(self) -> Self:
        way = self.due.way
        if way in _BY_RECORD and _BY_RECORD[way] != self.name:
            raise ValueError(f"{way} is only for the task {_BY_RECORD[way]}")
        if self.agenda and (not self.due.by_the_calendar or self.name in _ANSWERED_BY_EACH):
            raise ValueError("agenda is only for a task that is due by date, and that a meeting can agree")
        return self

    @property
    def called(self) -> str:
        """The key of the duty's messages: its name if it is built in and has no title, or else `OWN`."""
        return self.name if self.name in NAMED_DUTIES and not self.title else OWN

"""The schema for periods, meetings and duties."""

from collections.abc import Container
from dataclasses import replace
from datetime import date, timedelta
from functools import cached_property
from typing import Annotated, Literal, Self, get_args

from pydantic import Field, field_validator, model_validator

from bot.rules.days.dates import WEEKDAYS, DaysOff
from bot.rules.days.reminders import Ladder
from bot.rules.schema.basics import Actor, Id, IdOrBlank, Office, Positive, Said, Slot, Small, TimeOfDay, Weekday
from bot.rules.schema.counting import RuleForm, WhoForm

_DAY_OF_YEAR = r"^((0[13578]|1[02])-(0[1-9]|[12]\d|3[01])|(0[469]|11)-(0[1-9]|[12]\d|30)|02-(0[1-9]|[12]\d))$"
"""Matches a month and day that exist in at least some years."""
_DAY = r"^[12]\d{3}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$"
"""Matches a full date, including its year."""
_OCCASIONAL = frozenset({"additional", "annual", "emergency", "extraordinary", "special", "urgent"})
RHYTHM_WAYS = ("every_months", "every_weeks", "in_months", "times_a_year")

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


class OpenFor(Said):
    """The minimum and maximum time for which a vote stays open, in whole days or in hours.

    `days` is `calendar` (24 hours each), `working`, or `clear` (not counting the first and last days).
    """

    at_least_days: Small = 0
    at_most_days: Small | None = None
    days: Literal["calendar", "working", "clear"] = "calendar"
    at_least_hours: Positive | None = None
    at_most_hours: Positive | None = None

    @model_validator(mode="after")
    def _check_one_unit(self) -> Self:
        if (self.at_least_hours and self.at_least_days) or (self.at_most_hours and self.at_most_days is not None):
            raise ValueError("must say days or hours, not both")
        return self

    @property
    def least(self) -> timedelta:
        """The minimum period, treating every day as 24 hours."""
        return timedelta(days=self.at_least_days, hours=self.at_least_hours or 0)


class DiscussionForm(Said):
    """The time for which a proposal is discussed before a vote between meetings. The voting period follows it.

    `days` is `calendar` (24 hours each), `working`, or `clear` (not counting the first and last days).
    """

    for_days: Positive | None = None
    for_hours: Positive | None = None
    days: Literal["calendar", "working", "clear"] = "calendar"

    @model_validator(mode="after")
    def _check_one_unit(self) -> Self:
        if (self.for_days is None) is (self.for_hours is None):
            raise ValueError("must say for_days or for_hours, and not both")
        return self


class NoticeForm(Said):
    """The notice that members must have before a meeting.

    `clear_days` counts neither end, `days` counts the day of the meeting, and `working_days` are clear working days.
    With `working: true`, `days` counts only working days. `hours` run from the minute at which notice is given.
    """

    clear_days: Small | None = None
    days: Small | None = None
    working_days: Small | None = None
    hours: Positive | None = None
    working: bool = False

    @model_validator(mode="after")
    def _check_one_unit(self) -> Self:
        if sum(period is not None for period in (self.clear_days, self.days, self.working_days, self.hours)) > 1:
            raise ValueError("must say one of: clear_days, days, working_days, hours")
        if self.working and self.days is None:
            raise ValueError("working goes with days; clear ones are working_days")
        return self

    @property
    def notice(self) -> int | None:
        """The number of days or hours of notice, or None if the terms set none."""
        periods = (self.clear_days, self.days, self.working_days, self.hours)
        return next((period for period in periods if period is not None), None)


class NotAgainForm(Said):
    """The `months` or `days` after its vote ended during which a matter that was not carried cannot be put again."""

    months: Positive | None = None
    days: Positive | None = None

    @model_validator(mode="after")
    def _check_one_unit(self) -> Self:
        if (self.months is None) is (self.days is None):
            raise ValueError("must say exactly one of: months, days")
        return self


class MeetingOnRequest(RuleForm):
    """Members' right to request a meeting of this `kind`. In the `rule`, `for` counts those who ask.

    Those who may call it have `within_days` from the day on which enough members had asked. After that, any of those
    members may call it: at once if it is 0, and never if it is omitted. With `themselves: false` the deadline still
    applies, but the members may not call it.
    """

    kind: Id
    within_days: Small | None = None
    themselves: bool = True
    days: Literal["calendar", "working"] = "calendar"


class MissedForm(Said):
    """The consequence for a member who misses a number of meetings or votes in a row.

    `meetings` counts those that they neither attended nor sent anyone to, and `without_word` those for which they also
    sent no apologies. `votes` counts unanswered votes between meetings since they last attended.

    `then` is `not-counted` (until they respond or attend), `no-vote` (until they attend a meeting), or `taken-up` (the
    chair brings it to the body).
    """

    meetings: Positive | None = None
    without_word: Positive | None = None
    votes: Positive | None = None
    then: Literal["not-counted", "no-vote", "taken-up"]

    @model_validator(mode="after")
    def _check_exactly_one(self) -> Self:
        if sum(limit is not None for limit in (self.meetings, self.without_word, self.votes)) != 1:
            raise ValueError("must say exactly one of: meetings, without_word, votes")
        return self

    @property
    def number(self) -> int:
        """The number of missed meetings or votes at which the rule applies."""
        return self.meetings or self.without_word or self.votes or 0


class MeetingKind(NoticeForm):
    """A kind of meeting: who calls it, how much notice it needs, and whether it may decide only notified matters.

    `notice_by` cites the clause on notice, if that is a different one. `at_most_days` is the longest notice allowed.
    `short_notice` allows less notice if those who consent meet its rule, in which `for` counts them.
    """

    called_by: tuple[Actor, ...]
    names_matters: bool = False
    notice_by: Said | None = None
    at_most_days: Positive | None = None
    short_notice: RuleForm | None = None


class RhythmForm(Said):
    """The minimum frequency of a kind of meeting, given in exactly one way, and its usual day.

    After a meeting in January, `every_months: 2` requires the next by the end of March. `every_weeks: 6` requires it
    within 42 days. `in_months: [3, 9]` requires one in March and one in September. `times_a_year` counts the meetings
    in each calendar year.

    `day` is "thursday", "second-thursday" or "last-friday", or a blank that the body fills with such words.
    """

    kind: Id
    every_months: Annotated[int, Field(ge=1, le=24)] | None = None
    every_weeks: Annotated[int, Field(ge=1, le=104)] | None = None
    in_months: Annotated[tuple[Annotated[int, Field(ge=1, le=12)], ...], Field(min_length=1)] | None = None
    times_a_year: Annotated[int, Field(ge=1, le=52)] | None = None
    day: IdOrBlank | None = None

    @model_validator(mode="after")
    def _check_exactly_one(self) -> Self:
        if sum(getattr(self, name) is not None for name in RHYTHM_WAYS) != 1:
            raise ValueError("must say exactly one of: " + ", ".join(RHYTHM_WAYS))
        return self


class StandDownForm(Said):
    """The offices that must all agree to cancel a meeting."""

    agreed_by: tuple[Office, ...] = Field(default=(), min_length=1)


class AgendaForm(Said):
    """The offices and seats that must all agree to set the agenda, or to admit a late item.

    If none is named, anyone who may call the meeting sets it. The deadline for items is the duty `agenda-items`.
    """

    agreed_by: tuple[Office, ...] = ()
    with_seats: tuple[Id, ...] = ()


class ClosingForm(Said):
    """Who may close a meeting (by default, anyone who may call one), and what must be done first."""

    closed_by: tuple[Actor, ...] = ()
    financial_log: bool = False


class ChairAbsentForm(Said):
    """The rule on who chairs a meeting when the chair is absent. `who` restricts the choice."""

    who: WhoForm | None = None


class MeetingsForm(Slot):
    """The rules for meetings: their kinds, how notice is counted, and the consequences of absence.

    Notice given after the time `given_until` counts from the next day. By default it counts from the day it is given.
    `days_off` lists extra non-working days, yearly ("12-24") or single ("2027-05-03"). `week` lists the working
    weekdays, by default Monday to Friday.

    The chair is notified once a member has missed `absences` meetings in a row without sending anyone, or never if
    that is 0. `missed` lists the consequences that the terms set for missed meetings or votes, counting only
    `missed_kinds` (by default, all kinds).

    `chair_absent` says who chairs in the chair's absence, and `on_request` lets members request a meeting.
    With `summons`, a meeting can decide only the business on a summons that went out with its notice.
    """

    kinds: dict[Id, MeetingKind] = Field(default_factory=dict)
    given_until: TimeOfDay | None = None
    clear_days: Literal["calendar", "working"] = "calendar"
    notice_reading: str = ""
    days_off: tuple[Annotated[str, Field(pattern=f"{_DAY_OF_YEAR}|{_DAY}")], ...] = ()
    week: Annotated[tuple[Weekday, ...], Field(min_length=1)] | None = None
    stand_down: StandDownForm = StandDownForm()
    agenda: AgendaForm = AgendaForm()
    closing: ClosingForm = ClosingForm()
    chair_absent: ChairAbsentForm | None = None
    rhythm: RhythmForm | None = None
    absences: Small = 2
    on_request: MeetingOnRequest | None = None
    missed: Annotated[tuple[MissedForm, ...], Field(max_length=10)] = ()
    missed_kinds: tuple[Id, ...] = ()
    summons: Said | None = None

    @field_validator("kinds")
    @classmethod
    def _put_ordinary_first(cls, kinds: dict[str, MeetingKind]) -> dict[str, MeetingKind]:
        """The first kind is the default wherever one is chosen, and stored terms have them in alphabetical order."""
        return dict(sorted(kinds.items(), key=lambda item: (item[0] != "ordinary", item[0] in _OCCASIONAL)))

    @property
    def counts_saturdays(self) -> bool:
        """Whether Sunday is the only day of the week that is not a working day."""
        return set(self.week or ()) == set(WEEKDAYS) - {"sunday"}

    def off(self, holidays: Container[date]) -> DaysOff:
        """Combine these holidays with the days off and the working week that the terms set."""
        if self.week is None:
            return DaysOff(holidays=holidays, named=self.days_off)
        return DaysOff(holidays=holidays, named=self.days_off, week={WEEKDAYS.index(weekday) for weekday in self.week})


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

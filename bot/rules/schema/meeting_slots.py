"""The schema for meetings: kinds, notice, members' requests, cancellation, closing and repeated absence."""

from __future__ import annotations

from collections.abc import Container
from datetime import date
from typing import Annotated, Literal, Self

from pydantic import Field, field_validator, model_validator

from bot.rules.days.dates import WEEKDAYS, DaysOff
from bot.rules.schema.basics import Actor, Id, IdOrBlank, Office, Positive, Said, Slot, Small, TimeOfDay, Weekday
from bot.rules.schema.period_slots import NoticeForm
from bot.rules.schema.rule_slots import RuleForm, WhoForm

_DAY_OF_YEAR = r"^((0[13578]|1[02])-(0[1-9]|[12]\d|3[01])|(0[469]|11)-(0[1-9]|[12]\d|30)|02-(0[1-9]|[12]\d))$"
"""Matches a month and day that exist in at least some years."""
_DAY = r"^[12]\d{3}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$"
"""Matches a full date, including its year."""
_OCCASIONAL = frozenset({"additional", "annual", "emergency", "extraordinary", "special", "urgent"})
RHYTHM_WAYS = ("every_months", "every_weeks", "in_months", "times_a_year")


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

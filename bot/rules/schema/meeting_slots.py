"""The schema for meetings: kinds, notice, members' requests, cancellation, closing and repeated absence."""

from __future__ import annotations

from collections.abc import Container
from datetime import date
from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from bot.rules.days.dates import WEEKDAYS, DaysOff
from bot.rules.schema.basics import Actor, Id, IdOrBlank, Office, Positive, Said, Slot, Small, TimeOfDay, Weekday
from bot.rules.schema.period_slots import NoticeForm
from bot.rules.schema.rule_slots import RuleForm, WhoForm

_DAY_OF_YEAR = r"^((0[13578]|1[02])-(0[1-9]|[12]\d|3[01])|(0[469]|11)-(0[1-9]|[12]\d|30)|02-(0[1-9]|[12]\d))$"
"""A month and a day that some year has."""
_DAY = r"^[12]\d{3}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$"
"""A day of one year only."""


class MeetingOnRequest(RuleForm):
    """So many members have a meeting of this `kind` called. In the `rule`, `for` counts those who ask for it.

    Whoever may call it has `within_days` from the day on which enough had asked; from then on, any of those who asked
    may call it themselves. 0: they may at once. Left out: they never may.
    `themselves: false`: it is due by then, and stays with whoever may call it.
    """

    kind: Id
    within_days: Small | None = None
    themselves: bool = True
    days: Literal["calendar", "working"] = "calendar"


class MissedForm(Said):
    """What follows once a member has missed so much, each of it running.

    `meetings`: they neither came nor sent anybody; `without_word`: nor did they send apologies; `votes`: they answered
    none between meetings, and came to no meeting since. `then`: they are `not-counted` until they answer or come; they
    have `no-vote` until they come to a meeting; or it is `taken-up` by the body, which whoever presides sees to.
    """

    meetings: Positive | None = None
    without_word: Positive | None = None
    votes: Positive | None = None
    then: Literal["not-counted", "no-vote", "taken-up"]

    @model_validator(mode="after")
    def _one(self) -> Self:
        if sum(one is not None for one in (self.meetings, self.without_word, self.votes)) != 1:
            raise ValueError("must say exactly one of: meetings, without_word, votes")
        return self

    @property
    def number(self) -> int:
        """How many, of whatever it is."""
        return self.meetings or self.without_word or self.votes or 0


class MeetingKind(NoticeForm):
    """A kind of meeting: who calls it, whether it decides only what its notice names, and how much notice it needs.

    `notice_by`: what asks for that, where another clause does. `at_most_days`: notice is given no earlier.
    """

    called_by: tuple[Actor, ...]
    names_matters: bool = False
    notice_by: Said | None = None
    at_most_days: Positive | None = None


class RhythmForm(Said):
    """How often meetings of a kind are held at the least, in months of the calendar, and normally on which day.

    After a meeting in January, `every_months: 2` wants the next in March at the latest. `day`: "thursday",
    "second-thursday" or "last-friday" of the month, or the blank that the body fills with such words.
    """

    kind: Id
    every_months: Annotated[int, Field(ge=1, le=24)]
    day: IdOrBlank | None = None


class StandDownForm(Said):
    """Whose agreement stands a meeting down: every one of these."""

    agreed_by: tuple[Office, ...] = Field(default=(), min_length=1)


class AgendaForm(Said):
    """Who sets the agenda, and lets an item in that came late: all of these offices and seats agree.

    Where none is named, whoever may call the meeting sets it. By when items come is the duty `agenda-items`.
    """

    agreed_by: tuple[Office, ...] = ()
    with_seats: tuple[Id, ...] = ()


class ClosingForm(Said):
    """What must be done before a meeting is closed, and who closes it: left out, whoever may call one."""

    closed_by: tuple[Actor, ...] = ()
    financial_log: bool = False


class ChairAbsentForm(Said):
    """Who sees to the chair of a meeting to which the chair does not come; `who`: only these may take it."""

    who: WhoForm | None = None


class MeetingsForm(Slot):
    """Meetings: their kinds, and how notice is counted.

    `given_until`: after this hour notice counts as given the next day. Left out: it counts from the day on which it is
    given, at whatever hour.
    `chair_absent`: who sees to the chair of a meeting to which the chair does not come.
    `absences`: after so many meetings running to which a member neither came nor sent anybody, whoever presides hears.
    `missed`: what follows by the terms where a member missed so many meetings or votes.
    `missed_kinds`: only meetings of these kinds count as missed there. Left out: all.
    `days_off`: days that are no working days besides weekends and holidays, of every year ("12-24") or of one
    ("2027-05-03"). `week`: the weekdays that are working days. Left out: Monday to Friday.
    `on_request`: so many members have one called.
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
    absences: Positive = 2
    on_request: MeetingOnRequest | None = None
    missed: Annotated[tuple[MissedForm, ...], Field(max_length=10)] = ()
    missed_kinds: tuple[Id, ...] = ()

    def off(self, holidays: Container[date]) -> DaysOff:
        """These holidays, with the days and the week of the terms."""
        if self.week is None:
            return DaysOff(holidays=holidays, named=self.days_off)
        return DaysOff(holidays=holidays, named=self.days_off, week={WEEKDAYS.index(one) for one in self.week})

"""Work out by when a body must next meet, and propose dates from its usual day and its notice period.

dateutil's recurrence rules are not used, because they would replace only the step to the nth weekday.
"""

import calendar
from collections.abc import Collection, Container, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from itertools import pairwise
from zoneinfo import ZoneInfo

from bot.rules.calendar.notice import check_notice, earliest
from bot.rules.days.dates import DAY, begins, day_of, moment_at, months_after
from bot.rules.facts.findings import Finding
from bot.rules.parsing.days import LAST, UsualDay, read_usual
from bot.rules.schema.basics import BlankRef
from bot.rules.schema.calendar import RhythmForm
from bot.rules.terms.parts import Terms

MONTHS = 12
_WEEKS = 52
_MONTH = timedelta(days=365) / MONTHS
_ASSUMED_MONTHS = 3
"""The gap that is assumed between meetings until the terms or the meetings themselves show one."""
_RECENT_GAPS = 3
DRIFT = timedelta(days=6)
"""How much later a day such as the second Tuesday can fall in another month."""

WEEK = timedelta(days=7)

_FIFTH = 5
_MAX_WEEKS = 8
"""How many weeks to search for a free day with enough notice. This gets past Christmas, Easter and long notice."""


def find_deadline(rhythm: RhythmForm, last: date, held: Collection[date], since: date | None) -> date:
    """Return the last day for the meeting after `last`.

    Only `times_a_year` needs `held`, the days of the meetings so far, and `since`, the day on which records begin.
    """
    if rhythm.every_weeks is not None:
        return last + timedelta(weeks=rhythm.every_weeks)
    if rhythm.in_months is not None:
        return month_end(months_after(last, count_months_to_next(rhythm.in_months, last)))
    if rhythm.times_a_year is not None:
        return _find_yearly_deadline(rhythm.times_a_year, last, held, since)
    return month_end(months_after(last, rhythm.every_months or 1))


def expect_meetings(rhythm: RhythmForm | None, booked: Sequence[date], since: date, last: date) -> Iterator[date]:
    """Yield, up to `last`, the latest likely day of each regular meeting that is still to be booked.

    `booked` has the days of those that are held or booked, in order. Before them, the count starts from `since`.
    One is expected between two others only if at least half of its usual gap would remain.
    """
    gaps = [round((later - day) / _MONTH) for day, later in pairwise(booked[-_RECENT_GAPS - 1 :])]
    months = max(1, max(gaps, default=_ASSUMED_MONTHS))
    starts = booked if booked and booked[0] <= since else (since, *booked)
    for start, following in pairwise((*starts, date.max)):
        previous = start
        while (day := _find_likely_day(rhythm, start, previous, months)) <= last:
            if day + (day - previous) / 2 > following:
                break
            yield day
            previous = day


def _find_likely_day(rhythm: RhythmForm | None, start: date, previous: date, months: int) -> date:
    """Meetings that are months apart keep the week of the month that they had on `start`."""
    if rhythm is None:
        end = month_end(months_after(previous, months))
    elif rhythm.every_weeks or (rhythm.times_a_year or 0) > MONTHS:
        return previous + timedelta(weeks=rhythm.every_weeks or max(1, _WEEKS // (rhythm.times_a_year or 1)))
    elif rhythm.times_a_year:
        end = month_end(months_after(previous, MONTHS // rhythm.times_a_year))
    else:
        end = find_deadline(rhythm, previous, (), None)
    return end.replace(day=min(end.day, start.day + DRIFT.days))


def count_months_to_next(months: Collection[int], day: date) -> int:
    """Return how many months after `day` the next of the named months comes, from 1 to 12."""
    return min((month - day.month - 1) % MONTHS + 1 for month in months)


def month_end(day: date) -> date:
    """Return the last day of the month that contains `day`."""
    return months_after(day.replace(day=1), 1) - DAY


def _find_yearly_deadline(times: int, last: date, held: Collection[date], since: date | None) -> date:
    """Return the last day that leaves a month for each meeting that the calendar year still needs.

    A deadline of 31 December for all of them would warn too late. With more than 12 a year, each is left a week.
    """
    year_end = date(last.year, MONTHS, 31)
    needed = _count_required(times, year_end, since) - sum(day.year == last.year for day in held)
    if needed <= 0 or last == year_end:
        year_end, needed = year_end.replace(year=last.year + 1), times
    if times > MONTHS:
        paced, soonest = year_end - timedelta(weeks=needed - 1), last + timedelta(weeks=1)
    else:
        paced, soonest = months_after(year_end, 1 - needed), month_end(months_after(last, 1))
    return min(max(paced, soonest), year_end)


def list_shortfall(rhythm: RhythmForm | None, days: Collection[date], since: date, year: int) -> list[date]:
    """Return a deadline for each meeting that a calendar year needs besides those on `days`, a month apart."""
    if rhythm is None or rhythm.times_a_year is None:
        return []
    year_end = date(year, MONTHS, 31)
    missing = _count_required(rhythm.times_a_year, year_end, since) - sum(day.year == year for day in days)
    return [month_end(months_after(year_end, -earlier)) for earlier in reversed(range(min(missing, MONTHS)))]


def _count_required(times: int, year_end: date, since: date | None) -> int:
    """Return the meetings required in a year. Earlier ones are unknown in the first year, so it needs only a share."""
    if since is None or since.year != year_end.year:
        return times
    return times * ((year_end - since).days + 1) // year_end.timetuple().tm_yday


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposedDay:
    """A proposed local day for a meeting. `usual` is the day on which it would normally fall.

    `moved` says why the two differ: "soon" (the usual day has passed or is too soon for notice), "holiday" or "taken".
    It is empty if they don't. `latest` is the last day that the terms allow, or None if they set no frequency. `notice`
    is the result of the notice check if notice is given now.
    """

    on: date
    usual: date
    moved: str
    latest: date | None
    notice: Finding

    @property
    def late(self) -> bool:
        """Whether the gap since the previous meeting is longer than the terms allow."""
        return self.latest is not None and self.on > self.latest


def usual_words(terms: Terms) -> str:
    """Return the body's usual meeting day as worded in its terms or their filled blank, or "" if there is none."""
    words = None if terms.meetings.rhythm is None else terms.meetings.rhythm.day
    if isinstance(words, BlankRef):
        blank = next((candidate for candidate in terms.blanks if candidate.name == words.blank), None)
        words = None if blank is None or blank.value is None else str(blank.value)
    return words or ""


def usual_day(terms: Terms) -> UsualDay | None:
    """Return the body's usual meeting day, or None if its terms do not name a single day of the week."""
    return read_usual(usual_words(terms))


def latest_next(
    rhythm: RhythmForm | None, last: date | None, *, held: Collection[date] = (), since: date | None = None
) -> date | None:
    """Return the last day allowed for the meeting after the one on `last`, or None if there is no such limit.

    `held` and `since` are as in `Diary`.
    """
    return None if rhythm is None or last is None else find_deadline(rhythm, last, held, since)


def last_for_notice(terms: Terms, *, kind: str, held: date, holidays: Container[date] = ()) -> date | None:
    """Return the last local day for giving notice of a meeting on `held`, or None if no notice period is set."""
    zone, day = ZoneInfo(terms.time_zone), held
    while (first := earliest(terms, kind=kind, given=begins(day, zone), holidays=holidays)) is not None:
        if first <= held:
            return day
        day -= DAY
    return None


@dataclass(frozen=True, slots=True, kw_only=True)
class Diary:
    """The facts needed to propose meeting dates.

    `last` is the local day of the latest meeting held or called. `given` is the aware time at which notice would be
    given. `taken` lists the days that already have a meeting, and `holidays` the bank holidays of nearby years.

    A number of meetings a year is counted from `held`, the days of this kind of meeting up to and including `last`.
    `since` is the day on which the body adopted its terms.
    """

    last: date | None
    given: datetime
    taken: Collection[date] = ()
    holidays: Container[date] = ()
    held: Collection[date] = ()
    since: date | None = None


def proposals(terms: Terms, kind: str, diary: Diary, *, count: int = 3) -> tuple[ProposedDay, ...]:
    """Propose the dates of the next `count` meetings of this kind.

    They are a month apart if the terms set no frequency. Nothing is proposed if neither the terms nor an earlier
    meeting give a day of the week.
    """
    usual = usual_day(terms) or (None if diary.last is None else UsualDay(weekday=diary.last.weekday()))
    return () if usual is None else tuple(_generate_proposals(terms, kind, diary, usual, count))


def _generate_proposals(terms: Terms, kind: str, diary: Diary, usual: UsualDay, count: int) -> Iterator[ProposedDay]:
    rhythm = terms.meetings.rhythm if terms.meetings.rhythm and terms.meetings.rhythm.kind == kind else None
    tomorrow = day_of(diary.given, ZoneInfo(terms.time_zone)) + DAY
    lawful = earliest(terms, kind=kind, given=diary.given, holidays=diary.holidays)
    first = max(tomorrow, lawful or tomorrow)
    off = terms.meetings.off(diary.holidays)
    before, days = diary.last, list(diary.held)
    if usual.which is None and before is not None:
        usual = UsualDay(weekday=usual.weekday, which=_get_week_of_month(before))
    for _ in range(count):
        latest = latest_next(rhythm, before, held=days, since=diary.since)
        if before is None:
            wanted = _find_first_date(rhythm, usual, first)
        else:
            wanted = _find_next_date(rhythm, usual, before, latest, sum(day.year == before.year for day in days))
        limit = month_end(wanted) if rhythm and rhythm.in_months else latest
        on = _find_free_day(wanted, first, limit, {day for day in diary.taken if day >= first}, off)
        held = moment_at(on, time(12), ZoneInfo(terms.time_zone))
        notice = check_notice(terms, kind=kind, given=diary.given, held=held, holidays=diary.holidays)
        yield ProposedDay(
            on=on, usual=wanted, moved=_explain_move(wanted, on, first, off), latest=latest, notice=notice
        )
        before, first = on, on + DAY
        days.append(on)


def _find_first_date(rhythm: RhythmForm | None, usual: UsualDay, first: date) -> date:
    """Return the usual day for a body that has not met yet and can meet from `first`."""
    soonest = first + timedelta(days=(usual.weekday - first.weekday()) % 7)
    if rhythm and rhythm.in_months and soonest.month not in rhythm.in_months:
        step = count_months_to_next(rhythm.in_months, soonest)
        return _find_nth_weekday(*_add_months(soonest, step), usual.weekday, 1 if usual.which is None else usual.which)
    if usual.which is None or (rhythm and _count_weeks_apart(rhythm)):
        return soonest
    start = soonest if rhythm and rhythm.in_months else first
    return _find_nth_weekday(start.year, start.month, usual.weekday, usual.which)


def _find_next_date(
    rhythm: RhythmForm | None, usual: UsualDay, before: date, latest: date | None, held_in_year: int
) -> date:
    """Return the usual day for the meeting after the one on `before`."""
    if rhythm is None or latest is None:
        step = 1
    elif weeks := _count_weeks_apart(rhythm):
        end = max(min(before + weeks * WEEK, latest), before + WEEK)
        return end - timedelta(days=(end.weekday() - usual.weekday) % 7)
    else:
        step = max(1, (latest.year - before.year) * MONTHS + latest.month - before.month)
        if times := rhythm.times_a_year:
            # The gaps differ by at most a month and add up to a year: 2, 2, 3, 2 and 3 months for five meetings.
            step = min(step, (held_in_year + 1) * MONTHS // times - held_in_year * MONTHS // times)
    which = usual.which if usual.which is not None else _get_week_of_month(before)
    return _find_nth_weekday(*_add_months(before, step), usual.weekday, which)


def _count_weeks_apart(rhythm: RhythmForm) -> int | None:
    """Return the usual number of weeks between meetings, or None if they are whole months apart."""
    if rhythm.times_a_year is not None and rhythm.times_a_year > MONTHS:
        return _WEEKS // rhythm.times_a_year
    return rhythm.every_weeks


def _get_week_of_month(day: date) -> int:
    """Return which occurrence of its weekday a day is within its month, from 1 to 5."""
    return (day.day - 1) // 7 + 1


def _find_free_day(
    wanted: date, first: date, latest: date | None, taken: Collection[date], off: Container[date]
) -> date:
    """Return the wanted day, or the nearest free day on the same weekday that has enough notice.

    A day that is not after `latest` is preferred.
    """
    start = wanted + max(0, -((wanted - first).days // 7)) * WEEK
    weeks = sorted(range(-_MAX_WEEKS, _MAX_WEEKS + 1), key=lambda week: (abs(week), week < 0))
    days = [day for day in (start + week * WEEK for week in weeks) if day >= first and day not in taken]
    free = [day for day in days if day not in off] or days
    return min(free, key=lambda day: latest is not None and day > latest)


def _explain_move(wanted: date, on: date, first: date, off: Container[date]) -> str:
    if on == wanted:
        return ""
    if wanted < first:
        return "soon"
    return "holiday" if wanted in off else "taken"


def _add_months(day: date, step: int) -> tuple[int, int]:
    """Return the year and month that are `step` months after a date."""
    year, month = divmod(day.year * MONTHS + day.month - 1 + step, MONTHS)
    return year, month + 1


def _find_nth_weekday(year: int, month: int, weekday: int, which: int) -> date:
    """Return the nth given weekday of a month. Asking for the fifth gives the last."""
    end = date(year, month, calendar.monthrange(year, month)[1])
    if which in {LAST, _FIFTH}:
        return end - timedelta(days=(end.weekday() - weekday) % 7)
    first = end.replace(day=1)
    return first + timedelta(days=(weekday - first.weekday()) % 7 + 7 * (which - 1))

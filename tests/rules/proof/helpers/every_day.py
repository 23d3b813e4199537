import calendar
from datetime import date, datetime, timedelta
from functools import cache
from zoneinfo import ZoneInfo

from bot.terms.countries import bank_holidays
from tests.support.rules.proof.small import body, ready

LONDON = ZoneInfo("Europe/London")
FIRST, LAST = date(2020, 1, 1), date(2045, 12, 31)
ONE = timedelta(days=1)
CLEAR = (0, 1, 3, 7)


@cache
def terms_of(nation, days):
    kinds = {f"after-{n}": {"clause": "1", "called_by": ["chair"], "clear_days": n} for n in CLEAR}
    kinds |= {
        "in-a-week": {"clause": "1", "called_by": ["chair"], "days": 7},
        "in-a-working-week": {"clause": "1", "called_by": ["chair"], "working_days": 5},
    }
    meetings = {
        "kinds": kinds,
        "clear_days": days,
        "given_until": "17:00",
        "stand_down": {"clause": "1", "agreed_by": ["chair"]},
        "closing": {"clause": "1", "closed_by": ["chair"]},
    }
    names = {
        "papers": {"weekday_before": "friday"},
        "minutes": {"days_after": 7},
        "agenda-items": {"days_before": 14},
        "declarations": {"clear_days_before": 3},
        "financial-log": {"on_the_day": True},
    }
    owed = [{"name": name, "clause": "1", "due": due} for name, due in names.items()]
    return ready(body(3, holidays=nation, meetings=meetings, duties=owed))


@cache
def days_off(nation):
    return frozenset(day for year in range(2019, 2048, 3) for day in bank_holidays(nation, year))


@cache
def working(nation):
    """Every working day of the nation, in order."""
    whole = [FIRST - 60 * ONE + n * ONE for n in range((LAST - FIRST).days + 160)]
    return tuple(day for day in whole if calendar.day_name[day.weekday()][0] != "S" and day not in days_off(nation))


def each_day():
    day = FIRST
    while day <= LAST:
        yield day
        day += ONE


def at(day, hour, minute=0):
    return datetime(day.year, day.month, day.day, hour, minute, tzinfo=LONDON)

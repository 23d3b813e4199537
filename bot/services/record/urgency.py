"""Whether a vote between meetings is urgent, and when its last call is due. Both follow from its deadline."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.periods import earliest_close, open_for, usual_close, voting_begins
from bot.rules.days.dates import DAY, is_working
from bot.rules.days.hours import QUIET_FROM, morning
from bot.rules.days.local_times import moment_at
from bot.rules.facts.record import Channel
from bot.rules.schema.period_slots import OpenFor
from bot.services.people.at_meeting import days_off
from bot.terms.bank_holidays import bank_holidays

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision

SHORT_VOTE = OpenFor(at_least_days=2, days="working")
PRESET_MARGIN = timedelta(hours=2)
"""The form for an urgent vote presets a deadline at most this long after the earliest that the terms allow."""
TIME_TO_ACT = timedelta(hours=3)
_HOUR = timedelta(hours=1)
_HALF_A_WORKING_DAY = timedelta(hours=4)
_MAX_DAYS_BACK = 21
"""Longer than any run of days off."""


def is_short(terms: Terms, decision: Decision) -> bool:
    """Return whether a vote between meetings is open for less than two working days."""
    if decision.channel is not Channel.REMOTE or decision.closes_at is None:
        return False
    start = decision.votes_from or decision.opened_at
    return decision.closes_at < earliest_close(terms, SHORT_VOTE, start, bank_holidays(terms.holidays, start.year))


def is_urgent(terms: Terms, decision: Decision) -> bool:
    """Return whether a vote is short, or closes as soon as the terms allow and before the usual deadline."""
    opened, closes = decision.opened_at, decision.closes_at
    if decision.channel is not Channel.REMOTE or closes is None:
        return False
    kind, holidays = terms.decision_class(decision.decision_class), bank_holidays(terms.holidays, opened.year)
    start = voting_begins(terms, kind, Channel.REMOTE, opened, holidays)
    earliest = earliest_close(terms, open_for(terms, kind, Channel.REMOTE), start, holidays)
    is_earliest = closes <= earliest + PRESET_MARGIN and closes < usual_close(terms, earliest, opened, holidays)
    return is_earliest or is_short(terms, decision)


def is_signature_urgent(terms: Terms, decision: Decision) -> bool:
    """Return whether a signature is due on the day that it is requested. A vote's veto keeps its full period."""
    return decision.channel is Channel.URGENT or (decision.veto_until is None and is_urgent(terms, decision))


def compute_last_call(terms: Terms, decision: Decision) -> datetime | None:
    """Return the time three working hours before a vote closes, or halfway through its working hours if that is later.

    A vote that falls mostly on days off counts their daytime too. One held at night is chased within its first hour.
    """
    start, closes = decision.votes_from or decision.opened_at, decision.closes_at
    if decision.channel is not Channel.REMOTE or closes is None:
        return None
    zone, holidays = ZoneInfo(terms.time_zone), days_off(terms, closes)
    last_day = closes.astimezone(zone).date()
    days = [last_day - back * DAY for back in range(min((closes - start).days + 2, _MAX_DAYS_BACK))]
    daytime = {day: (max(start, morning(day, zone)), min(closes, moment_at(day, QUIET_FROM, zone))) for day in days}
    working = [hours for day, hours in daytime.items() if is_working(day, holidays)]
    return (
        _count_back(working, _HOUR if is_working(last_day, holidays) else _HALF_A_WORKING_DAY)
        or _count_back(list(daytime.values()), _HOUR)
        or start + min((closes - start) / 2, _HOUR)
    )


def _count_back(periods: list[tuple[datetime, datetime]], least: timedelta) -> datetime | None:
    """Count the time to act back through periods, given latest first. None if they last less than `least` in all."""
    periods = [(start, end) for start, end in periods if start < end]
    total = sum((end - start for start, end in periods), timedelta())
    remaining = min(TIME_TO_ACT, total / 2)
    for start, end in periods if total >= least else ():
        if end - start >= remaining:
            return end - remaining
        remaining -= end - start
    return None

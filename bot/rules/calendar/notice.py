"""Check that a meeting, or a matter on its agenda, has had the notice that the terms require."""

from collections.abc import Container
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import not_met
from bot.rules.days.dates import DAY, after_clear_days, after_working_days
from bot.rules.facts.findings import Fact, Finding
from bot.rules.schema.calendar import MeetingKind, NoticeForm
from bot.rules.terms.parts import Terms


def given_on(terms: Terms, given: datetime) -> date:
    """Return the local day on which notice counts as given: the next day if it is after the terms' cut-off time."""
    local = given.astimezone(ZoneInfo(terms.time_zone))
    until = terms.meetings.given_until
    late = until is not None and local.time() > time.fromisoformat(until)
    return local.date() + DAY if late else local.date()


def earliest(terms: Terms, *, kind: str, given: datetime, holidays: Container[date] = ()) -> date | None:
    """Return the first local day for a meeting of this kind, if notice is given at the aware time `given`.

    Return None if the terms set no notice period.
    """
    rule = terms.meetings.kinds.get(kind)
    return None if rule is None else _find_first_day(terms, rule, given, holidays)


def _find_first_day(terms: Terms, rule: NoticeForm, given: datetime, holidays: Container[date]) -> date | None:
    if rule.notice is None:
        return None
    if rule.hours is not None:
        return _add_hours(given, rule.hours).astimezone(ZoneInfo(terms.time_zone)).date()
    given_day, off = given_on(terms, given), terms.meetings.off(holidays)
    if rule.days is not None:
        return after_working_days(given_day, rule.days, off) if rule.working else given_day + rule.days * DAY
    return after_clear_days(given_day, rule.notice, working=_is_in_working_days(terms, rule), holidays=off)


def _add_hours(given: datetime, hours: int) -> datetime:
    return given.astimezone(UTC) + timedelta(hours=hours)


def _is_in_working_days(terms: Terms, rule: NoticeForm) -> bool:
    return rule.working_days is not None or terms.meetings.clear_days == "working"


def check_notice(
    terms: Terms, *, kind: str, given: datetime, held: datetime, holidays: Container[date] = ()
) -> Finding:
    """Check that notice given at `given` is valid for a meeting held at `held`. Both are timezone-aware."""
    rule = terms.meetings.kinds.get(kind)
    if rule is None:
        return not_met("no-such-meeting", next(iter(terms.meetings.kinds.values()), None), kind=kind)
    day = held.astimezone(ZoneInfo(terms.time_zone)).date()
    if held < given:
        return not_met("held-before-notice", rule, given=given.isoformat(), held=held.isoformat())
    if rule.at_most_days is not None and given_on(terms, given) < (soonest := day - rule.at_most_days * DAY):
        return not_met("notice-too-early", rule.notice_by or rule, days=rule.at_most_days, earliest=soonest.isoformat())
    first = earliest(terms, kind=kind, given=given, holidays=holidays)
    if first is None:
        facts: dict[str, Fact] = {"kind": kind, "held": day.isoformat()}
        return Finding(code="no-notice-named", clause=rule.clause, met=True, facts=facts, reading=rule.reading)
    if rule.hours is not None:
        return _check_hours(rule, kind, given, held)
    numbers: dict[str, Fact] = {
        "kind": kind,
        "clear_days": rule.notice or 0,
        "given": given.isoformat(),
        "counted_from": given_on(terms, given).isoformat(),
        "held": day.isoformat(),
        "earliest": first.isoformat(),
        "count": _describe_day_count(terms, rule),
    }
    section = rule.notice_by or rule
    reading = section.reading if rule.notice_by is not None else terms.meetings.notice_reading
    return Finding(code="notice", clause=section.clause, met=day >= first, facts=numbers, reading=reading)


def short_notice(
    terms: Terms, rule: NoticeForm, given: datetime | None, held: datetime, holidays: Container[date] = ()
) -> Finding | None:
    """Return why a matter had too little notice to be decided at a meeting, or None if it had enough.

    `given` is when members were notified of the matter, or None if they never were.
    """
    if given is None or given >= held:
        return not_met("matter-not-notified", rule)
    if rule.hours is not None:
        moment = _add_hours(given, rule.hours)
        return not_met("matter-notice-short", rule, earliest=moment.isoformat()) if held < moment else None
    first = _find_first_day(terms, rule, given, holidays)
    if first is None or held.astimezone(ZoneInfo(terms.time_zone)).date() >= first:
        return None
    return not_met("matter-notice-short", rule, earliest=first.isoformat())


def _check_hours(rule: MeetingKind, kind: str, given: datetime, held: datetime) -> Finding:
    """Check a notice period that is set in hours before the start of the meeting."""
    hours, section = rule.hours or 0, rule.notice_by or rule
    first = _add_hours(given, hours)
    facts: dict[str, Fact] = {"kind": kind, "hours": hours, "given": given.isoformat(), "earliest": first.isoformat()}
    return Finding(code="notice-hours", clause=section.clause, met=held >= first, facts=facts, reading=section.reading)


def _describe_day_count(terms: Terms, rule: MeetingKind) -> str:
    """Return how the notice period is counted: in clear days, or in days that include the meeting's own.

    Clear days are "working", "no-sundays" (if Saturdays count) or "calendar". The others are "working-days" or "days".
    """
    if rule.days is not None:
        return "working-days" if rule.working else "days"
    if not _is_in_working_days(terms, rule):
        return "calendar"
    return "no-sundays" if terms.meetings.counts_saturdays else "working"

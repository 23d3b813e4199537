"""How long a matter stays open: votes that are open too short, silence that is no assent yet, an early close."""

from __future__ import annotations

from collections.abc import Container
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY, after_clear_days, after_working_days, is_working, later
from bot.rules.days.local_times import begins, moment_at
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import EDITION, FIRST_EDITION, Channel, Record
from bot.rules.schema.period_slots import DiscussionForm, OpenFor
from bot.rules.schema.slots import SilenceForm
from bot.rules.terms.parts import DecisionClass, Terms

A_WEEK, AT_FIVE = 7, time(17)


def assent(kind: DecisionClass, channel: Channel, edition: int = EDITION) -> SilenceForm | None:
    """What the terms say of silence as assent in this channel; None where it is none. Once it held in every channel."""
    silence = kind.silence
    return silence if silence is None or edition == FIRST_EDITION or channel in silence.channels else None


def open_for(terms: Terms, kind: DecisionClass, channel: Channel) -> OpenFor:
    """How long a decision of this class stays open in this channel. Where silence is assent: so long at the least."""
    said = kind.open_for or terms.channels[channel].open_for
    silence = assent(kind, channel)
    if silence is None or (said.days == "calendar" and said.least >= silence.after_days * DAY):
        return said
    return OpenFor(clause=silence.clause, reading=silence.reading, at_least_days=silence.after_days)


def earliest_close(terms: Terms, said: OpenFor, opened: datetime, holidays: Container[date] = ()) -> datetime:
    """The first moment at which a vote that is opened at a moment (aware) may close."""
    if said.days == "calendar" or said.at_least_hours:
        return later(opened, said.least)
    zone = ZoneInfo(terms.time_zone)
    local = opened.astimezone(zone)
    if said.days == "clear":
        return begins(after_clear_days(local.date(), said.at_least_days), zone).astimezone(zone)
    day = after_working_days(local.date(), said.at_least_days, terms.meetings.off(holidays))
    return moment_at(day, local.time(), zone).astimezone(zone)


def discussion(terms: Terms, kind: DecisionClass, channel: Channel) -> DiscussionForm | None:
    """What the terms say of a time for discussion; a meeting discusses aloud."""
    return kind.discussion or terms.channels[channel].discussion if channel is Channel.REMOTE else None


def voting_begins(
    terms: Terms, kind: DecisionClass, channel: Channel, opened: datetime, holidays: Container[date] = ()
) -> datetime:
    """From when members vote on what is put at a moment (aware): at once, or after the time for discussion."""
    said = discussion(terms, kind, channel)
    if said is None:
        return opened
    span = OpenFor(at_least_days=said.for_days or 0, at_least_hours=said.for_hours, days=said.days)
    return earliest_close(terms, span, opened, holidays)


def veto_ends(terms: Terms, asked: datetime, holidays: Container[date] = ()) -> datetime | None:
    """Until when somebody can veto who is asked at a moment (aware); None where the terms set no such time."""
    said = terms.signature
    if said is None or said.within_days is None:
        return None
    span = OpenFor(at_least_days=said.within_days, days=said.days)
    return earliest_close(terms, span, asked, holidays).astimezone(UTC)


def usual_close(terms: Terms, earliest: datetime, opened: datetime, holidays: Container[date] = ()) -> datetime:
    """What does for most votes: a week later at 17:00, by the body's clock, on a working day that is not too early."""
    zone = ZoneInfo(terms.time_zone)
    day = opened.astimezone(zone).date() + A_WEEK * DAY
    off = terms.meetings.off(holidays)
    while not is_working(day, off) or moment_at(day, AT_FIVE, zone) < earliest:
        day += DAY
    return moment_at(day, AT_FIVE, zone)


def latest_close(said: OpenFor, opened: datetime) -> datetime | None:
    """The last moment at which a vote that is opened at a moment may close; None where the terms name none."""
    if said.at_most_hours is not None:
        return later(opened, timedelta(hours=said.at_most_hours))
    return None if said.at_most_days is None else later(opened, said.at_most_days)


def put_off(
    terms: Terms,
    said: OpenFor,
    closes: datetime,
    now: datetime,
    *,
    zone: str,
    holidays: Container[date] = (),
    least: timedelta = timedelta(),
) -> datetime:
    """The deadline of an open vote that begins anew, as it were, with this period: as it was, or whole days later.

    It ends at the same time of day by the clocks of `zone`, and never earlier than it was to. `least` asks for more
    time than the period's minimum, and is granted up to its maximum.
    """
    earliest, latest = earliest_close(terms, said, now, holidays), latest_close(said, now)
    earliest = max(earliest, now + least if latest is None else min(now + least, latest))
    local = closes.astimezone(ZoneInfo(zone))
    day, at = local.date(), closes
    while at < earliest:
        day += DAY
        at = moment_at(day, local.time(), ZoneInfo(zone))
    return at if latest is None or at <= latest else max(closes, earliest)


def too_early(kind: DecisionClass, record: Record) -> Finding | None:
    """Why silence is no assent yet, where the terms make it assent after a time; None when it is."""
    silence = assent(kind, record.channel, record.edition)
    if silence is None:
        return None
    days = silence.after_days
    if record.opened_at is None or record.closes_at is None:
        return Finding(code="record-incomplete", clause=silence.clause, facts={"what": "open-for", "names": ()})
    earliest = later(record.opened_at, days)
    if record.closes_at >= earliest:
        return None
    facts = {"closes_at": record.closes_at.isoformat(), "earliest": earliest.isoformat()}
    return Finding(
        code="open-too-short", clause=silence.clause, met=False, facts={**facts, "days": days}, reading=silence.reading
    )

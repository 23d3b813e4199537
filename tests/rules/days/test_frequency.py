"""Meetings every so many weeks, in named months, or so many times a year."""

from collections import Counter
from dataclasses import replace
from datetime import UTC, date, datetime, time

import pytest
from pydantic import ValidationError

from bot.rules.calendar.frequency import Diary, latest_next, proposals
from bot.rules.schema.calendar import RhythmForm
from bot.terms.countries import bank_holidays
from tests.support.rules import bodies

on = date.fromisoformat


def rhythm(**keys):
    return RhythmForm(kind="ordinary", **keys)


def suggest(today, *held, count=3, since=None, **keys):
    terms = bodies.pcpg()
    terms = replace(terms, meetings=terms.meetings.model_copy(update={"rhythm": rhythm(**keys)}))
    days, given = [on(day) for day in held], datetime.combine(on(today), time(9), UTC)
    off = bank_holidays("Wales", given.year)
    diary = Diary(last=max(days, default=None), given=given, holidays=off, held=days, since=since and on(since))
    return proposals(terms, "ordinary", diary, count=count)


def dates(*arguments, **keys):
    return [proposal.on.isoformat() for proposal in suggest(*arguments, **keys)]


@pytest.mark.parametrize(
    "keys",
    [{}, {"every_months": 1, "every_weeks": 4}, {"in_months": ()}, {"in_months": (13,)}, {"times_a_year": 0}],
)
def test_a_rhythm_needs_exactly_one_possible_frequency(keys):
    with pytest.raises(ValidationError):
        rhythm(**keys)


@pytest.mark.parametrize(
    ("keys", "last", "latest"),
    [
        ({"every_weeks": 6}, "2026-12-10", "2027-01-21"),
        ({"in_months": (3, 6, 10)}, "2027-03-01", "2027-06-30"),
        ({"in_months": (3, 6, 10)}, "2027-05-31", "2027-06-30"),
        ({"in_months": (10, 2)}, "2027-10-31", "2028-02-29"),
        ({"in_months": (5,)}, "2027-05-04", "2028-05-31"),
    ],
)
def test_the_deadline_follows_the_last_meeting(keys, last, latest):
    assert latest_next(rhythm(**keys), on(last)) == on(latest)


@pytest.mark.parametrize(
    ("times", "held", "since", "latest"),
    [
        (4, ["2026-11-05", "2027-02-04"], None, "2027-10-31"),
        (4, ["2027-02-04", "2027-05-06", "2027-07-01"], None, "2027-12-31"),
        (2, ["2027-02-04", "2027-05-06"], None, "2028-11-30"),
        (4, ["2027-10-07"], None, "2027-11-30"),
        (4, ["2027-12-02"], None, "2027-12-31"),
        (4, ["2027-12-31"], None, "2028-09-30"),
        (4, ["2027-10-07"], "2027-09-15", "2028-09-30"),
        (4, ["2027-10-07"], "2027-06-15", "2027-12-31"),
        (4, ["2027-10-07"], "2026-09-15", "2027-11-30"),
        (20, ["2027-01-07"], None, "2027-08-27"),
    ],
)
def test_a_yearly_number_leaves_time_for_each_meeting_still_needed(times, held, since, latest):
    days = [on(day) for day in held]
    assert latest_next(rhythm(times_a_year=times), days[-1], held=days, since=since and on(since)) == on(latest)


def test_weeks_are_counted_from_the_last_meeting_and_end_on_the_usual_day():
    assert dates("2027-01-08", "2027-01-07", every_weeks=6) == ["2027-02-18", "2027-04-01", "2027-05-13"]
    assert dates("2027-01-08", "2027-01-07", every_weeks=2, day="tuesday", count=2) == ["2027-01-19", "2027-02-02"]


def test_a_holiday_brings_a_meeting_forward_to_keep_within_its_weeks():
    (proposal,) = suggest("2027-02-16", "2027-02-15", every_weeks=6, count=1)
    assert (proposal.on, proposal.moved, proposal.late) == (on("2027-03-22"), "holiday", False)


def test_only_named_months_are_suggested():
    keys = {"in_months": (3, 6, 10), "day": "second-thursday"}
    assert dates("2027-03-12", "2027-03-11", **keys) == ["2027-06-10", "2027-10-14", "2028-03-09"]
    assert dates("2027-01-04", **keys) == ["2027-03-11", "2027-06-10", "2027-10-14"]
    assert dates("2027-01-04", in_months=(5,), day="last-monday", count=1) == ["2027-05-24"]


def test_a_missed_month_is_made_up_as_soon_as_possible():
    missed, following = suggest("2027-07-05", "2027-03-11", in_months=(3, 6, 10), count=2)
    assert (missed.on, missed.late) == (on("2027-07-08"), True)
    assert (following.on, following.late) == (on("2027-10-14"), False)


@pytest.mark.parametrize("times", range(1, 13))
def test_following_the_suggestions_gives_the_yearly_number(times):
    suggested = suggest("2026-12-11", "2026-12-10", since="2026-12-01", times_a_year=times, count=times * 3)
    assert Counter(proposal.on.year for proposal in suggested) == dict.fromkeys((2027, 2028, 2029), times)
    assert not any(proposal.late for proposal in suggested)


def test_a_committee_that_is_behind_is_offered_closer_dates():
    assert dates("2027-06-11", "2027-06-10", times_a_year=4) == ["2027-09-09", "2027-11-11", "2027-12-09"]


def test_more_than_twelve_a_year_are_weeks_apart():
    assert dates("2027-01-08", "2027-01-07", times_a_year=26, count=2) == ["2027-01-21", "2027-02-04"]

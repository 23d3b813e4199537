"""Refusals, field errors and counts read as the style guide asks, and stay true."""

import re
from datetime import UTC, datetime

import pytest

from bot.rules.facts.findings import Finding
from bot.text import words
from bot.text.catalogue import source
from tests.support.views.handed_in import terms

SCREEN = words().at(datetime(2026, 12, 29, 9, tzinfo=UTC))
CLOSED = Finding(code="decision-closed", met=False, facts={"ref": "x", "closed_at": "2026-12-30T17:00:00+00:00"})


def test_dates_are_short_on_a_screen_and_long_in_a_document():
    assert SCREEN.reason(CLOSED, terms(), act="ballot") == "Your vote was not recorded. Voting closed on 30 Dec at 5pm."
    assert words().finding(CLOSED, terms()) == "Voting closed on Wednesday 30 December 2026 at 17:00 GMT."


def test_a_time_that_comes_twice_keeps_its_zone_on_a_screen():
    facts = {"first": "2026-10-25T01:30:00+01:00", "second": "2026-10-25T01:30:00+00:00"}
    error = SCREEN.field_error(Finding(code="deadline-happens-twice", met=False, facts=facts), terms())
    assert re.search("01:30 BST or .* 01:30 GMT", error)


@pytest.mark.parametrize(
    ("kind", "met", "expected"),
    [
        ("extraordinary", False, "Choose Wed 6 Jan or later. Extraordinary meetings need 7 clear days’ notice"),
        ("ordinary", False, "Choose Wed 6 Jan or later. Ordinary meetings need 7 clear days’ notice"),
        ("annual", False, "Choose Wed 6 Jan or later. This type of meeting needs 7 clear days’ notice"),
        ("ordinary", True, "This meets the 7 clear days’ notice required. The earliest date was Wed 6 Jan"),
    ],
)
def test_short_notice_starts_with_the_earliest_date(kind, met, expected):
    facts = {"kind": kind, "clear_days": 7, "count": "calendar", "earliest": "2027-01-06"}
    notice = Finding(code="notice", clause="5.1", met=met, facts=facts)
    assert SCREEN.field_error(notice, terms()) == f"{expected} (Quorate’s reading of clause 5.1)."


def test_the_fix_comes_first_on_a_field_and_last_in_a_refusal():
    facts = {"days": 1, "earliest": "2026-12-30T09:30:00+00:00"}
    finding = Finding(code="open-too-short", clause="3.2.6", met=False, facts=facts)
    fix, why = "Choose Wed 30 Dec, 9:30am or later.", "Votes must stay open for at least 1 day (clause 3.2.6)."
    assert SCREEN.field_error(finding, terms()) == f"{fix} {why}"
    assert SCREEN.reason(finding, terms()) == f"Nothing was recorded. {why} {fix}"


@pytest.mark.parametrize(
    ("clause", "ending"), [("", "."), ("2", " (clause 2)."), ("2, 3", " (clauses 2, 3)."), ("Annex A", " (Annex A).")]
)
def test_a_clause_is_cited_only_if_there_is_one(clause, ending):
    assert SCREEN.finding(Finding(code="closed", clause=clause), None) == f"Voting has closed{ending}"


@pytest.mark.parametrize(
    ("code", "numbers", "of", "unit", "expected"),
    [
        ("majority", (7, 7, 12, "1/2", "6"), "eligible", "seat", "7 of 12 in favour. The rule is more than half of 12, so 7 were needed."),
        ("majority", (5, 4, 7, "1/2", "3.5"), "present", "seat", "5 in favour. Half of 7 is 3.5, so 4 were needed."),
        ("share", (2, 2, 4, "1/2", "2"), "in_post", "organisation", "2 organisations in favour. Half of 4 is 2, so 2 were needed."),
        ("share", (0, 1, 0, "2/3", "0"), "votes_cast", "seat", "0 in favour. 1 was needed."),
        ("unanimity", (1, 2, 2, "1/1", "2"), "eligible", "organisation", "1 of 2 organisations in favour. Both were needed."),
        ("unanimity", (6, 7, 7, "1/1", "7"), "eligible", "seat", "6 of 7 in favour. All 7 were needed."),
        ("unanimity", (6, 6, 7, "1/1", "6"), "eligible", "seat", "6 of 7 in favour. 100% of 7 minus 1 is 6, so 6 were needed."),
        ("unanimity", (4, 4, 4, "1/1", "4"), "votes_cast", "seat", "4 in favour. No vote could be against, so 4 were needed."),
        ("unanimity", (4, 5, 5, "1/1", "5"), "responded", "seat", "4 in favour. Everyone who voted had to be in favour, so 5 were needed."),
    ],
)  # fmt: skip
def test_a_count_is_out_of_its_base_only_if_the_votes_come_from_it(code, numbers, of, unit, expected):
    facts = dict(zip(("for", "needed", "base", "share", "exact"), numbers, strict=True))
    assert words().finding(Finding(code=code, facts={**facts, "of": of, "unit": unit}), terms()) == expected


def test_sentences_that_reach_the_minutes_have_no_contractions():
    catalogue = source("en")
    minuted = catalogue[catalogue.index("finding-record-incomplete =") : catalogue.index("result-tied-ended =")]
    assert "finding-share =" in minuted
    assert re.findall(r"\w+(?:n’t|’re|’ve|’ll)\b|\b(?:[Ii]t|[Tt]here)’s", minuted) == []


def test_notice_in_clear_working_days_says_both():
    facts = {"kind": "ordinary", "clear_days": 4, "count": "working", "earliest": "2027-01-06"}
    finding = Finding(code="notice", met=False, facts=facts)
    assert "need 4 clear working days’ notice" in SCREEN.field_error(finding, terms())
    assert "the 4 clear working days’ notice" in SCREEN.finding(finding, terms())

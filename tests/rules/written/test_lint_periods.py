"""Lint compares the number and unit of a period or frequency with the wording of its clause."""

import json

import pytest

from bot.rules.lint.run import lint
from bot.rules.lint.wording import check_periods
from bot.rules.schema.form import TermsForm
from bot.terms.strict_yaml import read_yaml
from tests.rules.lint_example import TERMS, changed


def kinds(meetings=None, **changes):
    data = {**read_yaml(TERMS, "own.yaml").data, **changes}
    data["meetings"] = {**data["meetings"], **(meetings or {})}
    return " ".join(remark.kind for remark in check_periods(TermsForm.model_validate_json(json.dumps(data))))


@pytest.mark.parametrize(
    ("words", "due", "expected"),
    [
        ("seven working days", {"working_days_before": 7}, ""),
        ("seven working days", {"days_before": 7}, "working-days-worded"),
        ("seven working days", {"working_days_before": 6}, "days-differ"),
        ("10 business days", {"days_after": 10}, "working-days-worded"),
        ("two working weeks", {"working_days_after": 10}, ""),
        ("seven days", {"working_days_before": 7}, "working-days-unworded"),
        ("seven days, not counting weekends", {"working_days_before": 7}, ""),
        ("five clear working days", {"working_days_before": 6}, ""),
        ("five clear working days", {"working_days_before": 5}, "clear-days-worded"),
        ("five clear working days", {"clear_days_before": 5}, "working-days-worded"),
        ("five clear days", {"days_after": 6}, "days-differ"),
        ("twenty-one days", {"days_before": 21}, ""),
        ("fifteen working days", {"working_days_after": 14}, "days-differ"),
        ("saith diwrnod gwaith", {"working_days_before": 7}, ""),
        ("2 ddiwrnod gwaith", {"days_after": 2}, "working-days-worded"),
        ("pedwar diwrnod gwaith ar ddeg", {"working_days_after": 14}, ""),
    ],
)
def test_deadlines(words, due, expected):
    assert kinds(duties=[{"name": "papers", "words": words, "due": due}]) == expected


@pytest.mark.parametrize(
    ("words", "due", "expected"),
    [
        ("seven working days", {"clear_days_before": 6}, ""),
        ("eight clear days", {"clear_days_before": 8}, "clear-days-shared"),
        ("eight clear days", {"days_before": 9}, ""),
    ],
)
def test_deadlines_where_clear_days_are_working_days(words, due, expected):
    assert kinds({"clear_days": "working"}, duties=[{"name": "papers", "words": words, "due": due}]) == expected


@pytest.mark.parametrize(
    ("words", "notice", "expected"),
    [
        ("four working days", {"working_days": 4}, "working-days-clear"),
        ("four working days", {"working_days": 4, "reading": "in-post"}, ""),
        ("four clear working days", {"working_days": 4}, ""),
        ("four working days", {"days": 4, "working": True}, ""),
        ("four working days", {"days": 4}, "working-days-worded"),
    ],
)
def test_notice(words, notice, expected):
    assert kinds({"kinds": {"ordinary": {"called_by": ["chair"], "words": words, **notice}}}) == expected


@pytest.mark.parametrize(
    ("words", "right", "wrong"),
    [
        ("every six weeks", {"every_weeks": 6}, {"every_months": 6}),
        ("six-weekly", {"every_weeks": 6}, {"every_weeks": 1}),
        ("fortnightly", {"every_weeks": 2}, {"every_months": 1}),
        ("every other month", {"every_months": 2}, {"every_months": 1}),
        ("quarterly", {"every_months": 3}, {"every_months": 4}),
        ("quarterly", {"times_a_year": 4}, {"times_a_year": 3}),
        ("at least four times a year", {"times_a_year": 4}, {"every_months": 3}),
        ("twice in each financial year", {"times_a_year": 2}, {"every_months": 2}),
        ("in March and June, and may meet more often", {"in_months": [6, 3]}, {"in_months": [3, 5, 6]}),
    ],
)
def test_frequencies(words, right, wrong):
    assert kinds({"rhythm": {"kind": "ordinary", "words": words, **right}}) == ""
    assert kinds({"rhythm": {"kind": "ordinary", "words": words, **wrong}}) == "rhythm-differs"


@pytest.mark.parametrize("words", ["bi-monthly", "twice monthly", "monthly except in August", "from March to June"])
def test_unclear_frequencies_are_not_compared(words):
    rule = {"every_months": 2} if words.endswith("monthly") else {"in_months": [3, 4, 5, 6]}
    assert kinds({"rhythm": {"kind": "ordinary", "words": words, **rule}}) == ""


@pytest.mark.parametrize(
    ("key", "suggested"),
    [
        ("every_days", ""),
        ("weeks_before", ""),
        ("business_days_after", "working_days_after"),
        ("day_after", "days_after"),
    ],
)
def test_an_unknown_key_is_never_corrected_to_another_unit(key, suggested):
    problem = lint(read_yaml(changed(("days_after", key)), "own.yaml").data)[0].facts["problem"]
    assert problem.partition("did you mean '")[2].partition("'")[0] == suggested

"""The time that a signatory has to refuse a decision."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from bot.rules.conduct.votes import veto_ends
from bot.rules.schema.counting import SignatureForm
from tests.support.rules.bodies import cluster

FRIDAY = datetime(2026, 7, 3, 9, tzinfo=UTC)


@pytest.mark.parametrize("rule", [None, SignatureForm(of_body="board", veto=True)])
def test_there_is_no_deadline_unless_the_terms_set_one(rule):
    assert veto_ends(replace(cluster(), signature=rule), FRIDAY) is None


@pytest.mark.parametrize(("days", "day", "hour"), [("calendar", 5, 9), ("working", 8, 9), ("clear", 5, 23)])
def test_two_days_are_counted_as_the_terms_say(days, day, hour):
    """Monday is a holiday, and local midnight is 23:00 UTC."""
    terms = replace(cluster(), signature=SignatureForm(of_body="board", veto=True, within_days=2, days=days))
    deadline = veto_ends(terms, FRIDAY, {date(2026, 7, 6)})
    assert (deadline, deadline.tzinfo) == (datetime(2026, 7, day, hour, tzinfo=UTC), UTC)

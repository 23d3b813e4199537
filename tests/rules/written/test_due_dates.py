"""The ways in which the terms can say when a task is due."""

import pytest

from bot.rules.schema.calendar import DueForm


@pytest.mark.parametrize("due", [{"days_after": 0}, {"days_after": 7}, {"working_days_after": 2}])
def test_days_after_a_meeting_are_counted_forwards_from_it(due):
    assert DueForm(**due).is_after_meeting


@pytest.mark.parametrize("due", [{"days_before": 1}, {"on_the_day": True}, {"every_weeks": 2}, {"days_vacant": 30}])
def test_other_due_dates_are_not_counted_forwards_from_a_meeting(due):
    assert not DueForm(**due).is_after_meeting

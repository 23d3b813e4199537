"""The questions about the notice and frequency of meetings."""

import pytest

from tests.rules.editing.sections import vary_own
from tests.support.rules.editing.editing import change, get_answers, read, refuse, start_own


def test_nothing_is_asked_about_notice_or_frequency_without_a_type_of_meeting():
    written = vary_own(meetings={})
    assert list(get_answers(written, "notice")) == ["clause"]
    assert list(get_answers(written, "tasks")) == ["agenda-items", "papers", "minutes", "terms-review", "clause"]


@pytest.mark.parametrize("counting", ["days", "hours"])
def test_notice_in_days_or_hours_leaves_the_working_week_alone(counting):
    before = change(start_own(), "notice", days__ordinary="3", counting="no-sundays")
    meetings = read(change(before, "notice", counting=counting)).meetings
    assert (getattr(meetings.kinds["ordinary"], counting), meetings.kinds["ordinary"].working_days) == (3, None)
    assert meetings.week == ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday")


def test_someone_must_be_able_to_call_a_meeting():
    assert refuse(start_own(), "notice", callers="") == ("callers", "unanswered")

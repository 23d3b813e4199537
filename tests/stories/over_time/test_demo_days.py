from datetime import date, datetime

import pytest

from bot.demo.app import meeting_day
from tests.support.databases import sqlite_url
from tests.support.stories.workspace import open_workspace, shown


@pytest.mark.parametrize(
    ("first", "usual", "held"),
    [
        (date(2027, 1, 8), "", date(2027, 1, 8)),  # a Friday stands
        (date(2027, 1, 9), "", date(2027, 1, 11)),  # a Saturday is no day for a meeting
        (date(2027, 1, 10), "", date(2027, 1, 11)),
        (date(2026, 12, 25), "", date(2026, 12, 29)),  # 26 December is a Saturday, and its holiday the Monday
        (date(2027, 1, 4), "Thursday", date(2027, 1, 7)),
        (date(2027, 1, 7), "Thursday", date(2027, 1, 7)),
        (date(2027, 1, 8), "Thursday", date(2027, 1, 14)),
    ],
)
def test_a_meeting_of_the_opening_story_falls_on_a_working_day_and_on_the_one_that_the_terms_name(first, usual, held):
    assert meeting_day(first, usual) == held


@pytest.mark.parametrize(
    "begins",
    [
        "2026-12-31T23:40:00+00:00",
        "2027-03-26T15:00:00+00:00",  # Good Friday; two days later the clocks change
        "2028-02-29T08:00:00+00:00",
    ],
)
async def test_the_opening_story_can_be_told_on_any_day(tmp_path, begins):
    async with open_workspace(sqlite_url(tmp_path), begins=datetime.fromisoformat(begins)) as workspace:
        assert shown(workspace.card()).endswith(f" · cluster-{begins[:4]}-1")

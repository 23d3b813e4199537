"""The five meetings are recorded truthfully by the secretary alone, and the same live as two days later."""

import pytest

from tests.write_ups.meetings.events import Label
from tests.write_ups.meetings.playing import play
from tests.write_ups.meetings.record import list_differences
from tests.write_ups.meetings.stories import STORIES

MAX_TAPS_FOR_A = 124
"""Four of these say who was present, because Reports is taken out of turn after a member is co-opted."""


def test_at_least_78_of_the_84_events_need_no_workaround():
    assert {letter: len(story.events) for letter, story in STORIES.items()} == {
        "A": 28,
        "B": 14,
        "C": 10,
        "D": 21,
        "E": 11,
    }
    assert sum(not event.workaround for story in STORIES.values() for event in story.events) >= 78


@pytest.mark.parametrize("letter", STORIES)
async def test_the_secretary_writes_it_up_alone_with_the_same_record_as_the_live_meeting(letter, tmp_path_factory):
    story = STORIES[letter]
    live, late = [await play(story, tmp_path_factory.mktemp(letter), is_late=is_late) for is_late in (False, True)]
    assert [event.what for event in story.events if event.judge(late.record) is Label.FALSE] == []
    assert late.confirmations <= 1
    assert letter != "A" or late.taps <= MAX_TAPS_FOR_A
    assert list_differences(live.record, late.record) == {}

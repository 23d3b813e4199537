"""The words that decide whether the minutes add a line of their own under an item."""

import pytest

from bot.rules.parsing.agendas import names_next_meeting, speaks_of_interests


@pytest.mark.parametrize(
    ("notes", "expected"),
    [("Ann DECLARED that she rents the hall.", True), ("Gadawodd Ann yr ystafell.", True), ("Ann chaired.", False)],
)
def test_notes_that_may_record_an_interest(notes, expected):
    assert speaks_of_interests(notes) is expected


@pytest.mark.parametrize(("title", "expected"), [("Date of next meeting", True), ("Items for the next meeting", False)])
def test_a_title_that_names_only_the_next_meeting(title, expected):
    assert names_next_meeting(title) is expected

"""Pasted headings that have lost their numbers (docs/reference/meetings.md)."""

import pytest

from bot.rules.parsing.agendas import read_agenda


@pytest.mark.parametrize(
    ("text", "labels"),
    [
        ("9. Staff\nFinance\n10.1 Budget", ["9.", "10.", "10.1"]),
        ("9. Staff\n• Finance\n10.1 Budget", ["9.", "10.", "10.1"]),
        ("• Staff\n• Finance\n2.1 Budget\n• Premises", ["", "2.", "2.1", ""]),
        ("1. Staff\nFinance\n10.1 Budget", ["1.", "", "10.1"]),
    ],
)
def test_the_line_before_a_first_sub_item_is_its_heading_if_that_continues_the_numbering(text, labels):
    lines = read_agenda(text)
    assert [line.label for line in lines] == labels
    assert lines[1].title == "Finance"

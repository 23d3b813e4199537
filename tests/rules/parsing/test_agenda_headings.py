"""Pasted headings that have lost their numbers, or that may start Part II (docs/reference/meetings.md)."""

import pytest

from bot.rules.parsing.agendas import AgendaLine, is_part_two_marker, may_start_part_two, read_agenda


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


@pytest.mark.parametrize("title", ["Part II", "Rhan II", "Exclusion of the public"])
def test_a_line_that_may_start_confidential_business_is_asked_about(title):
    assert may_start_part_two(AgendaLine("", title))


@pytest.mark.parametrize("title", ["Part I", "Questions from the public"])
def test_open_business_is_not_asked_about(title):
    assert not may_start_part_two(AgendaLine("", title))


@pytest.mark.parametrize(
    ("label", "title", "is_marker"),
    [
        ("", "Part II", True),
        ("", "Part II: confidential", True),
        ("9.", "Part II", False),
        ("", "Confidential staffing report", False),
        ("", "---", False),
    ],
)
def test_a_marker_of_part_two_has_no_number_and_no_business_of_its_own(label, title, is_marker):
    assert is_part_two_marker(AgendaLine(label, title)) is is_marker

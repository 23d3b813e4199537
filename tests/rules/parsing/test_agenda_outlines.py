"""Indented and inserted items in a pasted agenda."""

import pytest

from bot.rules.parsing.agendas import AgendaLine, bullet_indented_lines, read_agenda


@pytest.mark.parametrize("indent", ["  ", "   ", "\t", "o\t", "  - "])
def test_an_indented_line_gets_a_bullet(indent):
    assert bullet_indented_lines(f"Finance\n{indent}Budget\nEstates") == "Finance\n• Budget\nEstates"


@pytest.mark.parametrize("text", ["", "Finance\n Budget", "1. Finance\n    1.1 Budget", "  Finance\n\n  Estates"])
def test_text_without_an_unnumbered_sub_item_is_unchanged(text):
    assert bullet_indented_lines(text) == text


def test_a_trimmed_first_line_does_not_make_sub_items_of_the_rest():
    text = "Finance\n    Estates\n    Staffing"
    assert bullet_indented_lines(text) == text


def test_only_sub_items_keep_a_bullet_in_a_nested_list():
    assert bullet_indented_lines("- Finance\n  - Budget\n- Estates") == "Finance\n• Budget\nEstates"


@pytest.mark.parametrize(
    ("text", "labels"),
    [
        ("4A. Budget", ["4A."]),
        ("II. Finance\nIIA. Budget\nIII. Estates", ["II.", "IIA.", "III."]),
        ("QA. Report", [""]),
    ],
)
def test_an_inserted_item_extends_a_number_or_another_items_letters(text, labels):
    assert [line.label for line in read_agenda(text)] == labels


@pytest.mark.parametrize(("label", "expected"), [("1.", "1. Budget"), ("", "Budget")])
def test_a_line_is_written_with_any_label_first(label, expected):
    assert str(AgendaLine(label, "Budget")) == expected


@pytest.mark.parametrize(("label", "expected"), [("1.", "1. Budget"), ("•", "Budget")])
def test_a_lines_text_has_its_number_but_no_bullet(label, expected):
    assert AgendaLine(label, "Budget").text == expected

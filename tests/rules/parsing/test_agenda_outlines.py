"""Indented and inserted items in a pasted agenda."""

import pytest

from bot.rules.parsing.agendas import AgendaLine, align_indents, read_agenda


def list_lines(text):
    return [str(line) for line in read_agenda(text)]


@pytest.mark.parametrize("indent", ["  ", "   ", "\t", "o\t", "  - "])
def test_an_indented_line_is_a_sub_item(indent):
    assert list_lines(f"Finance\n{indent}Budget\nEstates") == ["Finance", "• Budget", "Estates"]


@pytest.mark.parametrize("text", ["", "Finance\n Budget", "1. Finance\n    1.1 Budget", "  Finance\n\n  Estates"])
def test_these_have_no_unnumbered_sub_item(text):
    assert not any(line.startswith("•") for line in list_lines(text))


def test_a_trimmed_first_line_does_not_make_sub_items_of_the_rest():
    assert list_lines("Finance\n    Estates\n    Staffing") == ["Finance", "Estates", "Staffing"]


def test_only_sub_items_keep_a_bullet_in_a_nested_list():
    assert list_lines("- Finance\n  - Budget\n- Estates") == ["Finance", "• Budget", "Estates"]


def test_each_level_of_indent_becomes_one_tab():
    aligned = "Finance\n\tBudget\n\t\tPay\n\tAudit\nEstates"
    assert align_indents("Finance\n  Budget\n        Pay\n   Audit\nEstates") == align_indents(aligned) == aligned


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

"""Reading a pasted agenda's numbers, titles and standing items."""

from datetime import date

import pytest

from bot.rules.parsing.agendas import (
    Standing,
    can_mean_day,
    find_standing,
    is_label,
    is_whole_agenda,
    mentions_minutes,
    read_agenda,
    separate_cells,
)


@pytest.mark.parametrize(
    "labels",
    [
        ("1.", "2."),
        ("1", "2"),
        ("3", "3.1"),
        ("3.1.2", "3.10."),
        ("a.", "b)"),
        ("(a)", "(iv)"),
        ("4a", "4(b)"),
        ("A.", "B."),
        ("IV.", "V."),
        ("41/2122", "42/2122"),
        ("26/27", "26/28"),
        ("FC26/101", "FC26/101.1"),
        ("FGB 98/2122", "FGB 99/2122"),
        ("112.", "113."),
    ],
)
@pytest.mark.parametrize("gap", [" ", "\t", " - ", "\n"])
def test_a_number_is_kept_as_it_was_typed(labels, gap):
    lines = read_agenda(f"{labels[0]}{gap}Finance\r\n\n   {labels[1]}{gap}Roof repairs")
    assert [(line.label, line.title) for line in lines] == [(labels[0], "Finance"), (labels[1], "Roof repairs")]
    assert all(map(is_label, labels))


def test_a_number_can_be_followed_by_what_the_meeting_is_asked_to_do():
    assert [line.label for line in read_agenda("6.1 to approve payments")] == ["6.1"]


@pytest.mark.parametrize(
    "title",
    [
        "2 new clinics",
        "3.10 is amended",
        "A. Desai reports",
        "2026/27 Budget",
        "12/03/2026 Fete",
        "VAT 2026/27 Return",
        "20 High Street",
        "7.",
    ],
)
def test_a_number_that_belongs_to_a_title_stays_in_it(title):
    lines = read_agenda(f"• Roof\n{title}")
    assert [(line.label, line.title) for line in lines] == [("", "Roof"), ("", title)]


@pytest.mark.parametrize(
    ("title", "standing"),
    [
        ("To receive and accept apologies for absence.", Standing.APOLOGIES),
        ("Ymddiheuriadau am absenoldeb", Standing.APOLOGIES),
        ("Chair’s welcome", Standing.WELCOME),
        ("Declarations of Pecuniary Interests", Standing.DECLARATIONS),
        ("Datganiadau o fuddiant", Standing.DECLARATIONS),
        ("To approve the minutes of the meeting held on 3rd March 2026", Standing.MINUTES),
        ("Minutes and matters arising", Standing.MINUTES),
        ("Minutes of the 2017 Annual General Meeting", Standing.MINUTES),
        ("Minutes of the last AGM", Standing.MINUTES),
        ("Minutes of last year's A.G.M.", Standing.MINUTES),
        ("Minutes of the Extraordinary General Meeting", Standing.MINUTES),
        ("Cofnodion y Cyfarfod Cyffredinol Blynyddol diwethaf", Standing.MINUTES),
        ("Matters arising from the last AGM", Standing.MATTERS_ARISING),
        ("Minutes of the General Purposes Committee", None),
        ("Annual General Meeting", None),
        ("Matters arising from the minutes", Standing.MATTERS_ARISING),
        ("10:00am · Apologies · Chair · Verbal", Standing.APOLOGIES),
        ("Finance · Minutes", None),
        ("A.O.B.", Standing.OTHER_BUSINESS),
        ("Any other urgent business", Standing.OTHER_BUSINESS),
        ("Unrhyw fater arall", Standing.OTHER_BUSINESS),
        ("Minutes of the Finance Committee", None),
        ("Declarations of interest policy", None),
        ("Welcome packs", None),
        ("Business plan", None),
        ("Annual review", None),
    ],
)
def test_a_title_names_a_standing_item_only_if_it_names_nothing_else(title, standing):
    assert find_standing(title) is standing


def test_a_number_with_no_title_keeps_all_its_words():
    assert [(line.label, line.title) for line in read_agenda("Item 4\nItem 5")] == [("", "Item 4"), ("", "Item 5")]


@pytest.mark.parametrize(
    ("row", "line"),
    [
        ("3.\tWinter plan\tLead\t\tPaper A\t", "3. Winter plan · Lead · Paper A"),
        ("Item 3\tWinter plan\tLead", "3 Winter plan · Lead"),
        ("3. Winter plan\tLead", "3. Winter plan · Lead"),
        ("10:15\t3.1\tWinter plan", "3.1 10:15 · Winter plan"),
        ('3.\t"Winter\n""plan"""\tLead', '3. Winter "plan" · Lead'),
        ("•\tWinter plan", "Winter plan"),
        ("\tWinter plan\t", "Winter plan"),
    ],
)
def test_the_cells_of_a_table_are_kept_apart(row, line):
    assert [str(found) for found in read_agenda(separate_cells(row))] == [line]


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Minutes · Paper 7", True),
        ("Minutes of 03/10/26", True),
        ("Cofnodion 3 Hydref", True),
        ("Minutes of 5 September and 3rd October 2026", True),
        ("Minutes of 3 October 2025", False),
        ("Minutes of 3 November", False),
        ("Minutes of the 2025 AGM", False),
    ],
)
def test_a_line_cannot_mean_a_meeting_whose_date_it_contradicts(title, expected):
    assert can_mean_day(title, date(2026, 10, 3)) is expected


@pytest.mark.parametrize(
    ("text", "expected"), [("1. Roof\n2. Hall", True), ("Roof\nAOB", True), ("Roof\nHall", False), ("3. Roof", False)]
)
def test_a_whole_agenda_has_numbers_or_standing_items(text, expected):
    assert is_whole_agenda(read_agenda(text)) is expected


@pytest.mark.parametrize(
    ("title", "is_mentioned"),
    [("Notes of 3 May to be approved as MINUTES", True), ("Cofnodion y pwyllgor", True), ("Roof (5 minutes)", False)],
)
def test_a_length_of_time_does_not_mention_the_minutes(title, is_mentioned):
    assert mentions_minutes(title) is is_mentioned

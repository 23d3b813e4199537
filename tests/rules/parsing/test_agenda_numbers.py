"""An agenda is read by its own numbering. In these cases a line's number is in brackets, and `|` separates lines."""

import re

import pytest

from bot.rules.parsing.agendas import SUB_ITEM, AgendaLine, list_readings, read_agenda


def assert_numbers(case):
    rows = case.split("|")
    lines = read_agenda(re.sub(r"[\[\]]", "", "\n".join(rows)))
    assert [f"[{line.label}] {line.title}" if line.has_number else line.title for line in lines] == [
        row.strip() for row in rows
    ]


@pytest.mark.parametrize(
    "text",
    [
        "1st Cwmbach Guides",
        "2nd Stage appeal",
        "AB/2031/0007 Barn",
        "AB/2031/0007 Barn|AB/2031/0008 Shed",
        "31/00412 Barn",
        "12/03/2031 Fete",
        "14 March 2031",
        "12 Mill Lane|13 Mill Lane",
        "4 Mill Lane",
        "7.30pm Site visit",
        "10.30 Site visit",
        "1.5 Acre Field",
        "2b Mill Lane",
        "2031/32 Budget",
        "1. Barn",
        "1. Barn|2. Shed",
        "1. Barn|2. Shed|2. Porch",
        "1 Barn|2 Shed",
        "1. Barn|2. Shed|3. Porch|4. Gate",
        "1. Barn|2. Shed|3. Porch|4. Gate|5. Wall",
        "   7. Barn|   8. Shed",
        "   4. Barn",
    ],
)
def test_other_figures_under_an_item_are_text(text):
    assert_numbers(f"[2.] Roof|[3.] Planning|{text}|[4.] Hall|[5.] Park")


@pytest.mark.parametrize(
    "case",
    [
        "[2.] Roof|[30.] Hall|[4.] Park|[5.] Pond",
        "[2.] Roof|[3.] Hall|[3.] Park|[4.] Pond",
        "[1.] Roof|[1.] Hall|[1.] Park",
        "[1.] Roof|[2.] Hall|[3] Park|[4] Pond",
        "[1] roof|[2] hall|[4] park|[5] pond",
        "[1] Roof|[2] Hall|30 Park",
        "[1] Roof|[2] Hall|[3] Park",
        "[5.] Roof|[6.] Next meeting|7 May 2031, 10am|12 June 2031",
        "[2.] Roof|[3.] Planning|4 Church Row",
        "[2.0] Roof|[3.0] Planning|4 Church Row",
        "[2.0] Roof|[3.0] Hall|[4:] Park",
        "[2.] Roof|[3.] Hall|[4:] Park",
        "[2.] Roof|[3.] Budget|2031: a forecast",
        "[2.] Roof|[3.] Staff|4: Night cover|[4.] Park",
        "[2.] Roof|[3] Hall|[3.1] Door",
        "[2.] Roof|[2.A.] Tiles|[2.A.1.] Cost|[2.b)] Lead|[3.] Hall",
        "[2.] Roof|[3.] Hall|3.A.G.M. plans|7.B. Mill Lane|[4.] Park",
        "[I.] Roof|[II.] Hall|[II.A.] Door|[II.A.1.] Lock|I.T. plan|[III.] Park",
        "[2.] Roof|[3] Hall|[5.] Park",
        "[2.] Roof|[3.] Visit|[3.1] route|[3.2] boots|3.45 pm at the gate|[4.] Park",
        "14 March 2031|[1] Roof|12 Mill Lane|[2] Hall",
        "7.00 Public session|7.30 Meeting|[1.] Roof|[2.] Hall",
        "[1.] Roof|    [2.] Hall|    [4.] Park",
        "[1.] Roof|[2.] Hall|   [3.] Park|[4.] Pond",
    ],
)
def test_mistyped_repeated_and_bare_numbers(case):
    assert_numbers(case)


@pytest.mark.parametrize(
    "case",
    [
        "[1.] Roof|1. Tiles|2. Lead|[2.] Hall",
        "[2.] Roof|1. Tiles|2. Lead|[3.] Hall|1. Door|2. Floor|3. Stage|[4.] Park",
        "[1.] Roof|[2.] Hall|  1. Door|  2. Floor|  3. Stage",
        "[3.] Hall|  1. Door|  2. Floor|[3.] Park",
        "[1.] Roof|[2.] Hall|Part II|1. Pay|2. Lease",
        "[1.0] Roof|[2.0] Hall|1. Door|[2.1] Floor",
        "[31.44] Roof|[31.45] Hall|1. Door|2. Floor|[31.46] Park",
    ],
)
def test_a_list_that_restarts_or_is_indented_is_under_its_item(case):
    assert_numbers(case)


@pytest.mark.parametrize(
    "case",
    [
        "[52/31] Roof|1. Tiles|2. Lead|[53/31] Hall|[a)] Door|53.1 Floor|[54/31] Park",
        "[31/52] Planning|31/00412 Barn|31/00413 Shed|[31/53] Hall|[31/53.1] Door",
        "Agenda|[FC31/9] Planning|AB/2031/0007 Barn|[FC31/10] Hall",
        "[I.] Roof|[1.] Tiles|[2] Lead|[3.] Gutter|[II.] Hall|12 Mill Lane|2.1 Door",
        "[0A.] Welcome|[I.] Roof|[II.] Hall",
        "[1.] Roof|[1.1] Tiles|[2.] Hall|[2a] Door|[3.1] Gate|[4.] Park",
        "[8.] Thanks|[4.3] Hedges|[2.] Apologies",
        "12/03/31 Fete|Hall",
    ],
)
def test_the_style_is_the_first_that_is_used_twice(case):
    assert_numbers(case)


@pytest.mark.parametrize(
    "case",
    [
        "[1] Roof|[2] Hall|[2] Park|[4] Pond|[5] Gate",
        "[1] Roof|[2] Hall|[33] Park|[4] Pond",
        "[1] Roof|[2] Hall|[4] Park|[6] Pond|[7] Gate",
        "[1.] Roof|[2.] Hall|   [4.] Park|   [5.] Pond|[6.] Gate",
        "[1.] Roof|[2] Hall|[3.] Park|[4] Pond",
        "[1] Roof|[2] Hall|[4.] Park",
        "[21] Roof|[22] Hall|22. Survey of the hall|[23] Park|23. Map of the park|[24] Pond",
        "[2.] Roof|[3.] Hall|1) Door|2) Floor|3) Stage|4) Lights",
        "[2.] Roof|[3.] Planning|12 Mill Lane|13 Mill Lane",
        "[1.] Roof|[2.] Hall|[41] Park|[42] Pond|[43] Gate|[44] Path",
    ],
)
def test_the_most_regular_reading_of_the_whole_agenda_is_taken(case):
    assert_numbers(case)


def test_a_bare_number_may_touch_its_title_if_it_is_in_the_series():
    lines = read_agenda("1Roof\n2HALL\n40Acre Field\n3G pitch\n3Park")
    assert list(map(str, lines)) == ["1 Roof", "2 HALL", "40Acre Field", "3G pitch", "3 Park"]


@pytest.mark.parametrize("row", ["2 - Pay", "2Pay", "Item 2 Pay", "2, Pay"])
def test_a_line_may_be_stored_with_a_number_that_was_once_text(row):
    line = read_agenda(f"1 Roof\n{row}\n3 Hall")[1]
    assert line.title == "Pay"
    assert row in list_readings(line)


@pytest.mark.parametrize("form", ["{},{}", "{}; {}", "{}] {}", "{} | {}", "{} — {}", "ITEM {}: {}", "{}.{}"])
@pytest.mark.parametrize("case", [str.upper, str.lower])
def test_other_separators_and_letter_case(form, case):
    titles = [case("Roof"), case("Hall")]
    lines = read_agenda("\n\n".join(form.format(*line) for line in enumerate(titles, 1)))
    assert [(line.label[0], line.title) for line in lines] == [("1", titles[0]), ("2", titles[1])]


@pytest.mark.parametrize(
    ("note", "lengths"),
    [("a" * 299 + ". " + "word " * 60 + "end", [300, 303]), ("😀 " * 200 + "end", [333, 69]), ("a" * 501, [501])],
)
def test_a_long_note_continues_in_another_part(note, lengths):
    _, *pieces = read_agenda(f"1. Roof\n{note}")
    assert " ".join(piece.title for piece in pieces) == note
    assert [len(piece.title) for piece in pieces] == lengths
    assert all(piece.label == SUB_ITEM for piece in pieces[1:])


@pytest.mark.parametrize(
    ("text", "label"), [("(b)NEW GATE", "(b)"), ("b)A gate", "b)"), ("(ii)CCTV", "(ii)"), ("(s)he may speak", "")]
)
def test_a_capital_may_follow_a_bracket_with_no_space(text, label):
    line = read_agenda(f"1. Park\n(a) Pond\n{text}")[-1]
    assert (line.label, line.title) == (label, text.removeprefix(label))
    assert text in list_readings(line)


def test_a_line_may_be_stored_without_a_figure_that_was_once_its_number():
    assert list_readings(AgendaLine("", "2nd Stage appeal")) == {"2nd Stage appeal", "Stage appeal"}


def test_numbers_start_again_after_the_row_that_starts_part_two():
    lines = read_agenda("1. Roof\n2. Hall\n\nIn private\n1. Pay\n2. Lease", restart=2)
    assert [line.label for line in lines] == ["1.", "2.", "", "1.", "2."]


def test_a_number_that_is_repeated_in_another_shape_only_refers_to_its_part():
    assert_numbers("[1.] Barn|[1.1.] Roof|1.1 is deferred|[2.] Shed")


def test_a_numbered_list_inside_a_bulleted_agenda_is_not_its_numbering():
    lines = read_agenda("• Apologies\n• Finance\n1. Budget\n2. Audit\n• Planning")
    assert [(line.has_number, line.title) for line in lines] == [
        (False, title) for title in ("Apologies", "Finance", "1. Budget", "2. Audit", "Planning")
    ]

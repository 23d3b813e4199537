"""The workbook reader reports what changes a cell's meaning, and refuses what is damaged or past a limit."""

import random
from contextlib import suppress
from datetime import date

import pytest

from bot.imports.files import read_workbook
from bot.imports.tables import LIMITS, Cell, UnreadableError
from bot.text import words
from bot.views.bodies.member_lists import explain_unreadable
from tests.imports.helpers.xlsx import SHEET, edited, long_text, made, with_rows


@pytest.mark.parametrize("date_1904", [False, True])
def test_cells_come_with_their_formatting(date_1904):
    def fill(book, sheet):
        struck = book.add_format({"font_strikeout": True})
        sheet.write("A1", "Gone", struck)
        sheet.write_rich_string("B1", struck, "Old", " New")
        sheet.write("C1", 12500, book.add_format({"num_format": "0.0,"}))
        sheet.write_datetime("D1", date(2026, 5, 12), book.add_format({"num_format": "d mmm yy"}))
        sheet.write_url("E1", "https://example.org/may.pdf", string="May")
        sheet.write_formula("F1", "=C1*2", value="")
        sheet.merge_range("A2:A3", "Both")
        sheet.write("B3", "Hidden")
        sheet.set_row(2, options={"hidden": True})

    (sheet,) = read_workbook(made(fill, date_1904=date_1904))
    assert list(sheet.rows[1].values()) == [
        Cell("Gone", struck=True),
        Cell("Old New", partly_struck=True),
        Cell("12500", is_number=True, number_format="0.0,"),
        Cell("2026-05-12", number_format="d mmm yy"),
        Cell("May", link="https://example.org/may.pdf"),
        Cell("", formula=True, uncalculated=True),
    ]
    assert (sheet.rows[3][0], sheet.hidden_rows) == (Cell("Both", merged_from=2), {3})


def test_empty_cells_count_against_no_limit():
    coloured = '<row r="2"><c r="A2" s="0"/></row>' * 300_000 + '<row r="1048576"><c r="XFD1048576" s="0"/></row>'
    merged = '</sheetData><mergeCells><mergeCell ref="A1:A1048576"/></mergeCells>'
    (sheet,) = read_workbook(edited(SHEET, "</sheetData>", merged, with_rows(coloured)))
    assert sheet.rows == {1: {0: Cell("text")}}


def test_a_sheet_that_is_not_wanted_is_named_and_not_read():
    (sheet,) = read_workbook(with_rows('<row r="99999"><c><v>1</v></c></row>'), lambda _: False)
    assert (sheet.name, sheet.rows, sheet.skipped) == ("List", {}, True)


REFUSED = {
    "unpacks-too-large": lambda: long_text(20_000_000),
    "too-complex": lambda: edited("xl/sharedStrings.xml", "</sst>", "<si><t>a</t></si>" * 230_000 + "</sst>"),
    "too-many-sheets": lambda: made(lambda book, _: [book.add_worksheet() for _ in range(100)]),
    "too-many-cells": lambda: with_rows(f"<row>{'<c><v>1</v></c>' * 50}</row>" * 2_000),
    "too-much-text": lambda: with_rows('<row><c t="s"><v>0</v></c></row>' * 200, long_text(10_000)),
    "cell-too-long": lambda: long_text(10_001),
    "too-wide": lambda: with_rows('<row r="2"><c r="BI2"><v>1</v></c></row>'),
    "too-long": lambda: with_rows('<row r="10001"><c r="A10001"><v>1</v></c></row>'),
    "strict": lambda: edited(
        "_rels/.rels", "schemas.openxmlformats.org/officeDocument/2006", "purl.oclc.org/ooxml/officeDocument"
    ),
    "damaged": lambda: edited(SHEET, "<worksheet", '<!DOCTYPE a [<!ENTITY b "c">]><worksheet'),
}


@pytest.mark.parametrize("why", REFUSED)
def test_a_workbook_is_refused_with_the_true_reason(why):
    with pytest.raises(UnreadableError) as error:
        read_workbook(REFUSED[why]())
    assert error.value.why == why


def test_the_last_allowed_cell_is_read():
    (sheet,) = read_workbook(with_rows('<row r="10000"><c r="BH10000"><v>1</v></c></row>'))
    assert sheet.rows[10_000][59].text == "1"


def test_random_damage_is_refused_or_harmless():
    original, draw = made(), random.Random(1)
    for _ in range(300):
        at = draw.randrange(len(original))
        with suppress(UnreadableError):
            sheets = read_workbook(original[:at] + draw.randbytes(2) + original[at + 2 :])
            assert [sheet.texts() for sheet in sheets] == [[["text"]]]


@pytest.mark.parametrize("language", ["en", "cy"])
@pytest.mark.parametrize("why", [*LIMITS, "old", "strict", "damaged", "encoding", "no-table"])
def test_every_refusal_names_its_limit(why, language):
    error = UnreadableError(why, row=3)
    assert not error.limit or f"{error.limit:,}" in explain_unreadable(error, words(language))

"""A workbook holds typed values in one table a sheet; CSV and JSON say the same."""

import csv
import io
import json
import re
import zipfile
from dataclasses import replace
from datetime import date, datetime

import openpyxl
import pytest

from bot.documents.model import Column, Sheet
from bot.documents.writers import workbook, written
from tests.support.writers.examples import BOOK, BUDGETS, LOG


def opened(book=BOOK):
    return openpyxl.load_workbook(io.BytesIO(workbook.write(book)))


def column(kind, *values, heading="Heading", width=5):
    columns = (Column(key="it", heading=heading, width=width, kind=kind),)
    return Sheet(key="s", name="S", title="T", said="", columns=columns, rows=tuple((one,) for one in values))


def test_title_stands_in_a1_and_the_table_begins_in_row_3():
    sheet = opened()["Log"]
    assert (sheet["A1"].value, sheet["A2"].value) == (LOG.title, LOG.said)
    (table,) = sheet.tables.values()
    assert (table.ref, table.headerRowCount) == ("A3:F6", 1)
    assert [cell.value for cell in sheet[3]] == [one.heading for one in LOG.columns]
    assert not sheet.merged_cells.ranges


def test_values_keep_their_types_and_nothing_typed_becomes_a_formula():
    sheet = opened()["Log"]
    assert [cell.value for cell in sheet[4]][1:] == [datetime(2026, 12, 18), LOG.rows[0][2], 12500, 9, 0.92]  # noqa: DTZ001
    assert sheet["D5"].value == 8400.05
    assert (sheet["C6"].value, sheet["C6"].data_type, sheet["D6"].value) == ("=1+1", "s", None)


def test_the_file_says_its_title_and_its_time():
    facts = opened().properties
    assert (facts.title, facts.creator, facts.created) == (BOOK.title, BOOK.body, BOOK.at.replace(tzinfo=None))


def test_a_chart_is_described_in_words():
    with zipfile.ZipFile(io.BytesIO(workbook.write(BOOK))) as packed:
        assert f'descr="{BUDGETS.chart.about}"' in packed.read("xl/drawings/drawing1.xml").decode()


@pytest.mark.parametrize(
    ("sheet", "least"),
    [
        (column("money", 123_456_789_00), 17),
        (column("date", date(2026, 9, 30)), 13),
        (column("plain", "cluster-2026-1234"), 18),
    ],
)
def test_a_column_is_wide_enough_for_its_figures(sheet, least):
    """Or a program shows #### in their place."""
    assert opened(replace(BOOK, sheets=(sheet,))).active.column_dimensions["A"].width >= least


def test_a_row_is_as_high_as_its_words():
    sheet = opened(replace(BOOK, sheets=(column("text", "one", "one two three four five six seven", width=12),))).active
    assert sheet.row_dimensions[5].height > 2 * sheet.row_dimensions[4].height


def test_months_are_named_in_the_language_of_the_book():
    formats = [opened(replace(BOOK, lang=lang))["Log"]["B4"].number_format for lang in ("en-GB", "cy-GB")]
    assert formats == ["[$-809]d mmm yyyy", "[$-452]d mmm yyyy"]


def test_sheets_have_names_that_excel_takes():
    names = ("Register: interests / declared [all] of them", "History", "x" * 40, "X" * 40, "'", "x" * 40)
    found = opened(replace(BOOK, sheets=tuple(replace(LOG, name=one) for one in names))).sheetnames
    assert len({one.lower() for one in found}) == len(names)
    assert all(len(one) <= 31 and not re.search(r"[\[\]:*?/\\]", one) for one in found)
    assert "History" not in found


def test_a_cell_takes_as_much_as_it_holds():
    cut = opened(replace(BOOK, sheets=(column("text", "x" * 32_767, "x" * 32_768),))).active
    assert (cut["A4"].value, cut["A5"].value) == ("x" * 32_767, "x" * 32_766 + "…")


def test_csv_has_its_mark_iso_dates_pounds_with_a_point_and_no_formula():
    data = written(replace(BOOK, sheets=(LOG,)), "csv")
    assert data.startswith(b"\xef\xbb\xbf")
    read = list(csv.reader(io.StringIO(data.decode("utf-8-sig"), newline="")))
    assert read[0] == [one.heading for one in LOG.columns]
    assert read[1] == ["cluster-2026-7", "2026-12-18", LOG.rows[0][2], "12500.00", "9", "92"]
    assert [row[3] for row in read[1:]] == ["12500.00", "8400.05", ""]
    assert read[3][2] == "'=1+1"


@pytest.mark.parametrize(
    ("kind", "value", "said"),
    [
        ("text", "+44", "'+44"), ("text", "-5", "'-5"), ("text", "@a", "'@a"), ("text", "a=1", "a=1"), ("text", "\t=1", "'\t=1"),
        ("money", -5, "-0.05"), ("money", 99, "0.99"), ("money", 100, "1.00"), ("money", -12_345, "-123.45"), ("count", -5, "-5"),
    ],
)  # fmt: skip
def test_only_what_was_typed_gets_an_apostrophe(kind, value, said):
    data = written(replace(BOOK, sheets=(column(kind, value),)), "csv").decode("utf-8-sig")
    assert list(csv.reader(io.StringIO(data, newline="")))[1] == [said]


def test_several_tables_are_a_file_each():
    with zipfile.ZipFile(io.BytesIO(written(BOOK, "csv"))) as packed:
        assert packed.namelist() == ["log.csv", "budgets.csv"]


def test_json_is_exact():
    read = json.loads(written(BOOK, "json"))
    log = read["sheets"]["log"]
    assert log["rows"][1] == {
        "reference": "cluster-2027-1", "decided": "2027-01-14", "decision": "Mouth care in care homes", "amount": 840_005, "for": 9, "filled": 100,
    }  # fmt: skip
    assert log["units"] == {"amount": "pence", "filled": "hundredths"}
    assert (read["language"], log["rows"][2]["decision"], log["rows"][2]["amount"]) == ("en-GB", "=1+1", None)


@pytest.mark.parametrize(("texts", "pages"), [(3, 1), (5, 1), (12, 4)])
def test_a_wide_table_is_narrowed_to_one_page_or_else_keeps_its_title_on_each(texts, pages):
    kinds = ["text"] * texts + ["count"] * 5 + ["date"]
    columns = tuple(
        Column(key=f"c{at}", heading=f"Abstained {at}", width=40 if kind == "text" else 10, kind=kind)
        for at, kind in enumerate(kinds)
    )
    row = ("Wound-care clinic",) * texts + (12,) * 5 + (date(2026, 12, 30),)
    sheet = opened(replace(BOOK, sheets=(replace(LOG, columns=columns, rows=(row,)),))).active
    assert (sheet.page_setup.fitToWidth or 1) == pages
    assert (LOG.title in (sheet.oddHeader.left.text or "")) == (pages > 1)

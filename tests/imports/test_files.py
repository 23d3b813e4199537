"""A list that Excel saved is read as the same rows, as a workbook or as UTF-8 text."""

import io
from datetime import date

import pytest
from openpyxl import Workbook

from bot.imports.files import text_of
from bot.imports.tables import MAX_BYTES, UnreadableError, read_rows

TEXT = "Swydd;Enw\r\nOptometreg;Siân Maddocks\r\n"


def cells(data):
    return [row.cells for row in read_rows(text_of(data))]


def saved(book):
    written = io.BytesIO()
    book.save(written)
    return written.getvalue()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
def test_utf_8_is_read_with_or_without_its_byte_order_mark(encoding):
    assert cells(TEXT.encode(encoding)) == [("Swydd", "Enw"), ("Optometreg", "Siân Maddocks")]


def test_a_workbook_gives_its_longest_table_with_days_and_merged_cells():
    book = Workbook()
    book.active.append(["Notes for the clerk"])
    table = book.create_sheet("Members")
    for row in (["Role", "Name", "Since"], ["GP", "Rhodri Pugh", date(2025, 4, 1)], [None, "Huw Bevan", None], ["Left", "Ann Lee", None]):  # fmt: skip
        table.append(row)
    table.merge_cells("A2:A3")
    table.row_dimensions[4].hidden = True
    assert cells(saved(book)) == [
        ("Role", "Name", "Since"),
        ("GP", "Rhodri Pugh", "2025-04-01"),
        ("GP", "Huw Bevan", ""),
    ]


@pytest.mark.parametrize(
    ("data", "why"),
    [
        (b"\xd0\xcf\x11\xe0" + bytes(100), "old"),
        (b"PK\x03\x04 no zip", "damaged"),
        (b"%PDF-1.7", "no-table"),
        *((TEXT.encode(encoding), "encoding") for encoding in ("utf-16", "cp1252", "mac-roman")),
        ("Role,Name".encode("utf-16-le"), "encoding"),
        (TEXT.encode() + b"\x92", "encoding"),
        (bytes(range(4)) * 100, "encoding"),
        (b"a" * (MAX_BYTES + 1), "too-large"),
        (b"", "no-table"),
        (",,,\r\n".encode("utf-8-sig"), "no-table"),
        (saved(Workbook()), "no-table"),
    ],
)
def test_what_is_no_table_is_refused_with_its_reason(data, why):
    with pytest.raises(UnreadableError) as error:
        text_of(data)
    assert error.value.why == why

"""A fault late in a workbook is found, and nothing within the limits is refused."""

import pytest

from bot.imports.files import read_workbook, text_of
from bot.imports.tables import UnreadableError
from tests.imports.helpers.xlsx import SHEET, edited, long_text, with_rows

STRINGS = "xl/sharedStrings.xml"


def inline(xml):
    return with_rows(f'<row r="7"><c r="A7" t="inlineStr"><is>{xml}</is></c></row>')


def merged(reference, data=None):
    return edited(SHEET, "</sheetData>", f'</sheetData><mergeCells><mergeCell ref="{reference}"/></mergeCells>', data)


LATE = {
    "shared": ("cell-too-long", lambda: long_text(10_001)),
    "inline": ("cell-too-long", lambda: inline(f"<t>{'a' * 10_001}</t>")),
    "runs": ("cell-too-long", lambda: inline(f"<r><t>{'a' * 5_001}</t></r>" * 2)),
    "result": ("cell-too-long", lambda: with_rows(f'<row><c t="str"><f>A1</f><v>{"a" * 10_001}</v></c></row>')),
    "repeated": ("too-much-text", lambda: with_rows('<row><c t="s"><v>0</v></c></row>' * 200, long_text(10_000))),
    "merged": ("too-much-text", lambda: merged("A:A", with_rows("<row><c><v>1</v></c></row>" * 200, long_text(9_999)))),
    "no addresses": ("too-wide", lambda: with_rows(f"<row>{'<c/>' * 60}<c><v>1</v></c></row>")),
    "broken sheet": ("damaged", lambda: edited(SHEET, "</worksheet>", "")),
    "broken strings": ("damaged", lambda: edited(STRINGS, "</sst>", "")),
    "bad number": ("damaged", lambda: with_rows("<row><c><v>x</v></c></row>")),
    "missing string": ("damaged", lambda: with_rows('<row><c t="s"><v>1</v></c></row>')),
    "bad merge": ("damaged", lambda: merged("?")),
}


@pytest.mark.parametrize("fault", LATE)
def test_a_late_fault_is_found(fault):
    why, make = LATE[fault]
    with pytest.raises(UnreadableError) as error:
        read_workbook(make())
    assert error.value.why == why


def test_a_list_with_too_many_rows_is_refused():
    with pytest.raises(UnreadableError) as error:
        text_of(with_rows("<row><c><v>1</v></c></row>" * 6_000))
    assert (error.value.why, error.value.row) == ("too-many-rows", 6_001)


def test_hidden_rows_do_not_make_a_list_too_long():
    assert text_of(with_rows("<row><c><v>1</v></c></row>" * 5_999 + '<row hidden="1"><c><v>1</v></c></row>'))


@pytest.mark.parametrize("character", ["ŵ", "&amp;", "&#373;", "&#x175;", "_x0041_", "\r\n", "<![CDATA[<]]>"])
def test_a_character_counts_once_however_it_is_written(character):
    text = f"a{character * 9_999}"
    phonetic = '<rPh sb="0" eb="1"><t>guide</t></rPh>'
    for data in (inline(f"<t>{text}</t>{phonetic}"), edited(STRINGS, ">text</t>", f">{text}</t>{phonetic}")):
        (sheet,) = read_workbook(data)
        assert max(len(cells[0].text) for cells in sheet.rows.values()) == 10_000


def test_a_comment_is_not_counted_but_a_cdata_section_is():
    assert read_workbook(with_rows(f'<!-- <row><c t="str"><v>{"a" * 10_001}</v></c></row> -->'))
    with pytest.raises(UnreadableError, match="cell-too-long"):
        read_workbook(inline(f"<t><![CDATA[{'a' * 10_001}]]></t>"))

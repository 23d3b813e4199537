"""A table is read as the same rows, whatever stands between its cells and around them."""

import pytest

from bot.imports.tables import MAX_ROWS, UnreadableError, as_text, read_rows, tidied

TWO = (("Lead", "Carys Llewellyn"), ("Dental", "Huw Bevan"))


def cells(text):
    return tuple(row.cells for row in read_rows(text))


@pytest.mark.parametrize(
    "text",
    [
        "Lead,Carys Llewellyn\nDental,Huw Bevan",
        "Lead;Carys Llewellyn\r\nDental;Huw Bevan\r\n",
        "Lead\tCarys Llewellyn\rDental\tHuw Bevan",
        "Lead|Carys Llewellyn\nDental|Huw Bevan",
        "Lead: Carys Llewellyn\nDental: Huw Bevan",
        "Lead – Carys Llewellyn\nDental - Huw Bevan",
        "Lead     Carys Llewellyn\nDental   Huw Bevan",
        "sep=;\nLead;Carys Llewellyn\nDental;Huw Bevan",
        '\ufeff"Lead","Carys Llewellyn"\n“Dental”,\u202aHuw\u00a0Bevan\u202c',
        "```\nLead\tCarys Llewellyn\n-----\t-----\nDental\tHuw Bevan\n```",
    ],
)
def test_what_stands_between_the_cells_and_around_them_makes_no_difference(text):
    assert cells(text) == TWO


def test_a_comma_in_a_name_or_a_tab_in_a_cell_separates_nothing():
    assert cells("Lead: Llewellyn, Carys\nDental: Bevan, Huw") == (
        ("Lead", "Llewellyn, Carys"),
        ("Dental", "Bevan, Huw"),
    )
    assert cells("Lead,Carys\tLlewellyn\nDental,Huw Bevan") == TWO


def test_a_row_has_the_number_that_the_sheet_gives_it():
    assert [row.number for row in read_rows("Members\n\nLead,Carys\n\n\nDental,Huw")] == [1, 3, 6]


def test_a_mark_of_slacks_separates_nothing():
    assert cells("Lead,<@U1|carys>\nDental,<@U2|huw>") == (("Lead", "<@U1|carys>"), ("Dental", "<@U2|huw>"))


def test_a_quotation_mark_that_nobody_closed_swallows_no_row():
    assert len(cells('Lead,"Carys\nDental,Huw\nGP,Rhodri')) == 3


def test_two_lines_in_one_cell_stay_two():
    assert cells('Lead\t"Carys Llewellyn\nHuw Bevan"') == (("Lead", "Carys Llewellyn / Huw Bevan"),)


def test_cells_as_text_are_read_again_as_the_same():
    rows = [["Lead", 'Carys "Caz" Llewellyn'], ["", ""], ["Dental\tand more", "Huw\nBevan"]]
    assert [(row.number, row.cells) for row in read_rows(as_text(rows))] == [
        (1, ("Lead", 'Carys "Caz" Llewellyn')),
        (3, ("Dental and more", "Huw / Bevan")),
    ]


def test_a_list_may_be_as_large_as_its_limits():
    assert len(read_rows("a,b\n" * MAX_ROWS + ",\n" * 200_000)) == MAX_ROWS
    assert read_rows("\n" * 9_999 + "a," * 60 + ",,")[0].number == 10_000


@pytest.mark.parametrize(
    ("text", "why", "limit"),
    [
        ("a,b\n" * (MAX_ROWS + 1), "too-many-rows", 6_000),
        ("\n" * 10_000 + "a,b", "too-long", 10_000),
        ("\n" * 200_000 + "a,b", "too-long", 10_000),
        ("a," * 61, "too-wide", 60),
        ("a," + "b" * 10_001, "cell-too-long", 10_000),
        (("a," * 50 + "\n") * 2_001, "too-many-cells", 100_000),
    ],
    ids=range(6),
)
def test_a_list_past_a_limit_is_refused_and_never_cut_short(text, why, limit):
    with pytest.raises(UnreadableError) as error:
        read_rows(text)
    assert (error.value.why, error.value.limit) == (why, limit)


def test_one_dash_is_a_word_and_a_row_of_them_is_a_line():
    assert (tidied("-"), tidied("---")) == ("-", "")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Ann - Manager – DGH\nBob - Chair", "Ann|Manager – DGH\nBob|Chair"),
        ("Ann - Manager – DGH - a@x.org\nBob - Chair", "Ann|Manager – DGH|a@x.org\nBob|Chair"),
        ("Ann - Lead (GP - North) - NHS\nBob - Chair - NHS", "Ann|Lead (GP - North)|NHS\nBob|Chair|NHS"),
        ("Ann - Chair - a@x.org\nBob - b@x.org", "Ann|Chair|a@x.org\nBob||b@x.org"),
        ("Name - Role - Email\nAnn - Chair - a@x.org", "Name|Role|Email\nAnn|Chair|a@x.org"),
        ("Chair - Ann\nClerk - b@x.org", "Chair|Ann\nClerk|b@x.org"),
        ("Ann   Chair   NHS\nBob   Clerk   NHS", "Ann|Chair|NHS\nBob|Clerk|NHS"),
    ],
)
def test_a_typed_list_can_have_more_than_two_columns(text, expected):
    assert "\n".join(map("|".join, cells(text))) == expected

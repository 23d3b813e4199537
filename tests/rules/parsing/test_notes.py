"""Pasted notes keep their lists and tables, and lose no word."""

import random
import re

import pytest

from bot.rules.parsing.text import MAX_COLUMNS, PastedList, PastedTable, blank_layout, clean_notes, split_notes


def read(text):
    return split_notes(clean_notes(text))


def listed(*items, is_numbered=False):
    return PastedList(items=items, is_numbered=is_numbered)


@pytest.mark.parametrize(
    ("text", "blocks"),
    [
        ("", []),
        ("One.\r\n\r\n\r\n  Two  words.\x0bThree.", ["One.\n\nTwo words.\nThree."]),
        ("\tAn indented paragraph.\t", ["An indented paragraph."]),
        ("\uf0b7\tGate\n\uf0b7\tFence\x0bPosts too\nAfter", [listed("Gate", "Fence\nPosts too"), "After"]),
        ("\uf0b7\tGate\no\tHinge\n\uf0a7\tFence", [listed("Gate\n• Hinge", "Fence")]),
        ("Seen:\n  - Gate\n  - Fence", ["Seen:", listed("Gate", "Fence")]),
        ("-\tGate\n-\tFence", [listed("Gate", "Fence")]),
        ("-5 degrees\n*Note*", ["-5 degrees\n*Note*"]),
        ("1.\tGate\n• Hinge\n2.\tFence", [listed("Gate\n• Hinge", "Fence", is_numbered=True)]),
        ("3. Gate\n4. Fence", ["3. Gate\n4. Fence"]),
        ("1. Gate\n3. Fence", ["1. Gate\n3. Fence"]),
        ("a)\tGate\nb)\tFence", ["a) Gate\nb) Fence"]),
        ("1. Gate\n2. Fence\nAn aside.\n3. Wall", ["1. Gate\n2. Fence\nAn aside.\n3. Wall"]),
    ],
)
def test_lists_stay_lists_and_keep_their_own_numbers(text, blocks):
    assert read(text) == blocks


@pytest.mark.parametrize(
    ("text", "rows", "figures", "has_headings"),
    [
        ("Payee\tNet\tVAT\nOak\t90\t18\nBryn\t\t35", "Payee,Net,VAT/Oak,90,18/Bryn,,35", (1, 2), True),
        ("\tNet\tVAT\nOak\t90\t\n\t\t£1.50", ",Net,VAT/Oak,90,/,,£1.50", (1, 2), True),
        ("2156\tOak\t19.10\n2157\tBryn", "2156,Oak,19.10/2157,Bryn,", (0, 2), False),
        ("Oak\t\nBryn\t35", "Oak,/Bryn,35", (1,), False),
        ("Oak\t20\n-\t35", "Oak,20/-,35", (1,), False),
        ("1.\tOak\t20\n2.\tBryn\t", "1.,Oak,20/2.,Bryn,", (2,), False),
        ("\tChair\t\tAnn\n\tClerk\t\tHuw", "Chair,Ann/Clerk,Huw", (), False),
        ("Oak\x0bLtd\t90\t18", "Oak Ltd,90,18", (1, 2), False),
        ("Oak\t90\x0bBryn\t35", "Oak,90/Bryn,35", (1,), False),
    ],
)
def test_each_cell_stays_in_its_column(text, rows, figures, has_headings):
    cells = tuple(tuple(row.split(",")) for row in rows.split("/"))
    assert read(text) == [PastedTable(rows=cells, figures=figures, has_headings=has_headings)]


def test_a_list_ends_where_a_table_begins():
    table = PastedTable(rows=(("Oak", "90"),), figures=(1,))
    assert read("\uf0b7\tGate\nOak\t90\nPaid.") == [listed("Gate"), table, "Paid."]


@pytest.mark.parametrize("columns", [MAX_COLUMNS - 1, MAX_COLUMNS, MAX_COLUMNS + 1])
def test_a_table_that_is_too_wide_becomes_lines_that_keep_empty_cells(columns):
    (block,) = read("\t".join("x" * columns) + "\ny\t\tz")
    if columns > 10:
        assert block == " | ".join("x" * columns) + "\ny | – | z"
    else:
        assert block.rows[1] == ("y", "", "z", *[""] * (columns - 3))


def test_blanking_the_layout_moves_no_word():
    assert blank_layout("• Oak | 5\n12. Ash - elm") == "  Oak   5\n    Ash - elm"


def test_cleaning_twice_changes_nothing_and_no_word_is_lost_or_moved():
    pieces = ["\t", "\t", "\n", "\n", " ", "  ", "\x0b", "\uf0b7", "• ", "- ", "o\t", "1. ", "2.\t", "\u200b", *"WWWW"]
    chooser = random.Random(6)
    for _ in range(3000):
        chosen = chooser.choices(pieces, k=14)
        text = "".join(f"W{at}x" if piece == "W" else piece for at, piece in enumerate(chosen))
        assert clean_notes(clean_notes(text)) == clean_notes(text), repr(text)
        assert re.findall(r"W\d+x", repr(read(text))) == re.findall(r"W\d+x", text), repr(text)

"""The importer recognises the sheets and headings of downloaded registers, including those of earlier releases."""

import pytest

from bot.exports import for_export
from bot.imports.earlier import lines_in
from bot.text import words

SHEETS = {
    "decisions": {"reference": "ref", "decided-on": "day", "decision": "title", "class": "", "how": "", "amount": "amount", "result": "result"},
    "interests": {"name": "who", "seat": "", "kind": "kind", "interest": "title", "from": "begins", "until": "ends"},
    "budgets": {"budget": "title", "source": "source", "begins": "begins", "ends": "ends", "given": "amount", "left": ""},
}  # fmt: skip
"""For each register, its columns and the field that each is imported as."""
SAVED_BY_0_1 = [
    ("decisions", "Decisions", ["Reference", "Decided on", "Decision", "Class", "How", "Amount", "Result"]),
    ("interests", "Interests", ["Name", "Seat", "Kind", "Interest", "Since", "Until"]),
    ("budgets", "Budgets", ["Budget", "From", "Begins", "Ends", "Amount", "Left"]),
    (
        "decisions",
        "Penderfyniadau",
        ["Cyfeirnod", "Dyddiad y penderfyniad", "Penderfyniad", "Dosbarth", "Sut", "Swm", "Canlyniad"],
    ),
    ("interests", "Buddiannau", ["Enw", "Sedd", "Math", "Buddiant", "Ers", "Tan"]),
    ("budgets", "Cyllidebau", ["Cyllideb", "Oddi wrth", "Dechrau", "Diwedd", "Swm", "Ar ôl"]),
]


def assert_imported(sheet, name, headings):
    (line,) = lines_in({name: [headings, list(SHEETS[sheet])]}).lines
    assert line.part == sheet
    worked_out = {"decided": "given − left"} if sheet == "budgets" else {}
    assert line.cells == {field: column for column, field in SHEETS[sheet].items() if field} | worked_out


@pytest.mark.parametrize("language", ["en", "cy"])
@pytest.mark.parametrize("sheet", SHEETS)
def test_a_downloaded_register_can_be_imported(sheet, language):
    say = for_export(words(language)).say
    assert_imported(sheet, say(f"sheet-{sheet}"), [say(f"column-{column}") for column in SHEETS[sheet]])


@pytest.mark.parametrize(("sheet", "name", "headings"), SAVED_BY_0_1)
def test_so_can_one_that_0_1_saved(sheet, name, headings):
    assert_imported(sheet, name, headings)

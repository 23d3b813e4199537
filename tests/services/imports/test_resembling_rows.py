"""A row that only resembles an earlier record is presumed to be new, unless it may well correct that record."""

import pytest

from bot.imports.earlier import lines_in
from bot.services.bodies.erasure import Erase, erase
from bot.services.imports.record_imports import PreviewQuery, TakeEarlier, preview_earlier, take_earlier
from bot.text import words
from bot.views.bodies.erasure import instead
from tests.support.services.world import SECRETARY

HEADINGS = {
    "Decisions": ["Decision", "Date", "Reference"],
    "Actions": ["Action", "Who", "Agreed on"],
    "Interests": ["Name", "Type", "Interest", "Organisation"],
    "Budgets": ["Budget", "First day", "Last day", "Amount"],
}
MARCH, APRIL, JUNE = "12 March 2026", "9 April 2026", "11 June 2026"
ACCOUNTS, VAN, ANN, HUW = "Approve the quarterly accounts", ["Buy a van", APRIL], "Person U02", "Person U03"
PAINT, TRUSTEE = ["Paint the hall", HUW, MARCH], [ANN, "Personal", "Trustee", "Mind"]
NEW, ASKED = "new", ""


async def send(world, sheet, rows):
    await world.do(take_earlier, TakeEarlier, SECRETARY, body=world.body, sheets={sheet: [HEADINGS[sheet], *rows]})


async def list_presumed(world, sheet, rows):
    lines = lines_in({sheet: [HEADINGS[sheet], *rows]})
    preview = await world.ask(preview_earlier, PreviewQuery, SECRETARY, body=world.body, lines=lines)
    return [question.presumed for question in preview.review.open_questions]


@pytest.mark.parametrize(
    ("sheet", "before", "after", "expected"),
    [
        ("Decisions", [[ACCOUNTS, MARCH]], [[ACCOUNTS, "19 March 2026"]], NEW),
        ("Decisions", [[ACCOUNTS, MARCH]], [[ACCOUNTS, "18 March 2026"]], ASKED),
        ("Decisions", [[ACCOUNTS, JUNE]], [[ACCOUNTS, MARCH]], NEW),
        ("Decisions", [[ACCOUNTS, MARCH, "1"]], [["Buy a van", JUNE, "1"]], NEW),
        ("Decisions", [[ACCOUNTS, MARCH]], [["Aprove the quarterly accounts", MARCH]], ASKED),
        ("Decisions", [[ACCOUNTS, MARCH], VAN], [VAN, [ACCOUNTS, JUNE]], NEW),
        ("Decisions", [[ACCOUNTS, MARCH], VAN], [[ACCOUNTS, "26 March 2026"], VAN], ASKED),
        ("Decisions", [VAN, [ACCOUNTS, APRIL]], [VAN, [ACCOUNTS, JUNE]], ASKED),
        ("Actions", [PAINT, ["Send minutes", ANN, MARCH]], [PAINT, ["Send minutes", ANN, JUNE]], NEW),
        ("Actions", [["Send minutes", ANN]], [["Send minutes", HUW]], ASKED),
        ("Actions", [["Send minutes", ANN]], [["Send minutes", HUW, MARCH]], ASKED),
        ("Interests", [TRUSTEE], [[HUW, *TRUSTEE[1:]]], NEW),
        ("Interests", [TRUSTEE], [[*TRUSTEE[:3], "Shelter"]], NEW),
        ("Interests", [TRUSTEE], [[ANN, "Personal", "Chair", "Mind"]], ASKED),
        ("Budgets", [["Fund", MARCH, JUNE, "500"]], [["Hall", MARCH, JUNE, "500"]], ASKED),
    ],
)
async def test_what_is_presumed_about_a_resembling_row(world, sheet, before, after, expected):
    await send(world, sheet, before)
    assert await list_presumed(world, sheet, after) == [expected]


async def test_erased_text_is_never_presumed_to_be_new(world):
    await send(world, "Decisions", [["Pay Gethin Prosser", MARCH]])
    note = instead(world.now, "Asked for", words())
    facts = {"words": "Gethin Prosser", "person": "", "reason": "Asked for", "instead": note}
    await world.do(erase, Erase, SECRETARY, body=world.body, **facts)
    assert await list_presumed(world, "Decisions", [["Pay Gethin Prosser", JUNE]]) == [ASKED]

"""A list of decisions shows a line of wording below a title, unless that would repeat the title."""

import pytest

from bot.rules.parsing.text import MotionTitle, summarise_wording

LONG = f"That the application for {'a house and ' * 20}a garage be refused"


@pytest.mark.parametrize(
    ("text", "title"), [("Buy a van", "Buy a van"), ("Buy a van.", "Buy a van"), (LONG, MotionTitle(LONG))]
)
def test_a_title_is_not_repeated(text, title):
    assert summarise_wording(text, title) == ""


@pytest.mark.parametrize(("length", "fits"), [(599, True), (600, True), (601, False)])
def test_wording_is_listed_whole_or_not_at_all(length, fits):
    wording = "be refused".rjust(length, "x")
    for title in ("Planning", MotionTitle(wording, "Planning", "council-2027-3")):
        assert summarise_wording(wording, title) == (wording if fits else "")

"""A list of decisions shows a line of wording below a title, unless that would repeat the title."""

import pytest

from bot.rules.parsing.motion_titles import MAX_LENGTH, MotionTitle, summarise_wording

LONG = f"That the application for {'a house and ' * 20}a garage be refused"


@pytest.mark.parametrize(
    ("text", "title"), [("Buy a van", "Buy a van"), ("Buy a van.", "Buy a van"), (LONG, MotionTitle(LONG))]
)
def test_a_title_is_not_repeated(text, title):
    assert summarise_wording(text, title) == ""


def test_long_wording_is_shortened_and_keeps_its_meaning():
    summary = summarise_wording(LONG, "Planning")
    assert len(summary) <= MAX_LENGTH
    assert summary.startswith("That the application")
    assert summary.endswith("be refused")

"""Programs that call `shorten` get what they always did."""

from __future__ import annotations

import pytest

from bot.compat.shortened_wording import shorten

SUBJECT = (
    "the application for six detached houses with garages on the land to the north of Church Lane, by the old mill"
)
REASON = "in view of the narrow lane, the lack of a footway and the number of children who walk along it to school"


@pytest.mark.parametrize("most", [40, 80, 150])
@pytest.mark.parametrize(
    ("wording", "kept"),
    [
        (f"That {SUBJECT}, {REASON}, be refused", "be refused"),
        (f"That {SUBJECT}, {REASON}, be shelved", "be shelved"),
        (f"That {SUBJECT} should not be supported, {REASON}", "not be"),
        (f"That the council, having read {SUBJECT}, objects to it {REASON}", "objects to"),
        (f"That we support {SUBJECT}, subject to a survey, {REASON}", "subject to"),
        (f"That {SUBJECT} shouldn’t be supported, {REASON}", "shouldn’t be"),
        (f"Bod y cyngor, ar ôl darllen {SUBJECT}, yn gwrthod y cais {REASON}", "gwrthod y"),
    ],
    ids=lambda value: value[-12:],
)
def test_the_opening_and_the_words_that_turn_the_sense_are_kept(wording, kept, most):
    short = shorten(wording, most)
    assert len(short) <= most
    assert short.split()[:3] == wording.split()[:3]
    assert kept in short.partition("…")[2] or f"{kept} " in short.partition("…")[0]


def test_a_wording_is_shortened_only_above_the_limit():
    assert shorten("That we buy\na  big red van", 26) == shorten("That we buy a big red van", 25)
    assert shorten("That we buy a big red van", 25) == "That we buy a big red van"
    assert shorten("That we buy a big red van", 24) == "That we buy a … red van"


def test_the_ending_is_not_kept_without_an_earlier_negative():
    assert shorten("That the bid should not unhesitatingly be refused", 26) == "That the bid should not …"


def test_one_long_word_is_cut():
    assert shorten("x" * 50, 10) == "x" * 9 + "…"

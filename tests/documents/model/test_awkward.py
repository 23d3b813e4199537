"""Awkward words come out legible, and no other word is changed."""

import pytest

from bot.documents.model.paper import legible, spelt
from bot.documents.writers.layout import known


@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ("Gŵyl Dewi – £5, 陈 🎉", "Gŵyl Dewi – £5, 陈 🎉"), ("a\r\nb\rc\x0bd\u2028e", "a\nb\nc\nd\ne"), ("nul\x00, bell\x07, tab\t", "nul, bell, tab\t"),
        ("\u202e001£\u202c", "001£"), ("\u2068Carys\u2069", "Carys"), ("\ud800\ufffe\ufeffx", "x"), ("\x85", "\n"), ("", ""),
    ],
)  # fmt: skip
def test_what_cannot_be_seen_goes(typed, said):
    assert legible(typed) == said


@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ("Agreed 🎉", "Agreed (party popper)"), ("👍🏽", "(thumbs up sign)"), ("🏴\U000e0067\U000e0062\U000e0077\U000e006c\U000e0073\U000e007f", "(flag GB-WLS)"),
        ("🇬🇧", "(flag GB)"), ("w\u0302yr", "ŵyr"), ("𝗔𝗴𝗿𝗲𝗲𝗱", "Agreed"), ("\ue000", "(U+E000)"), ("tŷ – £5", "tŷ – £5"), ("a\nb", "a\nb"),
        ("陈伟 Wei Chen", "[…] Wei Chen"), ("By محمد علي today", "By […] today"),
    ],
)  # fmt: skip
def test_a_character_that_the_font_lacks_becomes_its_name_or_one_mark(typed, said):
    assert spelt(typed, known()) == said

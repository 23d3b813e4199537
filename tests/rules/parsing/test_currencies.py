"""Each currency is shown with a sign of its own, and is read only in a committee that uses it."""

import pytest

from bot.documents.writers.layout import known
from bot.rules.parsing.money import (
    find_country_currency,
    find_currency,
    format_sum,
    get_sign,
    list_currencies,
    names_other_currency,
    sum_typed,
)

OWN = {
    "AUD": ("$5,000", "A$5,000", "AU$ 5000", "AUD 5000", "aud5000", "AUD $5,000", "5000 AUD", "5000 dollars", "$5k"),
    "USD": ("$5,000.00", "US$5,000", "USD 5000", "5,000 US dollars", "five thousand dollars", "5 mil o ddoleri"),
    "CAD": ("C$5,000", "CA$5,000", "5000 $", "5000 Canadian dollars"),
    "EUR": ("€5,000", "5 000 €", "EUR 5000", "5000 euros", "5000 ewro"),
    "ZAR": ("R5,000", "R 5 000", "5000 rand", "ZAR 5,000"),
    "INR": ("₹5,000", "INR 5000", "5000 rupees"),
    "SEK": ("5 000 kr", "SEK 5000", "5000 kronor"),
    "GBP": ("£5,000", "GBP 5000", "5000 pounds sterling"),
}
OTHER = {
    "AUD": ("£5,000", "US$5,000", "NZ$5000", "$5,000 USD", "USD $5,000", "5000 US dollars", "5000 pounds", "€5"),
    "USD": ("A$5,000", "CAD 5000", "5000 Australian dollars", "R$5,000", "THB 5000"),
    "EUR": ("$5,000", "£5k", "5000 punt", "CHF 5000"),
    "GBP": ("$5,000", "€5,000", "5000 dollars", "AUD 5000", "¥5000"),
}


@pytest.mark.parametrize("currency", OWN)
def test_a_currencys_own_signs_and_words_are_read(currency):
    assert {typed: sum_typed(typed, currency) for typed in OWN[currency]} == dict.fromkeys(OWN[currency], 500_000)
    assert not any(names_other_currency(typed, currency) for typed in OWN[currency])


@pytest.mark.parametrize("currency", OTHER)
def test_another_currency_is_recognised_and_never_read(currency):
    for typed in OTHER[currency]:
        assert (sum_typed(typed, currency), names_other_currency(typed, currency)) == (None, True), typed


@pytest.mark.parametrize("typed", ["5.000,50", "5.000", "€5.000", "5.000 €", "5,50", "5 000,50", "1.234.567", "50p"])
def test_a_decimal_comma_or_pence_is_never_guessed(typed):
    assert sum_typed(typed, "EUR") is None


def test_a_minus_sign_after_a_long_sign_is_kept():
    assert [sum_typed(typed, "AUD") for typed in ("A$-5", "-A$5", "AUD -5")] == [-500] * 3


def test_amounts_are_shown_with_decimals_only_if_they_have_any():
    shown = [format_sum(pence, code) for pence, code in ((7550, "AUD"), (500_000, "USD"), (-100, "EUR"), (100, "CHF"))]
    assert shown == ["A$75.50", "US$5,000", "-€1", "CHF 1"]


def test_every_currency_has_a_sign_of_its_own_that_prints_and_is_read_back():
    assert len({get_sign(code) for code in list_currencies()}) == len(list_currencies()) > 100
    for code in list_currencies():
        shown = format_sum(123_456, code)
        assert set(map(ord, shown + format_sum(123_456, code, "cy"))) <= known(), code
        assert sum_typed(shown, code) == 123_456, code
        assert (sum_typed(shown) is None) is (code != "GBP"), code


def test_a_currency_is_found_by_its_code_or_name_unless_that_is_ambiguous():
    typed = ("aud", "Australian dollars", "euro", "£", "pounds", "dollars", "$", "JPY", "KWD", "DEM")
    assert [find_currency(text) for text in typed] == ["AUD", "AUD", "EUR", "GBP", "GBP", *[None] * 5]
    assert [find_country_currency(code) for code in ("IE", "NA", "JP", "")] == ["EUR", "NAD", None, None]

"""The signs, words and brackets around an amount."""

import pytest

from bot.rules.parsing.money import get_marks, is_own_mark, sum_typed


@pytest.mark.parametrize("mark", ["$", "A$", "AUD", "dollars"])
def test_a_currency_is_known_by_its_sign_code_or_name(mark):
    assert is_own_mark(mark, "AUD")


@pytest.mark.parametrize("mark", ["US$", "US dollars", "£", "$5", ""])
def test_other_text_is_not_the_currencys_mark(mark):
    assert not is_own_mark(mark, "AUD")


def test_a_code_of_no_country_is_its_own_sign():
    assert get_marks("ZZZ").local_sign == "ZZZ"


@pytest.mark.parametrize(("text", "pence"), [("(£1,250.50)", -125_050), ("(40)", -4_000), ("(40", None)])
def test_an_amount_in_brackets_is_negative(text, pence):
    assert sum_typed(text) == pence

"""Sums of money as people write them: taken where they mean one, asked where they mean two, refused otherwise."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.rules.parsing.money import Unclear, sum_typed
from bot.rules.parsing.numbers import number_in_words


@pytest.mark.parametrize(
    ("typed", "pounds"),
    [
        ("£12,500\u200b", 12_500),
        ("\u202a£12,500\u202c", 12_500),
        ("“12,500”", 12_500),
        ("12,500 GBP", 12_500),
        ("12 500 000", 12_500_000),
        ("£2m", 2_000_000),
        ("£12.5k.", 12_500),
        ("£1.2345m", 1_234_500),
        ("£1/2 million", 500_000),
        ("2½ million", 2_500_000),
        ("3 thousand pounds", 3_000),
        ("2 mil o bunnoedd", 2_000),
        ("2 fil o bunnau", 2_000),
        ("two thousand", 2_000),
        ("Two thousand, five hundred and fifty pounds", 2_550),
        ("a hundred pounds", 100),
        ("half a million", 500_000),
        ("three quarters of a million", 750_000),
        ("two and a half million", 2_500_000),
        ("twenty-five thousand", 25_000),
        ("one million two hundred thousand", 1_200_000),
        ("dau gant o bunnoedd", 200),
        ("dau ddeg pump", 25),
        ("pum mil", 5_000),
        ("hanner miliwn", 500_000),
        ("miliwn a hanner", 1_500_000),
    ],
)
def test_a_sum_that_can_mean_one_thing_only_is_taken(typed, pounds):
    assert sum_typed(typed) == pounds * 100


def test_pence_are_taken_too():
    assert (sum_typed("50p"), sum_typed("£0.5"), sum_typed("½ p"), sum_typed("-£5")) == (50, 50, None, -500)
    assert [sum_typed(one) for one in ("£12.50p", "£12p", "£12,500p")] == [1_250, None, None]


@pytest.mark.parametrize(
    ("typed", "less"), [("£2 mil", 2_000), ("two mil", 2_000), ("half a mil", 500), ("mil", 1_000), ("1.5 mil", 1_500)]
)
def test_a_thousand_in_welsh_and_a_million_in_english_is_asked(typed, less):
    assert sum_typed(typed) == Unclear(less * 100, less * 100_000)


@pytest.mark.parametrize(
    "typed",
    [
        *("", "£", "12 50", "1 2345", "1,2345", "12,50", "£500²", "H₂O", "£50.000", "1.234,50", "€12", "1e5", "3/2"),
        *("about 500", "500 each", "two three", "twenty twelve", "two thousand three thousand", "two ten", "and two"),
        *("one thousand million", "2.5 1/2 million", "0.1234k p", "0.000001 mil", "thousands", "half a hundred"),
    ],
)
def test_what_is_no_sum_for_sure_is_none(typed):
    assert sum_typed(typed) is None


def test_a_number_longer_than_any_sum_is_only_too_large():
    assert sum_typed("9" * 5_000) > 10**15
    assert sum_typed("0" * 5_000 + "12") == 1_200


@given(st.integers(min_value=0, max_value=10**9), st.sampled_from(["£{:,}", "{} pounds", "GBP {:,}.00", " {:,} "]))
def test_every_whole_sum_in_figures_is_read_back(pounds, written):
    assert sum_typed(written.format(pounds)) == pounds * 100


def test_words_that_are_no_number_are_none():
    assert [number_in_words(said) for said in ("", "a", "the hub", "hundred hundred", "ugain a")] == [None] * 5

"""What is invisible goes, and what is one picture stays one."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.rules.parsing.text import beginning, plainly, seen
from tests.support.rules.parsing.letters import FAMILY, NURSE, WALES, WHOLE


@pytest.mark.parametrize("emoji", WHOLE)
def test_an_emoji_stays_whole_where_words_are_cleaned_and_cut(emoji):
    assert seen(f"{emoji} Dydd Gŵyl Dewi") == f"{emoji} Dydd Gŵyl Dewi"
    cuts = {beginning(f"a{emoji}b", most) for most in range(len(emoji) + 3)}
    assert cuts == {"", "a", f"a{emoji}", f"a{emoji}b"}


def test_two_flags_are_cut_between_them():
    assert beginning("🇬🇧🇮🇪", 3) == "🇬🇧"


def test_a_joiner_or_a_flags_letters_alone_hide_nothing():
    assert seen("pay\u200d 1\U000e0031\U000e0032\u200b00\u202e") == "pay 100"
    assert seen("\U0001f3f4\U000e0067 flag") == "\U0001f3f4 flag"


def test_typographic_marks_become_those_of_a_keyboard():
    assert plainly(" “Rhydfelin’s”\u00a0 cluster–1 ") == '"Rhydfelin\'s" cluster-1'


@given(st.text(alphabet=st.sampled_from([*"ab \n", *WALES, *NURSE, *FAMILY, "\u200b", "🇬", "\u0301"]), max_size=20))
def test_cleaning_again_changes_nothing(text):
    assert seen(seen(text)) == seen(text)

"""A motion without a title is named by its whole wording, or else by its reference."""

import copy

import pytest

from bot.rules.parsing.text import MotionTitle, get_full_title, get_stored_title, repeats_title


@pytest.mark.parametrize(("length", "fits"), [(149, True), (150, True), (151, False)])
def test_a_wording_that_is_too_long_gives_way_to_the_reference(length, fits):
    wording = "be refused".rjust(length, "x")
    title = copy.deepcopy(MotionTitle(wording, "Minibus bid", "cluster-2027-3"))
    assert title == (wording if fits else "cluster-2027-3")
    assert (get_full_title(title), get_full_title("Van")) == (wording, "Van")


def test_a_title_keeps_what_was_stored_and_drops_the_last_full_stop():
    title = copy.deepcopy(MotionTitle("That we buy a van.", "Transport"))
    assert (title, get_stored_title(title), get_stored_title("Van")) == ("That we buy a van", "Transport", "Van")
    assert repeats_title("That we buy a van.", title)
    assert not repeats_title("That we buy a van. And a trailer.", title)
    assert MotionTitle("That we wait...") == "That we wait..."

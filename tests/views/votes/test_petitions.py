"""A decision that needs a seconder: one tap while it waits, and what became of it afterwards."""

import pytest

from tests.support.views import briefs as b
from tests.support.views.votes.together import to_second
from tests.views.decisions.private import as_read

ROOF = to_second("Mend the roof")


def test_while_it_waits_it_is_read_and_seconded_by_one_tap():
    said, tapped, _ = as_read("petition", None, ROOF)
    assert said == [
        "@U0GP has proposed a vote:",
        "Mend the roof",
        "> Mend the roof",
        "Has 1 of the 2 members needed.",
        "Supported by @U0GP.",
    ]
    assert tapped == ["petition.join"]


STOP = {**ROOF, "wants": "stop", "text": "", "needed": 3}


def test_a_vote_that_members_want_to_stop_is_stopped_by_one_tap_more_while_it_is_open():
    said, tapped, _ = as_read("petition", b.opened(), STOP)
    assert said == [
        "@U0GP has asked to stop this vote:",
        "Mend the roof",
        "Has 1 of the 3 members needed.",
        "Supported by @U0GP.",
    ]
    assert tapped == ["petition.join"]
    assert as_read("petition", b.closed(), STOP)[1] == []


@pytest.mark.parametrize(
    ("at", "end"),
    [("2026-12-10T14:00:00+00:00", ", 2pm."), ("", "Add the proposal to the next agenda.")],
)
def test_a_stopped_vote_says_which_meeting_takes_it(at, end):
    said, tapped, _ = as_read("petition", None, {**STOP, "enough": True, "over": True, "to_meeting": True, "at": at})
    assert said[-2] == "The vote has stopped, and no votes count."
    assert said[-1].endswith(end)
    assert tapped == []


@pytest.mark.parametrize(
    ("ref", "end"),
    [
        ("mill-2026-3", "The vote has started (mill-2026-3)."),
        ("", "@U0GP needs to propose it again."),
    ],
)
def test_once_enough_members_support_it_it_says_what_became_of_it(ref, end):
    said, tapped, _ = as_read("petition", None, {**ROOF, "enough": True, "over": True, "ref": ref})
    assert said[-2].endswith(end)
    assert tapped == []

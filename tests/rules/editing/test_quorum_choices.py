"""Every choice on the quorum form, at its boundary. The numbers are worked out from the labels that the form shows."""

from dataclasses import replace

import pytest

from bot.rules.editing.edit import list_questions
from bot.text import words
from bot.views.bodies.rule_changes import name_option
from tests.support.rules.editing.editing import change, get_answers, read, start_own, vote

SIZES = (8, 9, 10, 11, 12)
NEEDED = {
    "A quarter, rounded up": (2, 3, 3, 3, 3),
    "The number nearest to a third": (3, 3, 3, 4, 4),
    "A third, rounded up": (3, 3, 4, 4, 4),
    "Half, rounded up": (4, 5, 5, 6, 6),
    "More than half": (5, 5, 6, 6, 7),
    "Two thirds": (6, 6, 7, 8, 8),
    "Three quarters (75%)": (6, 7, 8, 9, 9),
    "All": (8, 9, 10, 11, 12),
}
"""How many must be present in a committee of each size. The sizes leave every remainder for halves, thirds and quarters."""
HALF_OF = {"All roles, even vacant ones": {"yes": 6, "no": 5}, "Members in post": {"yes": 5, "no": 4}}
"""Of twelve roles, two are vacant and two others have no vote. The keys say whether those two count."""
NO_SHARE = "No share, only a number"


def start_with(size, **more):
    return start_own(voters=f"Chair\n{size - 1} x Member", **more)


def get_options(written, name):
    """Return a question's options by their labels."""
    question = next(question for question in list_questions(written, "quorum") if question.name == name)
    return {name_option("quorum", option, question, read(written), words()): option for option in question.options}


def list_quorate(written, size, **facts):
    """Return each number of voting members, up to `size`, with which a meeting is quorate."""
    return [present for present in range(1, size + 1) if vote(written, present, **facts).quorate]


def keep_quorum_to_meet(written):
    quorum = {name: part for name, part in written.data["quorum"].items() if name != "to_decide"}
    return replace(written, data={**written.data, "quorum": quorum})


def test_the_tables_have_every_choice():
    written = start_with(8)
    assert get_options(written, "share").keys() == {NO_SHARE, *NEEDED, "Another share"}
    assert get_options(written, "meet-share").keys() == {"No", *NEEDED, "Another share"} - {"All"}
    assert get_options(written, "base").keys() == HALF_OF.keys()


@pytest.mark.parametrize("label", NEEDED)
def test_the_share_to_decide(label):
    for size, needed in zip(SIZES, NEEDED[label], strict=True):
        share = get_options(start_with(size), "share")[label]
        written = change(start_with(size), "quorum", share=share)
        assert list_quorate(written, size) == list(range(needed, size + 1)), size
        assert get_answers(written, "quorum")["share"] == share


@pytest.mark.parametrize("label", [label for label in NEEDED if label != "All"])
def test_the_share_to_meet(label):
    for size, needed in zip(SIZES, NEEDED[label], strict=True):
        share = get_options(start_with(size), "meet-share")[label]
        written = change(start_with(size), "quorum", share="all", meet_share=share)
        assert list_quorate(keep_quorum_to_meet(written), size) == list(range(needed, size + 1)), size
        assert list_quorate(written, size) == [size]


@pytest.mark.parametrize("label", HALF_OF)
@pytest.mark.parametrize("field", ["share", "meet_share"])
@pytest.mark.parametrize("voteless", ["yes", "no"])
def test_whom_the_share_is_of(label, field, voteless):
    written = start_with(10, voteless="2 x Observer")
    answers = {"share": "all", field: "half", "base": get_options(written, "base")[label], "voteless": voteless}
    written = keep_quorum_to_meet(change(written, "quorum", **answers))
    vacant = frozenset([seat.id for seat in read(written).seats if seat.votes][-2:])
    assert list_quorate(written, 8, vacant=vacant) == list(range(HALF_OF[label][voteless], 9))


@pytest.mark.parametrize("answers", [{"share": "half"}, {"share": "no", "least": "5"}], ids=["share", "number"])
@pytest.mark.parametrize("base", ["in-post", "seats"])
@pytest.mark.parametrize(("said", "is_quorate"), [({"voteless": "yes"}, True), ({}, False)])
def test_a_member_without_a_vote_counts_only_if_the_form_says_so(answers, base, said, is_quorate):
    """Half of ten members is five, and half of the nine who vote is five too. Four voters and the observer come."""
    written = change(start_with(9, voteless="Observer"), "quorum", base=base, **answers, **said)
    seats = [seat.id for seat in read(written).seats]
    assert vote(written, 4, present=frozenset([*seats[:4], seats[-1]])).quorate is is_quorate


@pytest.mark.parametrize(("share", "least", "needed"), [("no", 1, 1), ("no", 3, 3), ("half", 3, 4), ("half", 5, 5)])
@pytest.mark.parametrize("prefix", ["", "meet_"])
def test_at_least_a_number_and_the_share(share, least, needed, prefix):
    answers = {"share": "all", f"{prefix}share": share, f"{prefix}least": str(least)}
    written = keep_quorum_to_meet(change(start_with(8), "quorum", **answers))
    assert list_quorate(written, 8) == list(range(needed, 9))


@pytest.mark.parametrize(
    ("label", "absent", "is_quorate"),
    [
        ("The Chair", ("director", "nurse"), True),
        ("The Chair", ("chair",), False),
        ("Every organisation", ("chair", "nurse"), True),
        ("Every organisation", ("nurse", "doctor"), False),
        ("Every organisation", ("volunteer",), False),
    ],
)
def test_who_must_be_among_them(label, absent, is_quorate):
    written = start_own(
        voters="Chair / Council\nDirector / Council\nNurse / Health\nDoctor / Health\nVolunteer / Charity"
    )
    options = get_options(written, "needs")
    roles, organisations = ["Director", "Nurse", "Doctor", "Volunteer"], ["Council", "Health", "Charity"]
    assert list(options) == ["The Chair", "Every organisation", *roles, *organisations]
    assert vote(written, 5, absent=absent).quorate
    assert vote(change(written, "quorum", needs=options[label]), 5, absent=absent).quorate is is_quorate

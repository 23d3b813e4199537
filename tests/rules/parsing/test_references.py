"""A decision, a body and a sub-verb are known however they are typed."""

import pytest

from bot.rules.parsing.commands import Named, body_typed, command_typed, decision_typed

REF = Named(refs=("cluster-2026-1",))


@pytest.mark.parametrize(
    "typed",
    [
        *(
            "cluster-2026-1",
            "#cluster-2026-1",
            "cluster-2026-1.",
            "“cluster-2026-1”",
            "cluster–2026–1",
            "Cluster 2026 1",
        ),
        *("cluster-2026-1\u200b", "on cluster-2026-1", "for cluster-2026-1", "cluster-2026-1, cluster-2026-1"),
        "(cluster-2026-1): the clinic",
        "cluster-2026-01",
        "cluster/2026/1",
        "_cluster_2026_1_",
    ],
)
def test_a_reference_is_read_however_it_is_typed(typed):
    assert decision_typed(typed) == REF


def test_two_references_are_two_and_other_words_stay():
    assert decision_typed("top-field-2026-1 and top-field-2026-2").refs == ("top-field-2026-1", "top-field-2026-2")
    assert decision_typed("the clinic").other == "clinic"
    assert decision_typed("cluster-2026-1x").other == "cluster-2026-1x"
    assert decision_typed("https://example.org/a/2026/12").refs == ()


@pytest.mark.parametrize("typed", ["", "to this", "to this, please.", "i hwn", "this one"])
def test_words_that_only_fill_name_none(typed):
    assert decision_typed(typed) == Named()


@pytest.mark.parametrize(
    ("typed", "stamp"),
    [
        ("https://cwm.slack.com/archives/C0CLUSTER/p1700000000123456", "1700000000.123456"),
        ("<https://cwm.slack.com/archives/C0CLUSTER/p1700000000123456|card>", "1700000000.123456"),
        (
            "https://cwm.slack.com/archives/C0CLUSTER/p1700000009000000?thread_ts=1700000000.123456&cid=C0CLUSTER",
            "1700000000.123456",
        ),
    ],
)
def test_the_address_of_a_card_or_of_an_answer_below_it_names_the_card(typed, stamp):
    assert decision_typed(typed) == Named(card=("C0CLUSTER", stamp))


@pytest.mark.parametrize(
    ("typed", "verb", "rest"),
    [
        ("decisions.", "decisions", ""),
        ("“Decisions” Wound care.", "decisions", "Wound care."),
        ("/quorate vote cluster-2026-1", "vote", "cluster-2026-1"),
        ("/quorate", "", ""),
        ("vote\u00a0cluster-2026-1", "vote", "cluster-2026-1"),
        ("/vote\ncluster-2026-1", "vote", "cluster-2026-1"),
        ("Quorate *help*!", "help", ""),
        ("+1", "+1", ""),
        ("", "", ""),
    ],
)
def test_a_sub_verb_is_read_without_the_marks_around_it(typed, verb, rest):
    assert command_typed(typed) == (verb, rest)


def test_a_body_is_known_by_its_short_name():
    assert (body_typed("Top Field."), body_typed("")) == ("top-field", "")

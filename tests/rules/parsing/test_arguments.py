"""What follows a subcommand is a reference, a committee or the person's own words."""

import pytest

from bot.rules.parsing.commands import find_cancelling_command, is_misspelling, split_argument

COMMITTEES = {"cluster": "Afon Cluster", "cluster-north": "North", "pmg": "Partnership Management Group"}
LINK = "https://nhs.slack.com/archives/C01/p1798650000123456"


def split(text):
    argument = split_argument(text, COMMITTEES)
    return argument.reference, argument.committee, argument.words


@pytest.mark.parametrize(
    "text",
    [
        *("cluster-2026-1", "Cluster 2026 / 01", "on cluster-2026-1 please", "an interest in cluster-2026-1", LINK),
        *("cluster-2026-1 or cluster-2026-2", "board 2026 1", "01J8ZK3M7Q", "2026-1", "3", "cluster-26-1"),
    ],
)
def test_a_reference_alone_leaves_no_words(text):
    assert split(text) == (text, "", "")


@pytest.mark.parametrize(
    "reference",
    ["cluster-2026-1", "Cluster 2026 1:", "`pmg-2026-12`", "clsuter 2026 1", "board-2026-1", "cluster-1", LINK],
)
@pytest.mark.parametrize("words", ["my pharmacy supplies it", "Replaced by cluster-2026-2", "2 quotes\nare missing"])
def test_words_after_a_reference_are_kept_as_typed(reference, words):
    assert split(f"{reference} {words}") == split(f"on {reference} - {words}") == (reference, "", words)


@pytest.mark.parametrize(
    "text", ["my contract 2026/27 covers it", "Budget 2026-27 uplift", "covid-19 clinic", "2 fridges", "Clustering"]
)
def test_ordinary_words_name_nothing(text):
    assert split(text) == ("", "", text)


def test_a_sentence_keeps_the_reference_inside_it():
    assert split("I supply cluster-2026-1 too") == ("cluster-2026-1", "", "I supply cluster-2026-1 too")


@pytest.mark.parametrize(
    ("text", "committee", "words"),
    [
        ("for #PMG", "pmg", ""),
        ("<#C01|pmg>", "pmg", ""),
        ("the Partnership Management Group", "pmg", ""),
        ("cluster north", "cluster-north", ""),
        ("Cluster plan for 2027", "cluster", "Cluster plan for 2027"),
        ("about this", "", ""),
        ("", "", ""),
    ],
)
def test_a_committee_is_never_cut_out_of_a_title(text, committee, words):
    assert split(text) == ("", committee, words)


@pytest.mark.parametrize(
    ("sent", "typed"),
    [
        ("A&amp;E waits &lt; 4 hours &gt; &amp;lt;", "A&E waits < 4 hours > &lt;"),
        ("R&D&copy <b>", "R&D&copy <b>"),
        ("ask <@U01|bethan> <!here>", "ask @bethan @here"),
        ("see <https://nhs.uk/?a&amp;b> <mailto:a@nhs.uk|a@nhs.uk>", "see https://nhs.uk/?a&b a@nhs.uk"),
        ("<https://nhs.uk|quote>", "quote (https://nhs.uk)"),
    ],
)
def test_slacks_escaping_is_undone_once(sent, typed):
    assert split(sent) == ("", "", typed)


@pytest.mark.parametrize(
    ("verb", "rest", "command"),
    [
        ("cancel", "my proxy for Friday", "acting"),
        ("cancel", "the next meeting", "meetings"),
        ("cancel", "tomorrow's meeting", "meetings"),
        ("cancel", "next week’s meeting", "meetings"),
        ("cancel", "Huw's proxy", "acting"),
        ("cancel", "Huw's proposal", ""),
        ("withdraw", "Huw's conflict", ""),
        ("withdraw", "my interest", "interests"),
        ("withdraw", "the meeting will decide", ""),
        ("cancel", "cluster-2026-1", ""),
        ("cancel", "", ""),
        ("find", "proxy", ""),
    ],
)
def test_cancelling_something_else_does_not_withdraw_a_proposal(verb, rest, command):
    assert find_cancelling_command(verb, rest) == command


@pytest.mark.parametrize(
    ("command", "slips", "others"),
    [
        ("vote", "vot vte votte votee voet ovte", "vote note veto"),
        ("admin", "admon admim", "admiral adnim"),
        ("move", "mvoe", "more remove"),
        ("here", "heer", "where there"),
        ("web", "wbe", "we"),
    ],
)
def test_a_misspelling_is_one_slip_that_is_unlikely_to_be_another_word(command, slips, others):
    assert [word for word in f"{slips} {others}".split() if is_misspelling(word, command)] == slips.split()

"""A search gives whole clauses under their headings, so that a rule for other business can be recognised."""

import pytest

from bot.terms.interview.documents.read import read_text
from bot.terms.interview.documents.search import TOPICS, FoundClause, find_clauses, list_headings
from bot.terms.interview.state import Document

CONSTITUTION = """
11. General meetings of members

    1. Notice of general meetings

        1. Members must have 14 clear days of notice.

        2. The notice must give:

            1. the time; and

            2. the place.

    2. Voting at general meetings

        1. A simple majority of the votes cast decides.

        2. If there is an equality of votes, the chair has a casting vote.

12. Meetings of trustees

    1. Calling meetings

        1. Any trustee may call a meeting.

        2. The trustees decide what notice is needed.

    2. Procedure at meetings

        1. The quorum is two. A trustee who may not vote is not counted.

        2. Questions are decided by a majority of those who may vote.

13. Seal

    The seal is kept by the clerk.
"""


def find(text, topic):
    return find_clauses(read_text(text), topic)


def numbers(text, topic):
    return [clause.number for clause in find(text, topic)]


def test_the_trustees_rule_comes_first_and_a_rule_for_general_meetings_shows_its_headings():
    own, *others = find(CONSTITUTION, "majority")
    assert own == FoundClause(
        "12(2)(2)",
        "Questions are decided by a majority of those who may vote.",
        ("12 Meetings of trustees", "12(2) Procedure at meetings"),
    )
    [casting] = [clause for clause in others if "casting" in clause.text]
    assert casting.headings == ("11 General meetings of members", "11(2) Voting at general meetings")


def test_the_committees_notice_comes_before_that_of_general_meetings():
    assert [clause.headings[0][:2] for clause in find(CONSTITUTION, "notice")] == ["12", "12", "11", "11"]


def test_a_rule_for_appointments_does_not_hide_the_ordinary_majority():
    text = """# 3. Meetings generally

(a) Meetings are held in the hall.

(b) Every question is decided by a majority of those present.

# 8. Voting on appointments

(a) Names are struck off until one has a majority. A tie is settled by the casting vote.
"""
    assert [(each.number, each.headings) for each in find(text, "majority")] == [
        ("3(b)", ("3 Meetings generally",)),
        ("8(a)", ("8 Voting on appointments",)),
    ]


def test_a_clause_is_whole_with_its_other_sentences_and_its_list():
    text = "4.1 The clerk must count. A quorum is:\n(a) the Chair; and\n(b) two others.\n4.2 Tea is served."
    assert find(text, "quorum") == (
        FoundClause("4.1", "The clerk must count. A quorum is:\n(a) the Chair; and\n(b) two others.", ()),
    )


def test_a_match_in_an_item_brings_its_whole_clause():
    text = "4.1 The Chair may:\n- adjourn;\n- act in an emergency.\n\n4.2 Tea is served."
    assert [each.text for each in find(text, "urgent")] == ["The Chair may:\n• adjourn;\n• act in an emergency."]


def test_without_numbers_a_clause_is_a_paragraph():
    text = "Tea is served.\n\nThe quorum is four. The Chair must be one of them.\n\nCake is served."
    assert [each.text for each in find(text, "quorum")] == ["The quorum is four. The Chair must be one of them."]


HEADINGS_AND_RULES = {
    "members": ("Membership", "The Panel consists of six people."),
    "quorum": ("Quorum", "An inquorate meeting ends."),
    "majority": ("Voting", "Two-thirds must agree."),
    "spending": ("Finance", "Anything over £500 goes to the Board."),
    "interests": ("Declarations of interest", "Conflicts of interest are minuted."),
    "deputies": ("Substitutes", "A proxy is allowed."),
    "remote": ("Written resolutions", "The Panel may decide between meetings."),
    "urgent": ("Chair’s action", "The Chair may act urgently."),
    "notice": ("Calling meetings", "Three clear days are needed."),
    "tasks": ("Minutes", "Papers go out on Monday."),
    "confirmed": ("Previous resolutions", "Nothing is reopened within six months."),
}


@pytest.mark.parametrize("topic", TOPICS)
def test_a_clause_counts_by_its_heading_alone_or_by_a_keyword(topic):
    heading, rule = HEADINGS_AND_RULES[topic]
    text = f"# 1 Other\n\n1.1 Tea is served.\n\n1.2 {rule}\n\n# 2 {heading}\n\n2.1 It is as the law says."
    assert numbers(text, topic) == ["2.1", "1.2"]


def test_a_clause_counts_by_an_outer_heading():
    assert numbers("# 1 Quorum\n\n## 1.1 In winter\n\nIt is four.\n\n# 2 Tea\n\nIt is hot.", "quorum") == ["1.1"]


def test_the_documents_title_does_not_make_every_clause_a_match():
    assert numbers("# Finance Panel\n\n## 1 Tea\n\nIt is hot.\n\n## 2 Budget\n\nIt is small.", "spending") == ["2"]


def test_a_keyword_is_a_whole_word():
    assert find("1. The parties share their duties.", "majority") == ()


@pytest.mark.parametrize(("count", "expected"), [(7, 7), (8, 8), (9, 8)])
def test_at_most_eight_are_given(count, expected):
    text = "# 1 Quorum\n\n" + "\n\n".join(f"1.{number} It is four." for number in range(1, count + 1))
    assert numbers(text, "quorum") == [f"1.{number}" for number in range(1, expected + 1)]


def test_a_long_section_leaves_room_for_a_match_elsewhere():
    text = "# 1 Voting\n\n" + "\n\n".join(f"1.{number} Hands are raised." for number in range(1, 10))
    assert numbers(f"{text}\n\n# 2 Other\n\n2.1 A majority is enough.", "majority")[-2:] == ["1.7", "2.1"]


def test_an_unnumbered_title_stays_over_its_numbered_headings_until_the_next():
    text = """GENERAL MEETINGS

1. Notice

It is a month.

2. Quorum

It is twenty.

THE BOARD

3. Quorum

It is three.
"""
    assert [each.headings for each in find(text, "quorum")] == [
        ("THE BOARD", "3 Quorum"),
        ("GENERAL MEETINGS", "2 Quorum"),
    ]


def test_a_heading_within_a_clause_ends_with_that_clause():
    assert numbers("# 4 Meetings\n\n4.1 Quorum. It is four.\n\n4.2 Tea is served.", "quorum") == ["4.1"]


def test_headings_are_listed_in_order_with_their_numbers():
    document = read_text("# Rules\n\n## 1. Tea:\n\nIt is hot.\n\n### Milk\n\nIt is cold.\n\n### Milk\n\nIt is free.")
    assert list_headings(document) == ("Rules", "1 Tea", "Milk")


def test_a_document_stored_by_an_earlier_release_is_searched():
    sentences = [
        {"text": "Quorum", "clause": "3", "heading": "Quorum", "lead_in": "", "is_heading": True},
        {"text": "It is four.", "clause": "3.1", "heading": "Quorum", "lead_in": "", "is_heading": False},
        {"text": "Guests don't count.", "clause": "3.1", "heading": "Quorum", "lead_in": "", "is_heading": False},
        {"text": "Tea", "clause": "4", "heading": "Tea", "lead_in": "", "is_heading": True},
        {"text": "It is hot.", "clause": "4", "heading": "Tea", "lead_in": "", "is_heading": False},
    ]
    document = Document.model_validate({"name": "", "sentences": sentences})
    assert find_clauses(document, "quorum") == (FoundClause("3.1", "It is four. Guests don't count.", ("3 Quorum",)),)

"""Pasted text and Markdown become sentences with the right clause, heading and lead-in."""

import random
import re

import pytest

from bot.terms.interview.documents.read import read_text
from tests.support.interview.documents.files import caveats, outline


def read(*lines):
    return outline(read_text("\n".join(lines)))


@pytest.mark.parametrize(
    "sentences",
    [
        ["Dr. Rees and Cllr. Owen are members.", "Prof. J. R. Hughes attends."],
        ["Papers (e.g. Reports, i.e. Part 1) go out by 9 a.m. on Monday.", "They are read."],
        ["Meetings end at 5 p.m.", "The Chair may extend them."],
        ["See para. 4 and Order No. 12 for the quorum.", "The answer may be no.", "The Chair decides."],
        ["It covers pay, leave etc.", "Members may add more."],
        ["The rule is in Annex A.", "It needs 2.5 days, as in 3.2.1.", "5 members must agree."],
        ["The Chair says “carried.”", "Is it?", "(It is.)", "The meeting ends."],
        ["The members are: 1. The Chair; 2. The Clerk."],
    ],
)
def test_sentences_end_only_where_a_reader_would_end_them(sentences):
    assert read(" ".join(sentences)) == sentences


def test_clause_numbers_nest():
    assert read(
        "4. Voting",
        "(a) Each member has a vote.",
        "(b) A motion needs:",
        "(i) a proposer; and",
        "(ii) a seconder.",
        "(c) Ties are lost.",
        "5. Notice",
        "5.1 Notice is a week. It is written.",
        "5.1.1. Email will do.",
        "5.2 (a) Papers follow.",
        "b) Late papers wait.",
    ) == [
        *("4 #Voting", "4(a) Each member has a vote.", "4(b) A motion needs:", "4(b)(i) a proposer; and"),
        *("4(b)(ii) a seconder.", "4(c) Ties are lost.", "5 #Notice", "5.1 Notice is a week.", "5.1 It is written."),
        *("5.1.1 Email will do.", "5.2(a) Papers follow.", "5.2(b) Late papers wait."),
    ]


@pytest.mark.parametrize(
    ("markers", "clauses"),
    [
        ("1. (h) (i) (j)", "1 1(h) 1(i) 1(j)"),
        ("1. 2. 1. 2. 3. 9.", "1 2 2(1) 2(2) 2(3) 9"),
        ("A. B. (1) C.", "A B B(1) C"),
        ("1 2 2.1 3", "1 2 2.1 3"),
        ("1. 1. 1.", "1 2 3"),
        ("4(b) A1.2", "4(b) A1.2"),
    ],
)
def test_sequences_of_markers(markers, clauses):
    document = read_text("\n".join(f"{marker} The Clerk will act." for marker in markers.split()))
    assert [sentence.clause for sentence in document.sentences] == clauses.split()


def test_articles_sections_and_run_in_headings():
    document = read_text(
        "ARTICLE IV - MEETINGS\nSection 2. Quorum. (a) Five will do.\n(b) Guests never count.\nSection 3. Ties are lost."
    )
    assert [(each.clause, each.heading) for each in document.sentences] == [
        *(("IV", "MEETINGS"), ("IV.2", "Quorum"), ("IV.2(a)", "Quorum"), ("IV.2(b)", "Quorum"), ("IV.3", "MEETINGS"))
    ]


@pytest.mark.parametrize(
    "lines",
    [
        ["The members are:", "1 Chair", "2 Lay members", "3 Councillors"],
        ["2.5 days is the least notice."],
        ["7.30 pm is when meetings start."],
        ["A. Jones is the Clerk."],
        ["3 Members make a quorum."],
        ["Quorum: 4 members", "The Clerk counts them."],
    ],
)
def test_quantities_and_initials_stay_in_the_text(lines):
    assert read(*lines) == lines


@pytest.mark.parametrize(
    "heading", ["## Quorum", "**Quorum**", "Quorum\n------", "QUORUM", "Quorum", "Quorum:", "3. Quorum", "**3 Quorum**"]
)
def test_headings(heading):
    _, title, rule = read_text(f"Guests may speak.\n\n{heading}\nThe Panel needs four members.").sentences
    assert (title.is_heading, rule.is_heading, rule.heading.lower()) == (True, False, "quorum")


@pytest.mark.parametrize(
    "line", ["## The quorum is four members.", "**Deputies may not vote**", "THE QUORUM IS FOUR", "3.1 Four members"]
)
def test_a_rule_is_never_a_heading(line):
    assert not read_text(f"{line}\n\nGuests may speak.").sentences[0].is_heading


def test_an_unnumbered_heading_ends_the_clause_unless_it_is_a_subheading():
    assert read("## 2. People", "2.1 Six sit.", "### Guests", "Any may come.", "## Review", "It is yearly.") == [
        *("2 #People", "2.1 Six sit.", "2 #Guests", "2 Any may come.", "#Review", "It is yearly.")
    ]


@pytest.mark.parametrize("markers", ["- - -", "• • •", "(a) (b) (c)", "1. 2. 3.", "2.1.1 2.1.2 2.1.3", "  "])
def test_items_have_their_lead_in_and_are_not_headings(markers):
    items = [
        f"{marker} {item}" for marker, item in zip(markers.split(" "), ["Chair", "Clerk", "Treasurer"], strict=True)
    ]
    document = read_text("\n".join(["2.1 Six sit. The officers are:", *items, "Others may be asked to attend."]))
    assert [(each.text, each.lead_in) for each in document.sentences[2:]] == [
        *((item, "The officers are:") for item in ("Chair", "Clerk", "Treasurer")),
        ("Others may be asked to attend.", ""),
    ]
    assert document.sentences[-1].clause == "2.1"


def test_nested_lists_return_to_their_own_lead_in():
    document = read_text("A quorum is:\n- three members, including:\n  - the Chair\n- the Clerk")
    assert [each.lead_in for each in document.sentences] == [
        "",
        "A quorum is:",
        "three members, including:",
        "A quorum is:",
    ]


def test_a_line_without_a_full_stop_does_not_introduce_the_clauses_after_it():
    assert {each.lead_in for each in read_text("Revised: May 2020\n1. Six sit.\n2. Four will do.").sentences} == {""}


@pytest.mark.parametrize("newline", ["\n", "\r\n", "\n\n"])
def test_wrapped_lines_are_joined(newline):
    lines = [
        "3.1 A decision needs the support of at least two-",
        "thirds of those present, one of whom is the Vice-",
        "Chair, unless the members of the whole of the Com-",
        "mittee have agreed otherwise at an ordinary Board",
        "Meeting which was called and held in the way that",
        "these terms of reference lay down for the calling",
        "of meetings.",
        "3.2 Ties are lost.",
    ]
    joined = " ".join(lines[:-1]).replace("Com- ", "Com").replace("- ", "-")
    assert outline(read_text(newline.join(lines))) == [joined, lines[-1]]


@pytest.mark.parametrize(("end", "start"), [("as in clause", "3.2 of the rules."), ("at least three", "(3) members.")])
def test_a_number_that_wraps_is_not_a_clause(end, start):
    first = f"1.1 Any meeting of the Panel needs {end}"
    assert read(first, start) == [f"{first} {start}"]


def test_a_list_after_an_unfinished_line_is_still_a_list():
    assert read("The Panel consists of", "1. the Chair", "2. the Clerk") == [
        "The Panel consists of",
        "1 the Chair",
        "2 the Clerk",
    ]


@pytest.mark.parametrize("newline", ["\n", "\r", "\r\n", "  \n"])
def test_front_matter_is_left_out_with_a_caveat(newline):
    document = read_text(newline.join(["---", "title: Rules", "toc: true", "---", "Ties are lost."]))
    assert (outline(document), caveats(document)) == (["Ties are lost."], {"margins": {"text": "title: Rules"}})


def test_markup_is_removed():
    document = read_text(
        "> The **quorum** is _four_ &amp; ~~five~~ [more](https://x.example)\\. <!-- six? -->Ask a_b_c."
    )
    assert outline(document) == ["The quorum is four & more.", "Ask a_b_c."]
    assert caveats(document).keys() == {"struck", "comments"}


@pytest.mark.parametrize(
    "rows", ["| Role | Vote |\n|---|---|\n| Chair | Yes |\n| Clerk | |", "Role\tVote\nChair\tYes\nClerk\t"]
)
def test_a_table_row_is_one_line(rows):
    document = read_text(f"The members are:\n\n{rows}")
    assert outline(document)[1:] == ["Role | Vote", "Chair | Yes", "Clerk"]
    assert document.sentences[-1].lead_in == "The members are:"


@pytest.mark.parametrize(
    "contents",
    [
        "Contents\n1. Purpose\n2. Quorum\n3. Review",
        "1. Purpose ..... 1\n2. Quorum ..... 2\n3. Review ..... 2",
        "Table of Contents\n1\tPurpose\t1\n2\tQuorum\t2\n3\tReview\t2",
    ],
)
def test_a_table_of_contents_is_left_out_with_a_caveat(contents):
    body = "1. Purpose\nIt advises.\n2. Quorum\nIt is four.\n3. Review\nIt is yearly."
    document = read_text(f"{contents}\n\n{body}")
    assert (document.sentences, list(caveats(document))) == (read_text(body).sentences, ["contents"])


def test_a_list_of_numbers_is_not_a_table_of_contents():
    assert read("Quorum\t3", "Members\t5", "Notice\t7") == ["Quorum | 3", "Members | 5", "Notice | 7"]


def test_no_word_is_lost_or_moved_whatever_the_layout():
    starts = ["", "", "", "- ", "  - ", "# ", "1. ", "2. ", "2.1 ", "(a) ", "(i) ", "3 ", "| ", "Section 2. ", "\t"]
    ends = ["", "", ".", ":", ";", " and", " the", " |", "\t", " 4", "\n"]
    for seed in range(200):
        rng, names = random.Random(seed), (f"{a}{b}{c}x" for a in "bcdfg" for b in "aeiou" for c in "klmnprst")
        lines = [" ".join(rng.choice("Qq") + next(names) for _ in range(rng.randint(1, 12))) for _ in range(15)]
        text = "\n".join(rng.choice(starts) + line + rng.choice(ends) for line in lines)
        read_back = " ".join(sentence.text for sentence in read_text(text).sentences)
        assert re.findall(r"[Qq]\w+", read_back) == re.findall(r"[Qq]\w+", text), seed


@pytest.mark.parametrize("markers", [("1.", "2."), ("-", "-")])
@pytest.mark.parametrize(
    ("line", "introduces"),
    [
        ("Names are listed in the Annex below.", False),
        ("Names are listed below in Appendix 2.", False),
        ("Fees are set under clause 4.2 below.", False),
        ("The Panel stops if its number falls below five.", False),
        ("The Clerk may spend sums below £50.", False),
        ("Officers serve until the following year.", False),
        ("The conditions are listed below.", True),
        ("Subject to the Annex below, the following conditions apply.", True),
    ],
)
def test_a_lead_in_points_at_the_list_itself(markers, line, introduces):
    items = ["Eligibility: Members must live in the parish.", "Resignation: Members may resign. Notice is a month."]
    document = read_text("\n".join([line, *map("{} {}".format, markers, items, strict=False)]))
    assert {each.lead_in for each in document.sentences[1:]} == {line if introduces else ""}


@pytest.mark.parametrize(
    ("headings", "clauses"),
    [
        (("Quorum", "Voting"), ["Quorum 1", "Voting 1", "2"]),
        (("Quorum", "Conduct of the meetings"), ["Quorum 1", "", "2"]),
        (("Voting", "Voting"), ["", "", "2"]),
        (("Quorum", "Annex A: Elections"), ["1", "Annex A 1", "2"]),
    ],
)
def test_a_repeated_number_is_cited_with_its_section_or_not_at_all(headings, clauses):
    text = "## {}\n1. Four will do.\n\n## {}\n1. Ties are lost.\n2. Hands are counted.".format(*headings)
    assert [each.clause for each in read_text(text).sentences if not each.is_heading] == clauses

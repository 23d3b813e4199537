"""What is found in a whole document, where a sentence's heading and neighbours matter."""

import time
from pathlib import Path

import pytest

from bot.terms.interview.documents.read import read_text
from bot.terms.interview.finding.find import find_evidence
from bot.terms.interview.state import Sentence

TABLES = Path(__file__).parent / "tables"
TITLE = "# Estates Committee: terms of reference\n\n"


def find(text, title=TITLE):
    sentences = read_text(title + text).sentences
    return [sentence.text for sentence in sentences], find_evidence(sentences)


def is_own(name, title):
    """Return whether a section under this name is taken to be about the committee itself."""
    _, evidence = find(f"## {name}\n\nThe quorum is four members.", title)
    return bool(evidence.rules["quorum"].likely)


@pytest.mark.parametrize("heading", ["Appeals Panel", "Pay Committee", "5 Sub-committees\n\n### 5.1 Quorum"])
def test_another_bodys_rule_comes_after_the_committees_own(heading):
    texts, evidence = find(f"## {heading}\n\nThe quorum is two.\n\n## 6 Meetings\n\nThe quorum is four.")
    assert [texts[at] for at in evidence.rules["quorum"].sentences] == ["The quorum is four.", "The quorum is two."]


def test_a_list_is_shown_whole():
    long_item = "a surveyor, who is to be chosen by the Estates Office from among those who have worked on the site"
    texts, evidence = find(f"## Membership\n\nThose who sit are:\n\n- the Dean\n- two students\n- {long_item}")
    assert long_item in [texts[position] for position in evidence.rules["members"].sentences]


def test_an_empty_document_has_no_evidence():
    evidence = find_evidence([])
    assert (evidence.rules, evidence.flagged, evidence.references) == ({}, frozenset(), ())


@pytest.mark.parametrize("table", sorted(TABLES.glob("*.txt")), ids=lambda path: path.stem)
def test_each_sentence_is_found_for_its_rule(table):
    """The sentences were written for these tests, and are model-labelled. Each is under its `[rule]`."""
    title, missed = Sentence(text="Estates Committee: terms of reference", is_heading=True), []
    for line in table.read_text(encoding="utf-8").splitlines():
        if line.startswith("["):
            rule = line.strip("[]")
        elif rule not in find_evidence([title, Sentence(text=line)]).rules:
            missed.append((rule, line))
    assert missed == []


def test_prose_is_left_out_and_other_rules_are_flagged():
    texts, evidence = find(
        "The Committee oversees the estate.\n\nIt reports on energy use.\n\nThe Chair may adjourn any meeting.\n\n"
        "## Meetings\n\nMeetings are not open to the public."
    )
    assert {texts[position] for position in evidence.flagged} == {
        "The Chair may adjourn any meeting.",
        "Meetings are not open to the public.",
    }
    assert not evidence.rules


def test_candidates_that_do_not_fit_are_flagged():
    _, evidence = find("\n\n".join(f"Papers on site {site} are sent five days before." for site in "ABCDE"))
    assert len(evidence.rules["papers"].sentences) == 3
    assert evidence.flagged | set(evidence.rules["papers"].sentences) == {1, 2, 3, 4, 5}


def test_members_are_listed_in_order_without_their_duties():
    texts, evidence = find(
        "## Membership\n\nThe Committee consists of:\n\n- the Dean\n- two students\n\nIn attendance:\n\n- the Bursar\n\n"
        "## Duties\n\nThe responsibilities of members include:\n\n- reading the papers"
    )
    found = [texts[position] for position in evidence.rules["members"].sentences]
    assert [text for text in found if not text.endswith(":")] == ["the Dean", "two students", "the Bursar"]
    assert "The responsibilities of members include:" not in found


def test_a_long_list_of_members_is_cut():
    _, evidence = find("The members are:\n\n" + "\n".join(f"- Head of Site {number}" for number in range(40)))
    assert len(evidence.rules["members"].sentences) == 25


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("Digital Steering Group", True),
        ("Steering Group", True),
        ("Group", True),
        ("DSG", True),
        ("Board", False),
        ("Committee", False),
        ("Project Group", False),
    ],
)
def test_the_committees_own_name_is_learnt_from_the_document(name, expected):
    title = "# Digital Steering Group\n\nThe Digital Steering Group (DSG) is advisory.\n\n"
    assert is_own(name, title) == expected


def test_a_pronoun_that_could_mean_two_things_is_not_read():
    _, evidence = find("Minutes will list the grants. These will be sent within five days.")
    assert "minutes" not in evidence.rules


@pytest.mark.parametrize("title", ["Audit committee terms of reference", "Terms of reference for the audit committee"])
def test_a_title_in_lower_case_names_the_committee(title):
    assert is_own("Audit Committee meetings", f"# {title}\n\n")


@pytest.mark.parametrize("name", ["Executive Committee", "Senior Management Team", "Services and Estates Committee"])
def test_a_name_that_looks_like_a_job_title_is_still_the_committees(name):
    assert is_own(f"{name} meetings", f"# {name}\n\n")


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("Each partner organisation has one vote.", "organisation-vote"),
        ("There is one vote per practice.", "organisation-vote"),
        ("Votes are weighted by list size.", "weighted-vote"),
        ("The Treasurer may veto any purchase.", "veto"),
        ("Decisions to spend must be countersigned by the Bursar.", "signature"),
        ("Decisions are subject to the approval of the Trust Board.", "signature"),
        ("The Committee elects its Chair by secret ballot.", "election"),
        ("At the adjourned meeting, those present shall be a quorum.", "fallback-quorum"),
        ("Notice is three clear days, not counting Sundays.", "notice-days"),
        ("Notice is three clear days, not counting Saturdays and Sundays.", None),
        ("Notice is three clear days, not counting Saturday, Sunday or holidays.", None),
        ("No member has a veto.", None),
        ("Each member has one vote.", None),
        ("The minutes are signed by the Chair.", None),
    ],
)
def test_rules_that_cannot_be_expressed_are_marked(text, code):
    assert find(text)[1].unsupported.get(1) == code


def test_documents_that_hold_rules_are_named_once():
    _, evidence = find(
        "The Trust's Standing Orders apply to meetings. Voting follows the Articles of Association and standing orders. "
        "This constitution governs meetings. The Committee publishes articles about its decisions."
    )
    assert evidence.references == ("standing orders", "articles of association")


@pytest.mark.parametrize(
    "words",
    [
        "meetings will be held 1 a ",
        "the quorum and ",
        "Aa Bb ",
        "chair vote 2 days or ",
        "minutes are sent within 5 days to members and will ",
        "The Head of Estates Officer ",
    ],
)
def test_very_long_sentences_are_read_quickly(words):
    started = time.process_time()
    find_evidence([Sentence(text=f"{words * repeats}{repeats}") for repeats in (*range(1, 30), 20_000)])
    assert time.process_time() - started < 2

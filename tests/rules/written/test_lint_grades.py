"""An error is what cannot work, a warning what surprises; rules that real bodies publish are neither."""

import pytest

from bot.rules.lint.remarks import Grade
from bot.rules.lint.run import lint
from tests.rules.lint_example import BLANK, CASTING, FOUR, MAJORITY, TWO_THIRDS, changed, remarks, run
from tests.support.rules.proof.primitives import present, votes
from tests.support.rules.proof.small import body

LARGE_OR_SMALL = {
    "any": [
        {"all": [present("at_least", 6), votes("more_than", "1/2", "votes_cast")]},
        {"all": [present("at_least", 4), votes("at_least", "2/3", "votes_cast")]},
    ]
}
PUBLISHED = {
    "a smaller quorum with a larger majority": LARGE_OR_SMALL,
    "a quorum of those who vote": {
        "all": [votes("more_than", "1/2", "votes_cast"), {"count": "votes_cast", "at_least": "1/2", "of": "eligible"}]
    },
    "nobody vetoes": {"all": [votes("at_least", 2), {"count": "against", "at_most": 0}]},
}


@pytest.mark.parametrize("name", PUBLISHED)
def test_rules_that_bodies_publish_are_no_errors(name):
    found = lint(body(8, vote=PUBLISHED[name]), cited=("1",))
    assert [one.kind for one in found if one.grade is Grade.ERROR] == []


def test_what_more_are_against_than_for_cannot_be_meant_to_carry():
    found = lint(body(8, vote={"count": "votes_cast", "at_least": 5}), cited=("1",))
    assert "against-carries" in {one.kind for one in found if one.grade is Grade.ERROR}


def test_notes_are_told_to_whoever_asks_for_all(tmp_path):
    status, out, _ = run(tmp_path, changed())
    assert (status, "A vote against can carry" in out, "note: " in out) == (0, False, False)
    status, out, _ = run(tmp_path, changed(), notes=True)
    assert (status, "note: A vote against can carry" in out) == (0, True)
    assert "no errors, 1 warning." in out


def test_a_tie_is_remarked_on_for_the_class_that_it_holds_for():
    _, found = remarks(changed((CASTING, "tie: {casting_vote: false}\n")))
    assert [one.facts["class"] for one in found if one.kind == "tie-silent"] == [("ordinary",)]


def test_at_least_in_the_words_may_speak_of_the_number_beside_the_share():
    words = "Decisions are made by a majority of the votes cast."
    both = "rule: {all: [{count: for, more_than: 1/2, of: votes_cast}, {count: for, at_least: 3}]}"
    _, found = remarks(changed((words, "Half of the votes and one more, at least three."), (MAJORITY, both)))
    assert "words-differ" not in {one.kind for one in found}


def test_nobody_is_told_to_raise_a_quorum_to_what_it_is():
    quorum = FOUR.replace("at_least: 4", "at_least: 5")
    _, found = remarks(changed((FOUR, quorum), (TWO_THIRDS, "rule: {count: for, at_least: 2/3, of: present}")))
    assert "quorum-too-small" not in {one.kind for one in found}


@pytest.mark.parametrize("slot", ["membership", "offices"])
def test_what_no_case_can_show_needs_none(slot):
    _, found = remarks(changed(), cited=("3",))
    assert slot not in {one.path[0] for one in found if one.kind == "clause-without-case"}


def test_a_quorum_that_is_too_small_for_some_decisions_only_surprises_nobody():
    some, every = body(9, vote=votes("more_than", "1/2", "votes_cast")), body(9, vote=votes("at_least", 7))
    some["classes"].append({**every["classes"][0], "id": "rules"})
    grades = [{one.kind: one.grade for one in lint(data, notes=True)} for data in (some, every)]
    assert [one["quorum-too-small"] for one in grades] == [Grade.NOTE, Grade.WARNING]


def test_a_majority_of_one_group_in_the_quorum_is_no_error_though_who_comes_can_undo_it():
    laity = {n: {"classes": ["laity"]} for n in range(3, 9)}
    quorum = {"count": "present", "who": {"classes": ["laity"]}, "more_than": "1/2", "of": "present"}
    found = lint(body(8, quorum=quorum, seats=laity), cited=("1",))
    assert [one.kind for one in found if one.grade is Grade.ERROR] == []


def test_a_blank_that_the_cases_fill_is_no_error(tmp_path):
    text = changed(("# 1 ", BLANK), (FOUR, FOUR.replace("4", "{blank: least}")))
    status, out, _ = run(tmp_path, text)
    assert (status, "error: The blank “least” is empty" in out) == (1, True)
    case = "{name: x, clause: '2', decision: {class: ordinary}, expect: {result: inquorate}}"
    (tmp_path / "own-cases.yaml").write_text(f"terms: own.yaml\nfill: {{least: 4}}\ncases: [{case}]\n", "utf-8")
    status, out, _ = run(tmp_path, text)
    assert (status, "warning: The blank “least” is empty" in out) == (0, True)

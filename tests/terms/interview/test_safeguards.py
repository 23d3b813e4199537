"""Combinations of answers that could carry a motion wrongly, or claim more than Quorate enforces."""

import pytest

from bot.terms.interview.documents.read import read_text
from bot.terms.interview.examples import list_examples, run_facts
from bot.terms.interview.roles import parse_roles
from bot.terms.interview.sources import quote
from bot.terms.interview.steps import add_document, find_open_step, list_steps, render_step, revise
from bot.terms.interview.terms import build_cases, build_terms, list_left_to_people, list_pairs, mark_document
from tests.support.interview.secretary import (
    DOCUMENT,
    EN,
    PLAIN,
    answer_topics,
    begin,
    finish,
    submit,
    terms_for,
    terms_of,
)

LIMITED = "3. Urgent business\n3.1 The Chair may take urgent decisions between meetings costing up to £5,000.\n"
URGENT = PLAIN | {"urgent": "chair", "ratify": "no"}
LISTED = "1. Quorum\n\n1.1 The quorum is five members, who must include:\n\n- the Treasurer\n- one trustee\n"


def list_source_questions(interview):
    steps = [render_step(interview, name, EN) for name in list_steps(interview) if name.startswith("leftovers")]
    return {
        field.quotes[0].clause: field for step in steps for field in step.fields if "covered" in dict(field.options)
    }


@pytest.mark.parametrize(("proxies_for", "result"), [(1, "lost"), (2, "lost"), (3, "carried")])
def test_proxies_cannot_carry_a_minority_of_those_present(proxies_for, result):
    """Five attend and vote 2 to 3. With three proxies, five of the eight votes are needed."""
    terms = terms_for(vote_of="present", proxies="1", tie="lost")
    ballots = {f"trustee-{n}": "for" if n <= 2 else "against" for n in range(1, 6)}
    proxies = {
        f"trustee-{5 + n}": {"holder": f"trustee-{n}", "instruct": "for" if n <= proxies_for else "against"}
        for n in (1, 2, 3)
    }
    facts = {"decision": {"class": "ordinary"}, "ballots": ballots, "proxies": proxies}
    assert run_facts(terms, facts)["result"] == result


def test_a_sentence_that_was_not_read_in_full_is_not_enforced_unasked():
    question = list_source_questions(answer_topics(begin(DOCUMENT + LIMITED), URGENT))["3.1"]
    assert question.value == ""
    assert "at any cost" in question.label
    interview = finish(begin(DOCUMENT + LIMITED), URGENT, source="left")
    assert {entry.mark for entry in mark_document(interview) if "£5,000" in entry.sentence.text} == {"left"}
    assert any("£5,000" in point for point in list_left_to_people(terms_of(interview)))


def test_a_source_is_queried_each_time_that_its_answer_changes():
    assert list_source_questions(answer_topics(begin(DOCUMENT), PLAIN))["2.1"].value == ""
    interview = finish(begin(DOCUMENT), PLAIN | {"quorum_number": "4"})
    assert list_source_questions(submit(interview, "quorum"))["2.1"].value == "covered"
    assert list_source_questions(submit(interview, "quorum", quorum_number="3"))["2.1"].value == ""


@pytest.mark.parametrize("text", [LISTED.replace("one trustee", "two trustees"), LISTED + "- the Chair in person\n"])
def test_a_change_to_the_list_under_a_quorum_reopens_it(text):
    revised = revise(finish(begin(LISTED), PLAIN), [read_text(text)])
    assert find_open_step(submit(revised, "receipt")) in {"members", "chair", "quorum"}
    assert "quorum" not in revised.confirmed
    assert "quorum_number" not in revised.answers


def test_a_rule_drawn_from_two_documents_cites_neither_clause():
    interview = add_document(begin("1.1 The quorum is three members."), read_text("7.2 The quorum is five members."))
    interview = finish(interview, PLAIN | {"sources-quorum": ",".join(interview.keys)})
    assert "clause" not in build_terms(interview, EN)["quorum"]["to_meet"]


def test_an_example_that_the_rules_do_not_answer_cites_no_clause():
    interview = finish(begin(DOCUMENT), PLAIN)
    first = render_step(interview, "examples-quorum", EN).fields[0].name
    cases = build_cases(submit(interview, "examples-quorum", **{first: "unsaid"}), EN)
    assert [case.get("clause") for case in cases[:2]] == [None, "2.1"]


def test_spending_below_a_threshold_has_the_ordinary_majority():
    answers = {"vote_other": "yes", "money_share": "75%", "money_of": "voting", "money_from": "£500"}
    interview = answer_topics(begin(), PLAIN | answers)
    ballots = {f"trustee-{n}": "for" if n <= 4 else "against" for n in range(1, 8)}
    results = {
        kind.title: run_facts(terms_of(interview), {"decision": {"class": name}, "ballots": ballots})["result"]
        for name, kind in terms_of(interview).classes.items()
        if kind.financial
    }
    assert results == {"Spending of £500 or more": "lost", "Other spending": "carried"}
    assert any("Smaller amounts need the ordinary majority" in pair.rule for pair in list_pairs(interview, EN))


def test_one_person_cannot_take_a_decision_that_has_a_special_majority():
    special = {"vote_other": "yes", "special_share": "all", "special_of": "members", "special_title": "Amendment"}
    terms = terms_for(**URGENT | special)
    results = [
        run_facts(terms, {"decision": {"class": name, "channel": "urgent", "by": "chair"}})["result"] == "carried"
        for name in ("ordinary", "special")
    ]
    assert results == [True, False]


def test_leaving_the_other_majorities_blank_means_there_are_none():
    interview = finish(begin(), PLAIN | {"vote_other": "yes"})
    assert list(terms_of(interview).classes) == ["ordinary"]


@pytest.mark.parametrize(
    ("typed", "count", "votes", "group"),
    [
        *((f"Clerk {note}", 1, False, "Clerk") for note in ("(non voting)", "(Observer)", "(in attendance)")),
        *(
            (f"Clerk {note}", 1, False, "Clerk")
            for note in ("(non-voting - alternate Chair)", "(no voting rights)", "- non-voting")
        ),
        ("Lay member x2 (non-voting member)", 2, False, "Lay member"),
        ("Councillor x7 (voting)", 7, True, "Councillor"),
        ("Councillor x2 (co-opted)", 2, True, "Councillor (co-opted)"),
        ("Trustees (4)", 4, True, "Trustees"),
        ("5 members of the board", 5, True, "members of the board"),
        ("3 x Lay member", 3, True, "Lay member"),
        ("Two parent governors", 2, True, "parent governors"),
        ("2 representatives of the council", 2, True, "representatives of the council"),
        *(
            (title, 1, True, title)
            for title in ("Director of Operations", "Apex 7", "111 Service Lead", "Head of Business")
        ),
    ],
)
def test_roles_are_understood_as_documents_list_them(typed, count, votes, group):
    assert [(role.votes, role.group) for role in parse_roles(typed)] == [(votes, group)] * count


def test_the_next_step_says_how_the_roles_were_understood():
    assert (
        render_step(submit(begin(), "members", **PLAIN), "chair", EN).fields[0].hint
        == "12 voting members: Chair, Vice-Chair, Treasurer, Trustee ×9. In attendance: Clerk."
    )


def test_a_sentence_that_was_only_found_is_never_cited_unless_someone_chooses_it():
    interview = begin(DOCUMENT + LIMITED)
    assert render_step(interview, "between", EN).fields[-1].value == ""
    assert "clause" not in build_terms(finish(interview, URGENT, source="left"), EN)["channels"]["urgent"]
    assert build_terms(finish(interview, URGENT, source="covered"), EN)["channels"]["urgent"]["clause"] == "3.1"


@pytest.mark.parametrize(("tie", "is_carried"), [("casting", True), ("casting-only", True), ("lost", False)])
def test_one_example_is_a_tie(tie, is_carried):
    examples = list_examples(answer_topics(begin(), PLAIN | {"tie": tie}).answers)
    assert [example.outcome for example in examples if example.rule == "tie"] == [is_carried]


@pytest.mark.parametrize(("ending", "is_asked"), [("except in August", False), ("or no decision may be taken", True)])
def test_a_deadlines_sentence_is_asked_about_if_it_also_speaks_of_deciding(ending, is_asked):
    interview = begin(f"1.1 Papers are sent five working days before each meeting, {ending}.")
    answers = PLAIN | {"papers": "5 working days", "sources-deadlines": interview.keys[0]}
    assert ("leftovers-1" in list_steps(answer_topics(interview, answers))) is is_asked


def test_a_list_on_disagreement_is_asked_about_once_and_shown_to_the_chair_once():
    text = "# Hall\n\n## Decision-making\n\nWhere agreement cannot be found:\n\n- the Parish Board has the last word\n"
    interview = answer_topics(begin(text), PLAIN)
    assert len(render_step(interview, "leftovers-1", EN).fields) == 1
    interview = finish(interview, PLAIN)
    assert list_left_to_people(terms_of(interview)) == (
        "Where agreement cannot be found: the Parish Board has the last word",
    )
    assert [entry.mark for entry in mark_document(interview)][-2:] == ["left", "left"]


def test_a_quotation_shows_where_words_are_left_out_after_a_lead_in():
    interview = begin(LISTED)
    assert [quote(interview, at).text.partition("include:")[2] for at in (2, 3)] == [" the Treasurer", " … one trustee"]

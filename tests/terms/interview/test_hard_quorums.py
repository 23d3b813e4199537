"""Quorums that name roles, that count members without a vote, or that the questions can't express."""

import pytest

from bot.terms.interview.documents.read import read_text
from bot.terms.interview.examples import list_examples, run_facts
from bot.terms.interview.steps import find_open_step, render_step, revise
from bot.terms.interview.terms import (
    build_cases,
    list_checks,
    list_left_to_people,
    list_pairs,
    list_unsaid,
    mark_document,
)
from tests.support.interview.secretary import (
    DOCUMENT,
    EN,
    PLAIN,
    answer_topics,
    begin,
    fields,
    finish,
    submit,
    terms_for,
    terms_of,
)
from tests.support.waiting import LoopLimit

MARKET = {"members": "Chair, Grower x5, Buyer x3", "vice_chair_role": "no-vice-chair", "quorum_number": "4"}
MARKET |= {"quorum_groups": "grower-1,buyer-1"}
WITH_STAFF = "Chair\nVice-Chair\nTreasurer\nTrustee x3\nStaff x3 (non-voting member)"


def count(example, group):
    return sum(role.group == group for role in example.situation.present)


def answer_quorum_examples(interview, is_quorate):
    examples = [example for example in list_examples(interview.answers) if example.rule == "quorum"]
    answers = {f"example-{example.key}": "yes" if is_quorate(example) else "no" for example in examples}
    return submit(interview, "examples-quorum", **answers)


def three_growers_and_a_buyer(example):
    return count(example, "Grower") >= 3 and count(example, "Buyer") >= 1


@pytest.mark.parametrize(
    ("growers", "buyers", "is_quorate"), [(2, 2, False), (3, 1, True), (4, 0, False), (4, 2, True)]
)
def test_each_role_can_have_its_own_number(growers, buyers, is_quorate):
    terms = terms_for(**MARKET, quorum_need="own", quorum_counts="3, 1")
    present = [*(f"grower-{n + 1}" for n in range(growers)), *(f"buyer-{n + 1}" for n in range(buyers))]
    assert run_facts(terms, {"decision": {"class": "ordinary"}, "present": present})["quorate"] is is_quorate


@pytest.mark.parametrize("counts", ["3, 1", "2, 1", "4, 1", "3, 2", "1, 3"])
def test_an_example_exposes_a_wrong_number_for_one_role(counts):
    interview = answer_topics(begin(), PLAIN | MARKET | {"quorum_need": "own", "quorum_counts": counts})
    interview = answer_quorum_examples(interview, three_growers_and_a_buyer)
    assert (find_open_step(interview) == "quorum") is (counts != "3, 1")


@pytest.mark.parametrize(
    ("need", "counts"), [("own", ""), ("own", "3"), ("own", "3, 0"), ("own", "6, 1"), ("1", "3, 1")]
)
def test_numbers_that_do_not_fit_the_roles_are_refused(need, counts):
    interview = answer_topics(begin(), PLAIN | MARKET | {"quorum_need": "1"})
    assert list(submit(interview, "quorum-roles", quorum_need=need, quorum_counts=counts)) == ["quorum_counts"]


def test_numbers_given_for_other_roles_are_asked_again():
    interview = finish(begin(), PLAIN | MARKET | {"quorum_need": "own", "quorum_counts": "3, 1"})
    interview = submit(interview, "quorum", quorum_groups="grower-1,chair")
    assert find_open_step(interview) == "quorum-roles"
    assert fields(interview, "quorum-roles")["quorum_counts"].hint.endswith("Chair; Grower.")


def test_one_person_is_not_offered_as_several():
    interview = answer_topics(begin(), PLAIN | {"quorum_groups": "treasurer", "quorum_need": "1"})
    assert list(dict(fields(interview, "quorum-roles")["quorum_need"].options)) == ["1", "most"]


def keep_answers_against_quorate():
    interview = begin("1.1 The quorum is three growers and one buyer.")
    ticked = {"sources-quorum": interview.keys[0]}
    interview = answer_topics(interview, PLAIN | MARKET | ticked | {"quorum_need": "each-1"})
    assert {len(field.options) for field in fields(interview, "examples-quorum").values()} == {3}
    interview = answer_topics(answer_quorum_examples(interview, three_growers_and_a_buyer), {})
    kept = {
        name: field.options[3][0] for name, field in fields(interview, "examples-quorum").items() if not field.value
    }
    assert set(kept.values()) == {"no-inexpressible"}
    return submit(interview, "examples-quorum", **kept), {name.removeprefix("example-") for name in kept}


def test_an_answer_that_cannot_be_expressed_can_be_replayed():
    interview, kept = keep_answers_against_quorate()
    answers = {f"example-{key}": answer for key, answer in interview.examples.items()}
    replayed = submit(interview.change(examples={}), "examples-quorum", **answers)
    assert {key for key, answer in replayed.examples.items() if answer == "no-inexpressible"} == kept


def test_a_rule_that_cannot_be_expressed_is_put_to_the_chair_and_the_approver_and_is_no_case():
    interview, kept = keep_answers_against_quorate()
    warning = "Quorate will say Yes, but the committee’s rule says No."
    assert warning in " ".join(render_step(interview, "examples-vote", EN).lines)
    assert "covered" not in dict(fields(interview, "leftovers-1")[f"mark-{interview.keys[0]}"].options)
    limit = LoopLimit()
    while (name := find_open_step(interview)) is not None:
        limit.count_turn()
        examples = {f"example-{case.key}": "yes" if case.outcome else "no" for case in list_examples(interview.answers)}
        interview = submit(interview, name, **examples, **{f"mark-{interview.keys[0]}": "left"})
    for_the_chair, sentence = list_left_to_people(terms_of(interview))
    assert (for_the_chair.startswith("Warning:"), warning in for_the_chair) == (True, True)
    assert sentence == "1.1 The quorum is three growers and one buyer."
    assert warning in next(pair.rule for pair in list_pairs(interview, EN) if pair.step == "quorum")
    assert mark_document(interview)[0].mark == "partly"
    assert not kept & {check.key for check in list_checks(interview, EN)}
    assert len(build_cases(interview, EN)) == len(list_examples(interview.answers)) - len(kept)


def test_the_warning_goes_once_the_rule_is_corrected():
    interview, _ = keep_answers_against_quorate()
    interview = finish(submit(interview, "quorum-roles", quorum_need="own", quorum_counts="3, 1"), {})
    assert list_left_to_people(terms_of(interview)) == ()


@pytest.mark.parametrize("groups", ["treasurer", "chair,vice-chair,treasurer", "chair,vice-chair,treasurer,trustee-1"])
def test_no_example_is_asked_twice(groups):
    quorum = {"quorum_number": "", "quorum_share": "1/3", "quorum_of": "everyone", "quorum_need": "1"}
    examples = list_examples(PLAIN | quorum | {"name": "Hall", "members": WITH_STAFF, "quorum_groups": groups})
    assert len({example.key for example in examples}) == len(examples)


def test_a_rule_without_a_sentence_is_one_on_which_the_document_is_silent():
    interview = finish(begin("1.1 Decisions are made by a simple majority of the votes cast."), PLAIN)
    rules = {check.key: check.rule for check in list_checks(interview, EN)}
    assert {rules[key] for key in list_unsaid(interview)} == {"quorum", "tie"}
    assert list_unsaid(finish(begin(), PLAIN)) == set()
    unticked = finish(
        begin("1.1 A motion needs two thirds of the votes cast unless it is procedural."), PLAIN, source="left"
    )
    assert "vote" not in {rules[key] for key in list_unsaid(unticked)}


def test_earlier_roles_beside_a_changed_sentence_are_said_to_be_earlier():
    members = "1.2 The Committee consists of {} trustees.\n"
    interview = finish(begin(DOCUMENT + members.format("twelve")), PLAIN)
    assert "earlier answer" not in fields(interview, "members")["members"].note
    revised = revise(interview, [read_text(DOCUMENT + members.format("eight"))])
    assert fields(revised, "members")["members"].note.startswith("This is the earlier answer.")


def test_a_new_version_of_the_quorum_asks_for_each_roles_number_again():
    answers = PLAIN | MARKET | {"quorum_need": "own", "quorum_counts": "2, 1"}
    interview = finish(begin("1.1 The quorum is two growers and one buyer."), answers, source="left")
    interview = revise(interview, [read_text("1.1 The quorum is three growers and one buyer.")])
    interview = submit(submit(interview, "receipt"), "quorum", **answers)
    assert (find_open_step(interview), fields(interview, "quorum-roles")["quorum_counts"].value) == ("quorum-roles", "")


def test_the_order_of_the_ticks_changes_nothing():
    interview = finish(begin(), PLAIN | MARKET | {"quorum_need": "own", "quorum_counts": "3 and 1"})
    assert submit(interview, "quorum", quorum_groups="buyer-1,grower-1").answers == interview.answers


def test_a_rule_that_quorate_applies_too_strictly_is_said_to_block_decisions():
    interview = answer_topics(begin("1.1 The quorum is five members."), PLAIN)
    interview = answer_topics(answer_quorum_examples(interview, lambda _: True), {})
    kept = {
        name: "yes-inexpressible" for name, field in fields(interview, "examples-quorum").items() if not field.value
    }
    interview = submit(interview, "examples-quorum", **kept)
    assert "Quorate will refuse such cases" in " ".join(render_step(interview, "examples-vote", EN).lines)
    assert mark_document(interview)[0].mark == "partly"


def test_only_list_items_that_name_a_role_are_the_source_of_the_members():
    interview = begin("1.1 The Committee consists of:\n\n- the Chair\n- three growers\n- two buyers\n")
    assert submit(interview, "members", members="Chair, Grower x3").sources["members"] == interview.keys[1:3]

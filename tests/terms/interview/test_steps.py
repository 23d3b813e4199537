"""The interview: nothing is assumed, a differing example reopens its topic, and every sentence is accounted for."""

import random

import pytest

from bot.rules.lint.run import lint
from bot.terms.cases.run import parse_case, run_case
from bot.terms.interview.documents.read import read_text
from bot.terms.interview.examples import list_examples, run_facts
from bot.terms.interview.state import Interview
from bot.terms.interview.steps import add_document, find_open_step, list_steps, render_step, revise, submit_step
from bot.terms.interview.terms import (
    build_cases,
    build_terms,
    find_broken_cases,
    list_left_to_people,
    list_pairs,
    mark_document,
)
from bot.terms.interview.topic_steps import OPTIONAL_RULES
from bot.terms.interview.topics import TOPICS
from bot.text import words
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
    tick_rules_in_use,
)
from tests.support.tiers import in_long_tier
from tests.support.waiting import LoopLimit
from tests.terms.interview.helpers.steps import TEXTS

HALL = PLAIN | {"papers": "5 working days"}
LATE = "2.5 No vote may be taken after ten o'clock at night."


def key_of(interview, text):
    return next(key for key, sentence in zip(interview.keys, interview.sentences, strict=True) if text in sentence.text)


def marks_of(interview):
    return {entry.sentence.clause: entry.mark for entry in mark_document(interview) if entry.mark}


def test_without_a_document_no_answer_is_filled_in():
    interview = begin()
    assert {field.value for name in list_steps(interview) for field in fields(interview, name).values()} == {""}
    for name in set(list_steps(interview)) - {"deadlines"}:
        assert isinstance(submit(interview, name), dict), name


def test_a_question_is_asked_beside_its_sentence_with_nothing_filled_in():
    interview = begin(DOCUMENT)
    number = fields(interview, "quorum")["quorum_number"]
    assert (number.value, [(quote.clause, quote.text) for quote in number.quotes]) == (
        "",
        [("2.1", "The quorum is five members.")],
    )
    assert "quorum_number" not in interview.answers
    assert submit_step(interview, "summary", {}, EN) == interview
    assert fields(interview, "conflicts")["conflicts"].note.startswith("Nothing was found")


def test_a_rule_cites_its_clause_and_silence_becomes_a_reading():
    data = build_terms(finish(begin(DOCUMENT), HALL), EN)
    assert data["quorum"]["to_meet"] == {
        "clause": "2.1",
        "words": "The quorum is five members.",
        "rule": {"count": "present", "at_least": 5},
    }
    assert data["conflicts"] == {"reading": "conflicts"}
    assert data["duties"] == [
        {"name": "papers", "clause": "2.4", "words": data["duties"][0]["words"], "due": {"working_days_before": 5}}
    ]


def test_the_whole_document_is_marked():
    interview = finish(begin(DOCUMENT), HALL)
    assert marks_of(interview) == {
        "2.1": "enforced",
        "2.2": "enforced",
        "2.3": "enforced",
        "2.4": "reminded",
        "2.5": "left",
    }
    assert list_left_to_people(terms_of(interview)) == (LATE,)
    assert list_left_to_people(terms_of(interview, words("cy"))) == (LATE,)


@pytest.mark.parametrize("change", [{"sources-deadlines": ""}, {"papers": ""}])
def test_a_sentence_that_no_answer_follows_must_be_accounted_for(change):
    interview = finish(begin(DOCUMENT), HALL | change, source="left")
    assert marks_of(interview)["2.4"] == "left"


def test_a_list_under_the_quorum_is_shown_and_cited_with_it():
    text = "1. Quorum\n\n1.1 The quorum is five members, who must include:\n\n- the Treasurer\n- one trustee\n"
    assert [quote.text for quote in fields(begin(text), "quorum")["quorum_number"].quotes][1:] == [
        "the Treasurer",
        "one trustee",
    ]
    assert build_terms(finish(begin(text), PLAIN), EN)["quorum"]["to_meet"]["words"].endswith(
        "the Treasurer one trustee"
    )


def test_a_differing_answer_reopens_the_topic_until_the_rule_is_corrected():
    interview = answer_topics(begin(DOCUMENT), PLAIN | {"quorum_number": "4"})
    quorum = [case for case in list_examples(interview.answers) if case.rule == "quorum"]
    truth = {f"example-{case.key}": "yes" if len(case.situation.present) >= 5 else "no" for case in quorum}
    assert {field.value for field in fields(interview, "examples-quorum").values()} == {""}
    interview = submit(interview, "examples-quorum", **truth)
    assert find_open_step(interview) == "quorum"
    assert "4 are present" in render_step(interview, "quorum", EN).lines[0]
    assert "You answered No, but the rule below gives Yes" in render_step(interview, "quorum", EN).lines[0]
    assert find_open_step(submit(interview, "quorum")) == "examples-quorum"
    assert terms_of(finish(interview, {"quorum_number": "5"})).quorum_to_meet.condition.number == 5


def test_where_the_rules_do_not_say_quorate_gives_its_answer_next():
    interview = answer_topics(begin(), PLAIN)
    interview = submit(interview, "examples-quorum", **dict.fromkeys(fields(interview, "examples-quorum"), "unsaid"))
    lines = render_step(interview, find_open_step(interview), EN).lines
    assert "5 are present" in lines[0]
    assert "Quorate will answer Yes" in lines[0]


def test_removing_a_role_reopens_the_topics_that_name_it():
    interview = submit(finish(begin(), PLAIN), "members", members="President, Trustee x3")
    assert find_open_step(interview) == "chair"
    interview = submit(interview, "chair", chair_role="trustee-1", vice_chair_role="trustee-1")
    assert submit(interview, "quorum") == {"quorum_number": "Enter a number from 1 to 4, the number of voting members."}
    assert terms_of(finish(interview, {"quorum_number": "4"})).may_preside == ("trustee-1", "trustee-2")


def test_a_leftover_sentence_can_be_made_a_rule():
    interview = finish(begin(DOCUMENT + "2.6 A vote of an absent trustee may be carried by a colleague.\n"), PLAIN)
    key = key_of(interview, "absent trustee")
    interview = submit(interview, f"sentence-{key}", **{f"rule-{key}": "proxies"})
    assert find_open_step(interview) == "deputies"
    assert [quote.clause for quote in fields(interview, "deputies")["proxies"].quotes] == ["2.6"]
    interview = finish(interview, {"proxies": "1"})
    assert (marks_of(interview)["2.6"], build_terms(interview, EN)["proxies"]["clause"]) == ("enforced", "2.6")


def test_a_sentence_that_was_not_found_can_be_pointed_out():
    interview = answer_topics(begin(DOCUMENT + "3. Other\n3.1 Anyone with a stake steps outside.\n"), PLAIN)
    assert list(submit(interview, "conflicts", **{"search-conflicts": "nowhere"})) == ["search-conflicts"]
    assert list(submit(interview, "conflicts", **{"search-conflicts": "the"})) == ["search-conflicts"]
    for typed in ("3.1", "STEPS  outside"):
        assert (
            build_terms(submit(interview, "conflicts", **{"search-conflicts": typed}), EN)["conflicts"]["clause"]
            == "3.1"
        )


def test_a_new_version_asks_only_about_what_changed():
    interview = finish(begin(DOCUMENT), PLAIN)
    assert find_open_step(revise(interview, interview.documents)) is None
    revised = revise(interview, [read_text(DOCUMENT.replace("five members", "six members").replace("2.", "3."))])
    asked = []
    limit = LoopLimit()
    while name := find_open_step(revised):
        limit.count_turn()
        asked.append(name)
        examples = list_examples(revised.answers) if name.startswith("examples") else ()
        given = {f"example-{case.key}": "yes" if case.outcome else "no" for case in examples}
        given |= {"quorum_number": "6", "quorum_chair": "no", f"mark-{key_of(revised, 'six members')}": "covered"}
        revised = submit(revised, name, **given)
    assert asked == ["receipt", "quorum", "examples-quorum", "leftovers-1", "summary"]
    data = build_terms(revised, EN)
    assert (data["quorum"]["to_meet"]["rule"]["at_least"], data["tie"]["clause"]) == (6, "3.3")


def test_a_clause_of_a_second_document_is_quoted_without_its_number():
    interview = add_document(
        begin("1.1 The Committee looks after the hall."), read_text("7.2 The quorum is five members.")
    )
    data = build_terms(finish(interview, PLAIN), EN)
    assert "clause" not in data["quorum"]["to_meet"]
    assert {"name": "quorum", "words": "“The quorum is five members.”"} in data["readings"]


def test_the_cases_notice_a_later_change():
    cases = build_cases(finish(begin(), PLAIN), EN)
    assert find_broken_cases(terms_for(), cases) == ((), ())
    broken, obsolete = find_broken_cases(terms_for(quorum_number="6"), cases)
    assert ("5 are present" in broken[0], obsolete) == (True, ())
    assert find_broken_cases(terms_for(members="Chair, Vice-Chair, Governor x10"), cases)[1]


@pytest.mark.parametrize(
    ("answers", "field"),
    [
        ({"members": "Chair, Clerk (no vote)"}, "members"),
        ({"members": "Member x201"}, "members"),
        ({"vice_chair_role": "chair"}, "vice_chair_role"),
        ({"quorum_number": "13"}, "quorum_number"),
        ({"quorum_number": "0"}, "quorum_number"),
        ({"quorum_share": "half", "quorum_of": "voting"}, "quorum_both"),
        ({"quorum_groups": "treasurer", "quorum_need": "2"}, "quorum_need"),
        ({"quorum_groups": "clerk"}, "quorum_groups"),
        ({"quorum_chair": "chair", "deputies": "vote"}, "quorum_deputy"),
        ({"vote_share": "half"}, "vote_share"),
        (
            {
                "vote_share": "all",
                "vote_of": "present",
                "vote_other": "yes",
                "money_share": "all",
                "money_of": "members",
                "tie": "casting-only",
            },
            "tie",
        ),
        (
            {
                "members": "Chair (no vote), Vice-Chair, M x6",
                "quorum_chair": "chair",
                "quorum_of": "voting",
                "written": "same",
                "written_days": "7",
                "ratify": "no",
            },
            "written",
        ),
        ({"vote_other": "yes", "money_from": "£500"}, "money_share"),
        ({"vote_share": "50%", "vote_of": "present"}, "vote_share"),
        ({"written": "same", "written_days": "61", "ratify": "no"}, "written_days"),
        ({"urgent": "chair"}, "ratify"),
        ({"notice": "7"}, "notice"),
        ({"rhythm": "bi-monthly"}, "rhythm"),
        ({"review": "every 105 weeks"}, "review"),
    ],
)
def test_an_answer_that_cannot_work_is_refused_at_its_field(answers, field):
    interview = begin()
    limit = LoopLimit()
    while isinstance(interview, Interview):
        limit.count_turn()
        assert find_open_step(interview) in {*TOPICS, "optional"}
        interview = submit(interview, find_open_step(interview), **tick_rules_in_use(PLAIN | answers))
    assert list(interview) == [field]


@pytest.mark.parametrize("seed", [*range(6), *in_long_tier(range(6, 40))])
def test_any_answers_give_terms_that_work_and_cases_that_pass(seed):
    rng, wording = random.Random(seed), words(("en", "cy")[seed % 2])
    members = rng.choice(
        ("Chair, GP x3, Lay x2", "Mayor (no vote), A, B, C", "A, B x2, C (non-voting member), D (no vote)")
    )
    interview = begin(DOCUMENT if seed % 3 else "")
    for _ in range(300):
        if (name := find_open_step(interview)) not in {*TOPICS, "receipt", "optional"}:
            break
        given = {
            field.name: rng.choice(TEXTS.get(field.name) or [value for value, _ in field.options] or [""])
            for field in render_step(interview, name, wording).fields
            if field.name != "quorum_groups" or seed % 4 == 0
        }
        given["optional_rules"] = ",".join(rule for rule in OPTIONAL_RULES if rng.random() < 0.7)
        result = submit(interview, name, wording, **given | {"members": members})
        interview = result if isinstance(result, Interview) else interview
    interview = Interview.model_validate_json(finish(interview, {}, wording).model_dump_json())
    assert find_open_step(interview) is None
    terms = terms_of(interview, wording)
    for data in build_cases(interview, wording):
        case, problems = parse_case(terms, data, ())
        assert (problems, run_case(terms, case).differences) == ([], ()), data
    assert [remark for remark in lint(build_terms(interview, wording)) if remark.grade == "error"] == []
    assert all(pair.rule for pair in list_pairs(interview, wording))
    assert all(len(render_step(interview, name, wording).title) <= 24 for name in list_steps(interview))


@pytest.mark.parametrize(("consent", "allowed"), [(["mayor"], True), (["member-1", "member-2"], False)])
def test_a_chair_without_a_vote_can_agree_to_short_notice(consent, allowed):
    roles = {"members": "Mayor (no vote), Member x6", "chair_role": "mayor", "vice_chair_role": "member-1"}
    terms = terms_for(**roles, quorum_of="voting", notice="7 days", short_notice="chair")
    notice = {"kind": "ordinary", "given": "2027-03-01T10:00", "held": "2027-03-03T10:00", "consent": consent}
    assert run_facts(terms, {"notice": notice})["allowed"] is allowed

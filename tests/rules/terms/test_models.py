"""The council, school, charity and company models. Their cases are worked out from the sources in docs/terms/models.md."""

import copy
from fractions import Fraction
from io import StringIO
from itertools import product
from pathlib import Path

import pytest

from bot.cli.lint import run_lint
from bot.rules.conduct.meetings import may_rule
from bot.rules.facts.record import Channel
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.petitions.meeting_requests import find_extra_meeting_kind
from bot.terms.cases.run import check
from bot.terms.reading import MODELS, SHIPPED, load_terms, read_terms_document
from bot.terms.strict_yaml import ReadingError, read_yaml
from bot.text import words
from bot.views.bodies.rule_changes import describe_model_gaps
from bot.views.bodies.rules import list_rules

NAMES = [name for name in MODELS if name not in SHIPPED]
CASES = sorted((Path(__file__).parents[1] / "cases/models").glob("*.yaml"))


def list_answers(name):
    """Return the names of each question's answers, with the default first."""
    blanks = read_terms_document(name).data["blanks"]
    return {blank["name"]: [answer["name"] for answer in blank["answers"]] for blank in blanks}


def describe_quorum(data, size):
    """Describe the quorum after changing the number of ordinary members, so that there are `size` in all."""
    data = copy.deepcopy(dict(data))
    data["seats"][-1]["number"] = size - len(data["seats"]) + 1
    return list_rules(read_terms(data), words())[0][1][0]


@pytest.mark.parametrize("path", CASES, ids=lambda path: path.stem)
def test_models_decide_as_their_sources_say(path):
    assert [f"{case.name}: {case.differences} {dict(case.got)}" for case in check(path) if not case.agrees] == []


@pytest.mark.parametrize("name", NAMES)
def test_every_answer_has_cases(name):
    files = [read_yaml(path.read_text("utf-8"), path.name).data for path in CASES]
    fills = [file.get("fill", {}) for file in files if file["terms"] == name]
    for question, answers in list_answers(name).items():
        assert {fill.get(question, answers[0]) for fill in fills} == set(answers), question


@pytest.mark.parametrize("name", NAMES)
def test_a_model_is_a_starting_point_that_works_without_answers(name):
    terms = load_terms(name)
    assert (terms.id, terms.open_blanks) == (name, ())
    assert terms.source.startswith("A starting point: compare it with your own")
    assert len(terms.blanks) <= 5


@pytest.mark.parametrize("name", NAMES)
def test_every_title_has_a_welsh_translation(name):
    data = read_terms_document(name).data
    entries = [data, *(entry for key in ("seats", "attendees", "classes", "duties") for entry in data.get(key, ()))]
    entries += [answer for blank in data["blanks"] for answer in blank["answers"]]
    assert {entry["title"] for entry in entries if "title" in entry} <= set(data["titles"]["cy"])


@pytest.mark.parametrize(("seats", "quorum"), [(5, 3), (9, 3), (10, 4), (12, 4), (13, 5)])
def test_a_councils_quorum_is_a_third_and_at_least_three(seats, quorum):
    assert describe_quorum(read_terms_document("council").data, seats).startswith(f"{quorum} of {seats} ")


def test_a_charitys_quorum_is_the_nearest_to_a_third_and_at_least_two():
    data = read_terms_document("charity").data
    for size in range(3, 32):
        assert describe_quorum(data, size).startswith(f"{max(2, round(Fraction(size, 3)))} of {size} ")


def test_a_misspelt_model_is_suggested():
    with pytest.raises(ReadingError) as raised:
        load_terms("councel")
    assert "did you mean 'council'" in " ".join(raised.value.lines())


@pytest.mark.e2e
@pytest.mark.parametrize("name", NAMES)
def test_lint_finds_no_problems(name):
    output = StringIO()
    assert run_lint(name, [CASES[0].with_name(f"{name}.yaml")], out=output, err=output) == 0
    assert output.getvalue() == f"{name}.yaml: no problems found.\n"


@pytest.mark.long(of="test_lint_finds_no_problems")
@pytest.mark.parametrize("name", NAMES)
def test_lint_finds_no_error_with_any_combination_of_answers(name):
    questions = list_answers(name)
    for answers in product(*questions.values()):
        fill, output = [f"{key}={answer}" for key, answer in zip(questions, answers, strict=True)], StringIO()
        assert run_lint(name, fill=fill, out=output, err=output) == 0, (fill, output.getvalue())


@pytest.mark.parametrize(
    ("fill", "tie", "written"),
    [
        ({}, "15(3)", "13"),  # As released.
        ({"casting_vote": "chair", "written": "majority"}, "15(3)", "13"),
        ({"casting_vote": "none", "written": "all"}, "", ""),
        ({"constitution": "association", "casting_vote": "none", "written": "all"}, "19(3)", "17"),
        ({"constitution": "association", "casting_vote": "chair", "written": "majority"}, "", ""),
    ],
)
def test_a_charitys_answer_cites_a_clause_only_if_its_source_says_so(fill, tie, written):
    terms = load_terms("charity", fill)
    assert terms.tie.clause == tie
    assert {kind.vote_in(Channel.REMOTE).clause for kind in terms.classes.values()} == {written}


@pytest.mark.parametrize(
    ("articles", "of", "allowed"),
    [("private", "director-1", True), ("private", "chair", False), ("cic", "director-1", False)],
)
def test_the_person_in_the_chair_does_not_rule_where_the_other_directors_decide(articles, of, allowed):
    terms = load_terms("company", {"articles": articles})
    assert may_rule(terms, by="director-2", of=of, presiding="director-2").met is allowed


def test_the_vice_chair_stands_in_only_for_chairs_action():
    data = copy.deepcopy(dict(read_terms_document("school").data))
    data["channels"]["meeting"]["vice_chair_if_away"] = True
    with pytest.raises(TermsError, match=r"only under channels\.urgent"):
        read_terms(data)


@pytest.mark.parametrize("name", NAMES)
def test_the_manual_and_your_rules_agree_on_what_a_model_leaves_out(name):
    manual = (Path(__file__).parents[3] / "docs/terms/models.md").read_text("utf-8")
    english, welsh = (describe_model_gaps(load_terms(name), words(language)) for language in ("en", "cy"))
    assert f"| `{name}` | {english} |" in manual
    assert welsh not in ("", english)


def test_an_earlier_model_also_lists_what_it_lacked_and_a_committees_own_file_lists_nothing():
    data = copy.deepcopy(dict(read_terms_document("company").data))
    del data["conflicts"]["directors_decide"]
    assert describe_model_gaps(read_terms(data), words()).startswith("The other directors rule on the Chair’s interest")
    assert describe_model_gaps(read_terms({**data, "source": "Our articles"}), words()) == ""


@pytest.mark.parametrize(
    ("ruled_on", "casting_vote", "expected"),
    [("chair", True, (False, True)), ("all", True, (True, False)), ("all", False, (False, False))],
)
def test_a_company_is_told_only_of_the_gaps_that_its_answers_leave(ruled_on, casting_vote, expected):
    data = copy.deepcopy(dict(read_terms_document("company").data))
    data["conflicts"]["directors_decide"], data["tie"]["casting_vote"] = ruled_on, casting_vote
    gaps = describe_model_gaps(read_terms(data), words())
    assert ("CIC" in gaps, "in the Chair’s place" in gaps) == expected


@pytest.mark.parametrize(("country", "days"), [("england", 7), ("wales", 5), ("wales-chairs-action", 5)])
def test_a_schools_extraordinary_meeting_needs_the_usual_notice(country, days):
    terms = load_terms("school", {"country": country})
    assert terms.meetings.kinds["extraordinary"].clear_days == days
    assert find_extra_meeting_kind(terms) == "urgent"

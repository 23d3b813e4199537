"""Rules that are no plain share of the members are explained by what they count."""

from __future__ import annotations

import json

import pytest

from bot.cases.act_form import ActCase, OpenWith
from bot.cases.acts import act
from bot.rules.conduct.meetings import may_call_meeting
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Choice, Record
from bot.rules.lint.run import lint
from bot.rules.terms.reading import TermsError, read_terms
from bot.terms.strict_yaml import read_yaml
from bot.text import words
from bot.views.decisions.tallies import with_needed
from tests.docs.test_phrases import SEATS, committee, rows

SAY = words()


def voted(data, yes, no):
    choices = [Choice.FOR] * yes + [Choice.AGAINST] * no
    ballots = tuple(Ballot(seat=seat, choice=one) for seat, one in zip(SEATS, choices, strict=False))
    terms = read_terms(data)
    return terms, decide(terms, Record(decision_class="one", ballots=ballots))


@pytest.mark.parametrize(
    ("rule", "said", "line"),
    [
        ({"at_least": 1, "each": "organisation"}, "Too few came from: O4", False),
        ({"at_least": "2/1", "of": "against"}, "With so many against, it takes 4 for", False),
        ({"at_least": "66/100", "of": "votes_cast"}, "66% of 6", True),
        ({"at_least": "all", "of": "votes_cast"}, "everybody who took part: 6", True),
    ],
)
def test_four_to_two(rule, said, line):
    terms, outcome = voted(committee({"count": "for", **rule}), 4, 2)
    assert said in " ".join(SAY.finding(one, terms) for one in outcome.findings)
    assert (" of " in with_needed("For 4.", outcome, SAY)) is line


def test_a_tie_that_is_referred_is_called_a_tie():
    _, outcome = voted(committee() | {"tie": {"casting_vote": False, "otherwise": "referred"}}, 2, 2)
    assert SAY.result(outcome) == SAY.heading(outcome) == "Tied, so it is referred"


def test_half_of_the_members_who_ask_for_a_meeting_are_no_tie_and_one_is_too_few():
    half = {"clause": "9", "kind": "special", "rule": {"count": "for", "at_least": "1/2", "of": "eligible"}}
    data = committee() | {"meetings": {"kinds": {"special": {"called_by": []}}, "on_request": half}}
    assert "half-carries" not in {one.kind for one in lint(data)}
    found = may_call_meeting(read_terms(data), by="chair", kind="special")
    assert (found.code, found.clause) == ("too-few-ask", "9")


def test_a_key_of_a_channel_is_sent_to_a_place_that_takes_it():
    data = committee()
    data["classes"][0]["stopped"] = {}
    with pytest.raises(TermsError, match=r"channels\.remote\.stopped"):
        read_terms(data)


@pytest.mark.parametrize(("phrase", "write", "good", "bad"), rows("Before a matter is put"))
def test_a_matter_is_put_where_the_page_says_so(phrase, write, good, bad):
    def allowed(facts):
        said = read_yaml(f"with: {{class: one, {facts.strip('`')}}}", "page").data
        case = {"name": phrase, "act": "open-decision", "by": "member-3", "expect": {"allowed": True}, **said}
        return act(read_terms(data), ActCase[OpenWith].model_validate_json(json.dumps(case))).met

    data = committee()
    data["classes"].append({**data["classes"][0], "id": "first", "title": "First"})
    data["meetings"]["kinds"]["general"] = {"called_by": ["chair"]}
    data["channels"]["meeting"]["opened_by"] = ["member"]
    assert allowed(bad)
    data["classes"][0] |= read_yaml(write.split("`")[1], "page").data
    assert (allowed(good), allowed(bad)) == (True, False)

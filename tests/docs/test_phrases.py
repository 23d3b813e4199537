"""The phrase reference: each rule does what its phrase says, counts the right people and is explained correctly."""

import json
import re

import pytest
import yaml

from bot.rules.conduct.actors import unconsulted
from bot.rules.conduct.meetings import enough_ask, may_call_meeting
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Choice, Record
from bot.rules.lint.run import lint
from bot.rules.schema.counting import QuorumForm
from bot.rules.schema.form import TermsForm
from bot.rules.schema.membership import ChannelForm
from bot.rules.terms.building import MEETING, STOP, VOTE
from bot.rules.terms.parts import as_for
from bot.rules.terms.reading import TermsError, read_terms
from bot.terms.cases.answers import act, answer
from bot.terms.cases.form import ActCase, DecisionCase, OpenWith
from bot.terms.strict_yaml import read_yaml
from bot.text import words
from bot.views.decisions.tallies import with_needed
from tests.support.docs.phrases import SEATS, committee, rows

ANYBODY = {"none": {"clause": "1"}}
CHOICES = ("for", "against", "abstain")

SAY = words()


def decided(terms, **facts):
    """What the terms make of a decision with these facts."""
    decision = {"class": "one", **facts.pop("decision", {})}
    case = {"name": "x", "decision": decision, "expect": {"quorum": 1}, **facts}
    return answer(terms, DecisionCase.model_validate_json(json.dumps(case)))


def ballots(tally):
    """So many for, against and abstaining, in the order of the seats; the chair last where it is against."""
    names = SEATS[1:] + SEATS[:1] if "Chair against" in tally else SEATS
    numbers = [int(one) for one in re.findall(r"\d", tally)]
    choices = [choice for choice, size in zip(CHOICES, numbers, strict=False) for _ in range(size)]
    return dict(zip(names, choices, strict=False))


@pytest.mark.parametrize(("phrase", "rule", "carried", "lost"), rows("Majorities"))
def test_a_vote_is_carried_where_the_page_says_so(phrase, rule, carried, lost):
    terms = read_terms(committee(yaml.safe_load(rule.strip("`"))))
    assert decided(terms, ballots=ballots(carried))["result"] == "carried", phrase
    assert decided(terms, ballots=ballots(lost))["result"] in {"lost", "tied"}, phrase


@pytest.mark.parametrize(("phrase", "rule", "enough", "few"), rows("Quorums"))
def test_so_many_are_a_quorum_where_the_page_says_so(phrase, rule, enough, few):
    terms = read_terms(committee(quorum=yaml.safe_load(rule.strip("`"))))
    assert [decided(terms, present=SEATS[: int(one)])["quorate"] for one in (enough, few)] == [True, False], phrase


ELSEWHERE = {phrase: re.findall("`([^`]+)`", write) for phrase, write in rows("Other provisions")}
SHARED = "a shared post has one vote"
TWO = {"chair": "for", "member-2": "for", "member-3": "against", "member-4": "against"}
DAYS = {"opened": "2026-03-02T10:00", "closed": "2026-03-05T10:00"}
FOUND = {
    "the Chair has a casting vote": ({"ballots": TWO, "casting": "for"}, {"result": "carried"}),
    "the Chair votes only on a tie": ({"ballots": TWO}, {"for": 1, "refused": {"chair": "casting-only"}}),
    "a tie is not carried": ({"ballots": TWO}, {"result": "lost"}),
    "silence is assent; lazy consensus": ({"decision": {"channel": "remote", **DAYS}}, {"result": "carried"}),
    "a vote between meetings must be unanimous": (
        {"decision": {"channel": "remote"}, "ballots": ballots("8 : 0")},
        {"result": "lost", "needed": 9},
    ),
    "the Chair may act alone if it is urgent": (
        {"decision": {"channel": "urgent", "by": "chair"}},
        {"result": "carried"},
    ),
    "if there is no quorum at first, those at the next meeting decide": (
        {"decision": {"attempt": 2}, "ballots": {"chair": "for"}},
        {"result": "carried"},
    ),
    "a quorum is four members voting Yes or No": ({"ballots": ballots("3 : 0 : 2")}, {"result": "inquorate"}),
    "members with an interest count towards the quorum": (
        {"conflicts": ["chair"], "present": SEATS[:5], "ballots": {"member-2": "for"}},
        {"quorate": True, "present": 5},
    ),
    "members may send a deputy or vote by proxy": (
        {"alternates": {"chair": {}}, "ballots": {"chair": "for"}},
        {"result": "carried", "for": 1},
    ),
}


def written(phrase):
    """The committee, which has a quorum of five, with what the page writes beside a phrase where the form has it."""
    data = committee(quorum={"count": "present", "at_least": 5} if {"quorum", "silence"} & {*phrase.split()} else None)
    here = data["classes"][0]
    for code in ELSEWHERE[phrase]:
        slots = yaml.safe_load(code) if ": " in code else {}
        if "count" in slots:
            here["vote"]["rule"] = slots
        elif slots.keys() <= TermsForm.model_fields.keys():
            data |= {key: {**data.get(key, {}), **value} for key, value in slots.items()}
        elif slots.keys() <= QuorumForm.model_fields.keys():
            data["quorum"] |= slots
        else:
            here |= slots
    return data


@pytest.mark.parametrize("phrase", FOUND)
def test_what_stands_elsewhere_does_what_the_phrase_says(phrase):
    facts, expected = FOUND[phrase]
    got = decided(read_terms(written(phrase)), **facts)
    assert {key: got[key] for key in expected} == expected


def test_whoever_shares_a_post_shares_its_vote():
    organisations, each, ballot = (yaml.safe_load(code) for code in ELSEWHERE[SHARED])
    data = committee() | organisations | ballot
    data["organisations"].append({"id": "chair", "title": "Chair"})
    sharing = [{"id": name, "title": name, **each} for name in ("secretary-one", "secretary-two")]
    data["seats"] = [{"id": "chair", "title": "Chair", "organisations": ["chair"]}, *sharing]
    got = decided(read_terms(data), ballots={"secretary-one": "for", "secretary-two": "for", "chair": "against"})
    assert (got["for"], got["against"]) == (1, 1)


def test_a_notice_names_its_matters_where_the_page_says_so():
    (code,) = ELSEWHERE["no other business may be decided"]
    data = committee()
    data["meetings"]["kinds"]["ordinary"] |= yaml.safe_load(code)
    terms = read_terms(data)
    found = [may_call_meeting(terms, by="chair", kind="ordinary", matters=matters).met for matters in ((), ("Roof",))]
    assert found == [False, True]


TOGETHER = {
    "a proposal needs a seconder": (VOTE, 2),
    "three members can stop a vote": (STOP, 3),
    "five members can demand a meeting, and call it after a week": (MEETING, 5),
}


@pytest.mark.parametrize("phrase", TOGETHER)
def test_so_many_members_have_it_done_where_the_page_says_so(phrase):
    what, enough = TOGETHER[phrase]
    data = committee()
    data["meetings"]["kinds"]["special"] = {"called_by": ["chair"]}
    place = data["meetings"] if what == MEETING else data["channels"]["remote"]
    place |= yaml.safe_load(ELSEWHERE[phrase][0])
    terms = read_terms(data)
    found = [enough_ask(terms, terms.supports[what], SEATS[:count]).met for count in (enough - 1, enough, enough + 1)]
    assert found == [False, True, True]


def ends(terms, **facts):
    return decided(terms, **{"ballots": dict.fromkeys(SEATS[:5], "for"), **facts})


A_DAY = {"channel": "remote", "opened": "2026-03-02T10:00", "closed": "2026-03-03T10:00"}
AROUND = {
    "a week of discussion before the vote": lambda terms: ends(terms, decision=A_DAY)["result"] == "undetermined",
    "an amendment restarts the vote": lambda terms: terms.channels["remote"].amended,
    "the Chair acts after consulting two members": lambda terms: unconsulted(terms, "one", "remote", ""),
    "it needs the Board's consent": lambda terms: ends(terms, unopposed=True)["waiting_for"],
    "the Board may veto or override it within ten days": lambda terms: ends(terms, signed=False)["result"] == "vetoed",
    "without a quorum the Board decides": lambda terms: "4" in ends(terms, ballots={})["cites"],
    "between meetings the officers decide together": lambda terms: ends(terms)["for"] == 2,
    "a recorded or secret vote on request": lambda terms: as_for(terms, "one").ballots.shown == "never",
}


@pytest.mark.parametrize("phrase", AROUND)
def test_what_comes_around_a_vote_holds_with_the_words_of_the_page_and_not_without(phrase):
    data = committee(quorum={"count": "present", "at_least": 5})
    assert not AROUND[phrase](read_terms(data))
    places = {TermsForm: data, QuorumForm: data["quorum"], ChannelForm: data["channels"]["remote"]}
    for slots in (yaml.safe_load(code) for code in ELSEWHERE[phrase] if ": " in code):
        fitting = (place for form, place in places.items() if slots.keys() <= form.model_fields.keys())
        next(fitting, data["classes"][0]).update(slots)
    assert AROUND[phrase](read_terms(data))


def test_every_phrase_is_tried():
    assert ELSEWHERE.keys() == {*FOUND, *TOGETHER, *AROUND, SHARED, "no other business may be decided"}


def voted(data, yes, no):
    choices = [Choice.FOR] * yes + [Choice.AGAINST] * no
    ballots = tuple(Ballot(seat=seat, choice=one) for seat, one in zip(SEATS, choices, strict=False))
    terms = read_terms(data)
    return terms, decide(terms, Record(decision_class="one", ballots=ballots))


@pytest.mark.parametrize(
    ("rule", "said", "line"),
    [
        ({"at_least": 1, "each": "organisation"}, "Too few came from O4", False),
        ({"at_least": "2/1", "of": "against"}, "With that many against, 4 were needed", False),
        ({"at_least": "66/100", "of": "votes_cast"}, "66% of 6", True),
        ({"at_least": "all", "of": "votes_cast"}, "No vote could be against, so 6 were needed", True),
    ],
)
def test_four_to_two(rule, said, line):
    terms, outcome = voted(committee({"count": "for", **rule}), 4, 2)
    assert said in " ".join(SAY.finding(one, terms) for one in outcome.findings)
    assert (" of " in with_needed("For 4.", outcome, SAY)) is line


def test_a_tie_that_is_referred_is_called_a_tie():
    _, outcome = voted(committee() | {"tie": {"casting_vote": False, "otherwise": "referred"}}, 2, 2)
    assert SAY.result(outcome) == SAY.heading(outcome) == "Tied, so referred"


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


@pytest.mark.parametrize(("phrase", "write", "good", "bad"), rows("Conditions on a motion"))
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

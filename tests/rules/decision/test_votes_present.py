"""A majority of those present is a share of the votes that they can cast, not of their heads."""

import json
from dataclasses import replace

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Alternate, Channel, MeetingVote, UnnamedCount
from bot.rules.forecast.certainty import ANSWERS, same_result
from bot.rules.forecast.progress import outlook
from bot.rules.forecast.ratification import ratified_there
from bot.rules.lint.trials import Judge, trials
from bot.text import words
from tests.rules.proof.helpers.certainty import every_way
from tests.rules.written.helpers.verdicts import ask_engine
from tests.support.evidence.counting import compare
from tests.support.evidence.random_records import written
from tests.support.rules.proof.primitives import HOMES, OBSERVER, conflicts, votes
from tests.support.rules.proof.small import body, ready, record, rich
from tests.support.rules.terms_text import canonical

MAJORITY, TWO_THIRDS = votes("more_than", "1/2", "votes_present"), votes("at_least", "2/3", "votes_present")
FOR, AGAINST, ABSTAIN = "room, votes for", "room, votes against", "room, votes abstain"
DEPUTIES = {"alternates": {"clause": "1"}}
VOTELESS = {"alternates": {"clause": "1", "votes": False}}
CASTING = {"tie": {"clause": "1", "casting_vote": True}}
ONLY_VOTE = {"tie": {"clause": "1", "casting_vote": True, "only_vote": True}}
PROXIES = {"proxies": {"clause": "1", "per_holder": 2}}
ORGANISATIONS = {"ballots": {"clause": "1", "unit": "organisation"}, "seats": HOMES}
COUNTED = {"conflicts": conflicts(counts_as_present=True)}
IN_BASE = {"conflicts": conflicts(stays_in_base=True)}


def judge(states, rules, *, vote=MAJORITY, casting=None, **facts):
    """Return the result, the votes needed and the base, having checked that the auditor's verifier agrees."""
    terms = ready(body(len(states), vote=vote, quorum=None, **rules))
    given = replace(record(rich(states, casting)), **facts)
    outcome = decide(terms, given)
    assert decided(Terms(json.loads(canonical(terms))), written(given)).result == outcome.result
    return outcome.result, outcome.needed, outcome.base


@pytest.mark.parametrize(
    ("rules", "states", "expected"),
    [
        pytest.param({}, (FOR, FOR, ABSTAIN, "away"), ("carried", 2, 3), id="an absent member is out"),
        pytest.param({}, (FOR, FOR, ABSTAIN, "room"), ("lost", 3, 4), id="a member who does not vote is in"),
        pytest.param({"seats": OBSERVER}, (FOR, "room", FOR, "room"), ("carried", 2, 2), id="non-voting members"),
        pytest.param(VOTELESS, (FOR, FOR, "deputy", "deputy"), ("carried", 2, 2), id="voteless deputies"),
        pytest.param(DEPUTIES, (FOR, FOR, "deputy", "deputy"), ("lost", 3, 4), id="voting deputies"),
        pytest.param(DEPUTIES, (FOR, FOR, "deputy", "stranger"), ("carried", 2, 3), id="a deputy without notice"),
        pytest.param(ONLY_VOTE, ("room", FOR, FOR, AGAINST), ("carried", 2, 3), id="a chair who only breaks ties"),
        pytest.param(COUNTED, (FOR, FOR, AGAINST, "recused, room"), ("carried", 2, 3), id="barred but in the quorum"),
        pytest.param(IN_BASE, (FOR, FOR, AGAINST, "recused, room"), ("lost", 3, 4), id="barred but in the base"),
        pytest.param(IN_BASE, (FOR, FOR, AGAINST, "recused"), ("carried", 2, 3), id="barred and absent"),
        pytest.param(PROXIES, (FOR, FOR, "lodged against", "lodged against"), ("lost", 3, 4), id="proxies against"),
        pytest.param(PROXIES, (AGAINST, "away", "lodged for", "lodged for"), ("carried", 2, 3), id="proxies for"),
        pytest.param(PROXIES, (FOR, FOR, "lodged free", "lodged free"), ("lost", 3, 4), id="free proxies not cast"),
        pytest.param(PROXIES, ("away", FOR, "lodged free"), ("carried", 1, 1), id="an absent holder"),
        pytest.param(PROXIES, (FOR, "lodged free", "lodged for", "lodged for"), ("carried", 2, 3), id="over the limit"),
        pytest.param(ORGANISATIONS, (FOR, "room", "away", "room"), ("carried", 1, 1), id="one organisation"),
        pytest.param(ORGANISATIONS, (FOR, FOR, "room", FOR), ("lost", 2, 2), id="two organisations"),
    ],
)
def test_the_base_is_the_votes_that_can_be_cast(rules, states, expected):
    assert judge(states, rules) == expected


def test_a_vote_against_without_its_reason_stays_in_the_base():
    states, rules = ("votes for", "votes against", "away"), {"ballots": {"reasons": ["against"]}}
    assert judge(states, rules, channel=Channel.REMOTE, unreasoned=frozenset({"s2"})) == ("lost", 2, 2)


def test_between_meetings_only_those_who_respond_take_part():
    states = ("votes for", "votes for", "votes abstain", "lodged free", "away")
    assert judge(states, PROXIES, channel=Channel.REMOTE) == ("carried", 2, 3)


@pytest.mark.parametrize(
    ("rules", "vote", "states", "result"),
    [
        (CASTING, MAJORITY, (FOR, FOR, AGAINST, AGAINST, ABSTAIN), "carried"),
        (CASTING, TWO_THIRDS, (FOR, AGAINST), "lost"),
        (ONLY_VOTE, MAJORITY, ("room", FOR, FOR, AGAINST, AGAINST), "carried"),
        (ONLY_VOTE, MAJORITY, ("room", FOR, FOR, AGAINST, AGAINST, ABSTAIN), "lost"),
        (ONLY_VOTE, TWO_THIRDS, ("room", FOR, AGAINST), "carried"),
        (ONLY_VOTE, TWO_THIRDS, ("room", FOR, FOR, AGAINST, AGAINST), "lost"),
    ],
)
def test_a_casting_vote_adds_to_the_base_only_if_the_chair_has_no_other(rules, vote, states, result):
    assert judge(states, rules, vote=vote, casting="for")[0] == result


@pytest.mark.parametrize(("in_favour", "result"), [(2, "lost"), (3, "carried"), (4, "carried")])
def test_a_count_without_names_has_the_same_base_however_it_was_cast(in_favour, result):
    states = ("room", "room", "room", "room", "lodged free", "deputy")
    count = UnnamedCount(votes_for=in_favour, votes_against=0, abstentions=0)
    assert judge(states, ONLY_VOTE | PROXIES | VOTELESS, unnamed=count) == (result, 3, 4)


@pytest.mark.parametrize("vote", [MAJORITY, TWO_THIRDS])
@pytest.mark.parametrize("rules", [ONLY_VOTE, CASTING, PROXIES, ORGANISATIONS])
def test_a_forecast_is_what_deciding_every_way_gives(rules, vote):
    terms = ready(body(6, vote=vote, quorum=None, **rules))
    for states in ((FOR, FOR, AGAINST, AGAINST), (FOR, FOR, FOR, "lodged free"), (FOR, FOR, FOR, FOR)):
        given = record(rich(("room", *states, "away")))
        for ways in ({}, {"s6": (*ANSWERS, None)}, dict.fromkeys(("s5", "s6"), (*ANSWERS, None))):
            assert same_result(terms, given, ways) == every_way(terms, given, ways)


@pytest.mark.parametrize(("against", "is_ratified"), [((), True), (("s4",), True), (("s3", "s4"), False)])
def test_a_ratification_needs_a_majority_of_the_three_who_can_vote(against, is_ratified):
    terms = ready(body(5, vote=MAJORITY, **ONLY_VOTE, **VOTELESS))
    vote = MeetingVote(
        present=("s1", "s2", "s3", "s4", "s5"),
        acting=("s5",),
        alternates=(Alternate(seat="s5", attends=True),),
        against=against,
    )
    assert ratified_there(terms, "ordinary", vote).met is is_ratified


def test_the_number_needed_is_known_before_anyone_votes():
    terms = ready(body(5, vote=MAJORITY, **ONLY_VOTE, **VOTELESS))
    before = outlook(terms, record(rich(("room", "room", "room", "room", "deputy"))))
    assert (before.needed, before.base) == (2, 3)


@pytest.mark.parametrize("vote", [MAJORITY, TWO_THIRDS])
def test_the_linter_reaches_the_verdicts_of_the_engine(vote):
    terms = ready(body(6, vote=vote, **ONLY_VOTE))
    for trial in trials(terms):
        judged = Judge(trial)
        for state in trial.states():
            assert judged.assess(state).verdict == ask_engine(trial, state)


@pytest.mark.parametrize("language", ["en", "cy"])
@pytest.mark.parametrize("vote", [MAJORITY, votes("at_least", "all", "votes_present")])
def test_the_explanation_gives_the_votes_and_not_the_heads(vote, language):
    terms = ready(body(7, vote=vote, **VOTELESS))
    outcome = decide(terms, record(rich((FOR, FOR, FOR, "deputy", "deputy", "deputy", "deputy"))))
    (finding,) = (finding for finding in outcome.findings if "for" in finding.facts)
    sentence = words(language).finding(finding, terms)
    assert "3" in sentence
    assert "7" not in sentence


@pytest.mark.parametrize(
    "rules",
    [
        ONLY_VOTE | VOTELESS | COUNTED,
        CASTING | DEPUTIES | IN_BASE | {"proxies": {"clause": "1", "at_most": 1}, "ballots": {"reasons": ["against"]}},
        ORGANISATIONS | PROXIES | ONLY_VOTE,
    ],
)
def test_the_verifier_agrees_on_random_records(rules):
    results = compare(body(6, vote=MAJORITY, **rules), {}, seed="votes present", times=400)
    assert results["carried"] > 10 < results["lost"]


def test_the_forecast_and_the_linter_add_an_only_vote_to_those_eligible_as_the_engine_does():
    rules = {"tie": ONLY_VOTE["tie"] | {"joins_total": True}}
    vote = votes("more_than", "1/2", "eligible")
    terms = ready(body(6, vote=vote, **rules))
    for trial in trials(terms):
        judged = Judge(trial)
        assert all(judged.assess(state).verdict == ask_engine(trial, state) for state in trial.states())
    for size in (5, 6):
        terms = ready(body(size, vote=vote, quorum=None, **rules))
        given = record(rich(("room", FOR, FOR, AGAINST, AGAINST, "away")[:size]))
        for ways in ({}, {"s5": (*ANSWERS, None)}, {f"s{size}": (*ANSWERS, None)}):
            assert same_result(terms, given, ways) == every_way(terms, given, ways)

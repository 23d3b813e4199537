"""A quorum that counts only those who vote for or against."""

import json
from dataclasses import replace
from datetime import timedelta
from itertools import product

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.participation import describe_who_counts
from bot.rules.decision.quorum_questions import count_attendance, find_votes_needed
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Channel, MeetingVote, UnnamedCount
from bot.rules.forecast.certainty import ANSWERS, same_result
from bot.rules.forecast.progress import out_of_reach, outlook
from bot.rules.forecast.ratification import ratified_there
from bot.rules.lint.run import lint
from bot.rules.terms.reading import TermsError
from bot.text import words
from tests.rules.proof.helpers.certainty import every_way
from tests.support.evidence.counting import compare
from tests.support.evidence.random_records import written
from tests.support.rules.proof.primitives import CHAIR, HOMES, OBSERVER, conflicts, present, rule
from tests.support.rules.proof.small import OPENED, body, ready, record, rich
from tests.support.rules.terms_text import canonical

FOR, AGAINST, ABSTAIN = "room, votes for", "room, votes against", "room, votes abstain"
FOUR = {"count": "votes_cast", "at_least": 4}
HALF = {"count": "votes_cast", "at_least": "1/2", "of": "in_post"}
BOTH_ORGANISATIONS = {"count": "votes_cast", "at_least": "all", "of": "in_post", "each_organisation_at_most": 1}
ORGANISATIONS = {"ballots": {"clause": "1", "unit": "organisation"}, "seats": HOMES, "quorum": BOTH_ORGANISATIONS}
PROXIES = {"proxies": {"clause": "1", "per_holder": 2}}
PRESENT_PROXIES = {"proxies": {"clause": "1", "per_holder": 2, "counts_as_present": True}}
DEPUTIES = {"alternates": {"clause": "1"}}
ABSENT_DEPUTIES = {"alternates": {"clause": "1", "counts_as_present": False}}
ONLY_VOTE = {"tie": {"clause": "1", "casting_vote": True, "only_vote": True}}
BARRED_COUNT = {"conflicts": conflicts(counts_as_present=True, stays_in_base=True)}
CONSENSUS = {"consensus": {"clause": "1"}}
SHOWN = {"ballots": {"shown": "as-cast"}}


def make_terms(size=6, **rules):
    return ready(body(size, **{"quorum": FOUR, **rules}))


def judge(states, rules=None, casting=None, **facts):
    """Return the outcome, having checked that the auditor's verifier has the same result."""
    terms, given = make_terms(len(states), **rules or {}), replace(record(rich(states, casting)), **facts)
    outcome = decide(terms, given)
    assert decided(Terms(json.loads(canonical(terms))), written(given)).result == outcome.result
    return outcome


def respond(*choices):
    """Return a vote between meetings that these members have answered."""
    return replace(record(rich([f"votes {choice}" for choice in choices])), channel=Channel.REMOTE, presiding=None)


@pytest.mark.parametrize("channel", [Channel.MEETING, Channel.REMOTE])
@pytest.mark.parametrize(
    ("states", "result"),
    [
        ((FOR, FOR, FOR, ABSTAIN, ABSTAIN), "inquorate"),
        ((FOR, FOR, FOR, "room", "room"), "inquorate"),
        ((AGAINST, AGAINST, AGAINST, ABSTAIN, ABSTAIN), "inquorate"),
        ((FOR, FOR, FOR, AGAINST, ABSTAIN), "carried"),
        ((FOR, AGAINST, AGAINST, AGAINST, "away"), "lost"),
        ((FOR, FOR, FOR, FOR, FOR), "carried"),
    ],
)
def test_four_must_vote_for_or_against(channel, states, result):
    assert judge(states, channel=channel).result == result


@pytest.mark.parametrize(
    ("rules", "states", "result"),
    [
        pytest.param({"quorum": HALF}, (FOR, FOR, ABSTAIN, ABSTAIN, "room"), "inquorate", id="under half"),
        pytest.param({"quorum": HALF}, (FOR, FOR, ABSTAIN, ABSTAIN, "vacant"), "carried", id="half of those in post"),
        pytest.param(PROXIES, (FOR, FOR, FOR, "lodged for"), "inquorate", id="a proxy that is not in the quorum"),
        pytest.param(PRESENT_PROXIES, (FOR, FOR, FOR, "lodged against"), "carried", id="a proxy that is"),
        pytest.param(PRESENT_PROXIES, (FOR, FOR, FOR, "lodged abstain"), "inquorate", id="a proxy to abstain"),
        pytest.param(DEPUTIES, (FOR, FOR, FOR, "deputy, votes for"), "carried", id="a deputy"),
        pytest.param(ABSENT_DEPUTIES, (FOR, FOR, FOR, "deputy, votes for"), "inquorate", id="an uncounted deputy"),
        pytest.param(BARRED_COUNT, (FOR, FOR, FOR, "recused, votes for"), "inquorate", id="a barred member"),
        pytest.param({"seats": OBSERVER}, (FOR, FOR, FOR, FOR, FOR), "inquorate", id="members without a vote"),
        pytest.param(ORGANISATIONS, (FOR, FOR, ABSTAIN, FOR), "inquorate", id="three votes of one organisation"),
        pytest.param(ORGANISATIONS, (FOR, "away", FOR, "away"), "carried", id="both organisations"),
        pytest.param({"quorum": {"all": [FOUR, present("at_least", 1, who=CHAIR)]}}, (ABSTAIN, *[FOR] * 4), "carried"),
        pytest.param({"quorum": {"all": [FOUR, present("at_least", 1, who=CHAIR)]}}, ("away", *[FOR] * 4), "inquorate"),
    ],
)
def test_a_vote_counts_only_if_its_member_counts_as_present(rules, states, result):
    assert judge(states, rules).result == result


def test_a_casting_vote_does_not_make_the_quorum():
    rules = ONLY_VOTE | {"quorum": FOUR | {"at_least": 3}}
    assert judge(("room", FOR, AGAINST, ABSTAIN), rules, casting="for").result == "inquorate"


@pytest.mark.parametrize(("third", "result"), [("room", "carried"), (ABSTAIN, "inquorate"), ("away", "inquorate")])
def test_a_consensus_counts_everyone_who_does_not_abstain(third, result):
    outcome = judge(("room", "room", third, "room"), CONSENSUS, objections=frozenset())
    assert (outcome.result, find_votes_needed(outcome.findings).facts["counted"]) == (result, "consensus")


@pytest.mark.parametrize(("against", "result"), [(0, "inquorate"), (1, "carried"), (2, "carried")])
def test_a_count_without_names_leaves_out_its_abstentions(against, result):
    count = UnnamedCount(votes_for=3, votes_against=against, abstentions=2 - against)
    assert judge(("room",) * 5, unnamed=count).result == result


@pytest.mark.parametrize(
    ("deputies", "votes_for", "result", "facts"),
    [
        (0, 3, "inquorate", (3, "cast")),
        (1, 3, "inquorate", (3, "at-most")),
        (1, 5, "carried", (4, "at-least")),
        (1, 6, "carried", (5, "at-least")),
        (1, 7, "carried", (6, "cast")),
    ],
)
def test_a_count_without_names_says_what_is_certain_about_the_quorum(deputies, votes_for, result, facts):
    count = UnnamedCount(votes_for=votes_for, votes_against=0, abstentions=7 - votes_for)
    outcome = judge(("room",) * (7 - deputies) + ("deputy",) * deputies, ABSENT_DEPUTIES, unnamed=count)
    votes = find_votes_needed(outcome.findings)
    assert (outcome.result, votes.met) == (result, result == "carried")
    assert votes.facts == {"present": facts[0], "counted": facts[1], "needed": 4}


def test_a_count_needs_names_if_the_quorum_depends_on_whether_a_deputy_abstained():
    terms, count = make_terms(5, **ABSENT_DEPUTIES), UnnamedCount(votes_for=4, votes_against=0, abstentions=1)
    given = replace(record(rich(("room", "room", "room", "room", "deputy"))), unnamed=count)
    assert [finding.code for finding in decide(terms, given).findings] == ["names-needed"]
    assert decided(Terms(json.loads(canonical(terms))), written(given)).result == "undetermined"


@pytest.mark.parametrize("rules", [{}, CONSENSUS])
@pytest.mark.parametrize(("abstained", "is_valid"), [((), True), (("s5",), True), (("s4", "s5"), False)])
def test_a_ratification_needs_the_same_votes(rules, abstained, is_valid):
    vote = MeetingVote(present=("s1", "s2", "s3", "s4", "s5"), abstained=abstained)
    finding = ratified_there(make_terms(**rules), "ordinary", vote)
    assert (finding.met, finding.code == "quorum-votes") == (is_valid, not is_valid)


def test_the_explanation_gives_the_votes_and_keeps_the_attendance():
    with_chair = {"quorum": {"all": [FOUR, present("at_least", 1, who=CHAIR)]}}
    outcome = judge((FOR, FOR, FOR, ABSTAIN, ABSTAIN), with_chair)
    assert (outcome.present, outcome.quorum, outcome.quorate) == (5, None, False)
    sentence = words().finding(find_votes_needed(outcome.findings), None)
    assert sentence.startswith("3 voted for or against and counted towards the quorum, which needs 4")


def test_a_barred_member_is_not_said_to_count_towards_it():
    assert describe_who_counts(make_terms(conflicts=conflicts(counts_as_present=True)))["recused_in"] == "neither"


@pytest.mark.parametrize(
    ("rules", "states", "expected"),
    [
        ({}, ("room",) * 3, (False, 3, 4)),
        ({}, ("room",) * 4, (True, 4, 4)),
        ({}, (ABSTAIN,) * 5, (True, 5, 4)),
        (ONLY_VOTE, ("room",) * 4, (False, 3, 4)),
        (BARRED_COUNT, ("room", "room", "room", "recused, room"), (False, 3, 4)),
        ({"quorum": present("at_least", 3), "decide": FOUR}, ("room",) * 4, (True, 4, 4)),
        ({"quorum": present("at_least", 5), "decide": FOUR}, ("room",) * 4, (False, 4, 5)),
        ({"quorum": present("at_least", 5), "decide": FOUR}, ("room",) * 5, (True, 5, 5)),
        ({"quorum": present("at_least", 5), "decide": FOUR, "seats": OBSERVER}, ("room",) * 5, (False, 3, 4)),
        ({"quorum": {"all": [FOUR, present("at_least", 1, who=CHAIR)]}}, ("away", *["room"] * 4), (False, 4, 4)),
    ],
)
def test_a_meeting_is_quorate_if_those_present_could_cast_the_votes(rules, states, expected):
    terms, given = make_terms(**rules), record(rich(states))
    quorum = count_attendance(terms, terms.classes["ordinary"], given, build_sets(terms, build_roll(terms, given)))
    assert quorum[:3] == expected


@pytest.mark.parametrize(("responses", "quorate"), [(3, False), (4, None), (5, None)])
def test_an_open_vote_looks_the_same_whoever_secretly_abstains(responses, quorate):
    terms = make_terms()
    seen = [
        outlook(terms, respond(*choices), pending=("s6",)) for choices in product(("for", "abstain"), repeat=responses)
    ]
    assert all(progress == seen[0] for progress in seen)
    assert (seen[0].quorate, seen[0].nothing_more_needed) == (quorate, False)


def test_an_open_vote_at_a_meeting_reveals_no_abstention():
    first, second = (outlook(make_terms(), record(rich((FOR, FOR, FOR, last)))) for last in (FOR, ABSTAIN))
    assert (first == second, first.quorate) == (True, True)


def test_a_quorum_that_is_met_in_another_way_is_not_in_doubt():
    terms = make_terms(quorum={"any": [FOUR, present("at_least", 5)]})
    assert outlook(terms, respond(*["abstain"] * 5)).quorate is True


def test_votes_that_are_shown_say_how_many_more_are_needed():
    progress = outlook(make_terms(**SHOWN), respond("for", "for", "abstain", "abstain", "abstain"))
    assert (progress.quorate, [(gap.what, gap.lacking) for gap in progress.missing]) == (False, [("votes", 2)])
    assert not out_of_reach(progress.missing), "Those who abstained can still change their votes."
    assert outlook(make_terms(**SHOWN), respond("for", "for", "for", "against")).nothing_more_needed


def test_after_the_close_the_abstentions_are_left_out():
    closes = OPENED + timedelta(days=7)
    given = replace(respond("for", "for", "for", "abstain"), closes_at=closes)
    assert outlook(make_terms(), given, closes).quorate is False


@pytest.mark.parametrize("rules", [{}, ONLY_VOTE, PROXIES, PRESENT_PROXIES, ABSENT_DEPUTIES, ORGANISATIONS])
def test_a_forecast_is_what_deciding_every_way_gives(rules):
    terms = make_terms(**rules)
    for states in ((FOR, FOR, FOR, ABSTAIN), (FOR, FOR, FOR, "lodged for"), (FOR, FOR, FOR, "deputy, votes for")):
        given = record(rich((*states, "room", "away")))
        for ways in ({}, {"s5": ANSWERS[:2]}, dict.fromkeys(("s5", "s6"), (*ANSWERS, None))):
            assert same_result(terms, given, ways) == every_way(terms, given, ways)


@pytest.mark.parametrize(
    "rules",
    [
        PROXIES | ABSENT_DEPUTIES | CONSENSUS | BARRED_COUNT | {"quorum": FOUR | {"at_least": 2}},
        PRESENT_PROXIES | DEPUTIES | ONLY_VOTE | {"quorum": HALF},
        ORGANISATIONS | PROXIES | CONSENSUS,
        {"quorum": FOUR, "fallback": FOUR | {"at_least": 2}, "instead": {"count": "for", "at_least": 2}},
    ],
)
def test_the_verifier_agrees_on_random_records(rules):
    assert {"carried", "inquorate"} <= compare(body(6, **rules), {}, seed="votes", times=300).keys()


@pytest.mark.parametrize(("attendance", "result"), [(True, "carried"), (False, "inquorate")])
def test_the_quorum_to_go_on_can_count_votes(attendance, result):
    data = body(5, **PROXIES)
    data["quorum"]["to_go_on"] = rule(FOUR | {"at_least": 2})
    given = replace(record(rich((FOR, FOR if attendance else "lodged for"))), had_quorum=True)
    assert decide(ready(data), given).result == result


@pytest.mark.parametrize(
    ("rules", "problem"),
    [
        ({"quorum": {"count": "votes_cast", "at_most": 4}}, "must be a minimum"),
        ({"quorum": {"count": "votes_cast", "fewer_than": 4}}, "must be a minimum"),
        ({"quorum": {"not": FOUR}}, "must be a minimum"),
        ({"quorum": FOUR | {"who": CHAIR}}, "must be a minimum"),
        ({"quorum": FOUR | {"each": "organisation"}, "seats": HOMES}, "must be a minimum"),
        ({"quorum": FOUR | {"by": "size"}}, "must be a minimum"),
        ({"quorum": FOUR | {"count": "for"}}, "cannot be counted here"),
        ({"quorum": FOUR | {"count": "voting"}}, "cannot be counted here"),
        ({"quorum": FOUR | {"count": ["votes_cast", "absent"]}}, "mixes attendance and votes"),
        ({"quorum": present("at_least", "1/2", "votes_cast")}, "cannot be counted here"),
        (ORGANISATIONS | {"quorum": HALF}, "needs each_organisation_at_most"),
    ],
)
def test_any_other_rule_about_votes_is_refused_in_a_quorum(rules, problem):
    with pytest.raises(TermsError) as raised:
        make_terms(**rules)
    assert problem in str(raised.value)


def test_lint_gives_the_numbers_of_a_quorum_that_can_never_be_met():
    (remark,) = (found for found in lint(body(5, quorum=FOUR, seats=OBSERVER)) if found.kind == "quorum-never-met")
    assert (remark.facts["present"], remark.facts["needed"]) == (3, 4)


def test_lint_says_that_a_vote_against_can_make_the_quorum_and_nothing_worse():
    kinds = {remark.kind for remark in lint(body(6, quorum=FOUR), notes=True)}
    assert "against-makes-quorum" in kinds
    assert kinds.isdisjoint({"against-carries", "against-takes-part", "quorum-never-met", "quorum-too-small"})

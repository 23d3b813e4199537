"""Who has the casting vote on a tied ratification, and when it counts."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import Alternate, CastingVote, Choice, MeetingVote, Proxy
from bot.rules.forecast.ratification import RULING_NEEDED, find_casting_seat, ratified_there
from tests.model.counting import PCPG, Roll, count_vote
from tests.rules.small_body import HALF, RULES, SEATS, TEXT
from tests.support.rules.bodies import pcpg
from tests.support.rules.terms_text import parse_terms

TIE = MeetingVote(present=SEATS, against=("union", "owner"), presiding="chair", voted=True, needs_majority=True)
ONE_EACH = {"against": ("owner",), "abstained": ("union",)}


def make_terms(casting="true", rule=RULES[1], union=""):
    text = TEXT.format(rule=rule, quorum=HALF, ballots="", casting=casting, early="", silence="")
    text = text.replace("seat: chair}]", "seat: chair}, {office: vice-chair, seat: vice}]")
    return parse_terms(text.replace("title: Union,", f"title: Union, {union}"))


def cast(choice, seat="chair", **facts):
    return replace(TIE, casting=CastingVote(seat=seat, person="U1", choice=choice), **facts)


@pytest.mark.parametrize(
    ("facts", "seat"),
    [
        ({"against": ("owner",)}, None),
        ({}, "chair"),
        ({"against": SEATS[1:]}, None),
        ({"presiding": "owner"}, "owner"),
        ({"presiding": ""}, "chair"),
        ({"unruled": ("chair",)}, "chair"),
        ({"acting": ("chair",)}, "chair"),
        ({**ONE_EACH, "recused": ("chair",)}, "vice"),
        ({**ONE_EACH, "present": SEATS[1:], "presiding": ""}, "vice"),
        ({**ONE_EACH, "acting": ("chair",), "alternates": (Alternate(seat="chair", recused=True),)}, "vice"),
        ({"against": ("owner",), "recused": ("chair", "vice")}, None),
    ],
)
def test_only_a_tie_has_a_casting_vote_and_it_goes_with_the_chair(facts, seat):
    terms = make_terms("true}\nalternates: {clause: '4', words: x")
    assert find_casting_seat(terms, "ordinary", replace(TIE, **facts)) == seat


def test_proxies_make_a_tie_only_if_a_vote_was_taken():
    terms = make_terms("true}\nproxies: {clause: '4', words: x")
    pairs = zip(SEATS[2:], SEATS[:2], strict=True)
    proxies = tuple(Proxy(grantor=grantor, holder=holder, instruction=Choice.AGAINST) for grantor, holder in pairs)
    vote = MeetingVote(present=SEATS[:2], proxies=proxies)
    assert find_casting_seat(terms, "ordinary", vote) is None
    assert find_casting_seat(terms, "ordinary", replace(vote, voted=True)) == "chair"


@pytest.mark.parametrize("slots", [{"casting": "false"}, {"rule": "{count: for, at_least: 3/4, of: eligible}"}])
def test_a_casting_vote_needs_the_terms_and_completes_no_supermajority(slots):
    assert find_casting_seat(make_terms(**slots), "ordinary", TIE) is None
    assert not ratified_there(make_terms(**slots), "ordinary", cast(Choice.FOR)).met


def test_a_chairs_only_vote_does_not_pass_to_someone_who_voted():
    terms, vote = make_terms("true, only_vote: true"), replace(TIE, **ONE_EACH)
    assert find_casting_seat(terms, "ordinary", vote) == "chair"
    assert find_casting_seat(terms, "ordinary", replace(vote, recused=("chair",))) is None


def test_standing_in_gives_a_non_voting_member_no_casting_vote():
    terms, vote = make_terms(union="votes: false,"), replace(TIE, against=("owner",), abstained=("vice",))
    assert find_casting_seat(terms, "ordinary", vote) == "chair"
    assert find_casting_seat(terms, "ordinary", replace(vote, presiding="union")) is None


@pytest.mark.parametrize(
    ("vote", "is_ratified"),
    [
        (TIE, False),
        (cast(None), False),
        (cast(Choice.FOR), True),
        (cast(Choice.AGAINST), False),
        (cast(Choice.FOR, against=SEATS[1:]), False),
        (cast(Choice.FOR, present=SEATS[1:], **ONE_EACH), False),
        (cast(Choice.FOR, recused=("chair",), **ONE_EACH), False),
        (cast(Choice.FOR, "vice", recused=("chair",), **ONE_EACH), True),
    ],
)
def test_a_tie_is_ratified_only_by_a_casting_vote_from_someone_who_counts(vote, is_ratified):
    assert ratified_there(make_terms(), "ordinary", vote).met is is_ratified
    assert ratified_there(make_terms(), "ordinary", vote, ratified=False).met is not is_ratified


def test_a_casting_vote_waits_for_a_ruling_on_its_holder():
    assert ratified_there(make_terms(), "ordinary", cast(Choice.FOR, unruled=("chair",))).code == RULING_NEEDED


@pytest.mark.parametrize("opposed", range(len(PCPG.voters)))
def test_the_planning_groups_ties_are_those_of_the_reference_model(opposed):
    """Organisations vote, so the tie is among them and not among the people (clause 6)."""
    against, abstained = PCPG.voters[:opposed], PCPG.voters[-1:]
    vote = replace(TIE, present=PCPG.voters, against=against, abstained=abstained, presiding=PCPG.chair)
    votes = {seat: vote.get_choice(seat).value for seat in PCPG.voters}
    expected = count_vote(PCPG, Roll(in_post=set(PCPG.seats), present=set(votes), votes=votes)).result
    assert find_casting_seat(pcpg(), "ordinary", vote) == (PCPG.chair if expected == "tied" else None)
    vote = replace(vote, casting=CastingVote(seat=PCPG.chair, person="U1", choice=Choice.FOR))
    assert ratified_there(pcpg(), "ordinary", vote).met is (expected != "lost")

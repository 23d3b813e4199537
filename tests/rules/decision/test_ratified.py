"""A meeting ratifies as it decides: with its quorum, agreed by all or carried by the share of the same class."""

import pytest

from bot.rules.facts.record import MeetingVote
from bot.rules.forecast.ratification import ratified_there
from tests.rules.small_body import NONE, changed, small
from tests.support.rules.bodies import cluster

SEATS = tuple(seat.id for seat in cluster().seats)


def answer(present, decision_class="financial", *, ratified=True, **said):
    vote = MeetingVote(present=present if isinstance(present, tuple) else SEATS[:present], **said)
    return ratified_there(cluster(), decision_class, vote, ratified=ratified)


@pytest.mark.parametrize("ratified", [True, False])
@pytest.mark.parametrize("decision_class", ["ordinary", "financial", "planned"])
@pytest.mark.parametrize(("present", "met"), [(0, False), (1, False), (5, False), (6, True), (7, True)])
def test_half_of_the_members_are_a_quorum_to_ratify_and_to_refuse(present, met, decision_class, ratified):
    found = answer(present, decision_class, ratified=ratified)
    assert found.met is met
    if not met:
        assert (found.clause, found.facts["present"], found.facts["needed"]) == ("3.1.1", present, 6)


@pytest.mark.parametrize(("acting", "met"), [((), False), (("lead",), True)])
def test_the_lead_or_a_deputy_is_there(acting, met):
    found = answer((*acting, *SEATS[1:9]), acting=acting)
    assert found.met is met
    assert met or found.facts["office"] == "chair"


@pytest.mark.parametrize(
    ("decision_class", "votes_for", "met"),
    [
        *(("ordinary", 6, False), ("ordinary", 7, True), ("ordinary", 8, True)),
        *(("financial", 8, False), ("financial", 9, True), ("financial", 10, True)),
    ],
)
@pytest.mark.parametrize("otherwise", ["against", "abstained"])
def test_where_not_all_agree_the_share_of_its_class_carries_it(decision_class, votes_for, met, otherwise):
    found = answer(votes_for + 1, decision_class, **{otherwise: (SEATS[votes_for],)})
    assert found.met is met
    assert met or (found.clause, found.facts["for"]) == ("3.2.4", votes_for)


def test_a_quorate_meeting_may_refuse_whatever_the_votes():
    assert answer(6, ratified=False).met


@pytest.mark.parametrize(("present", "met"), [(6, False), (7, True)])
def test_whoever_was_recused_makes_no_quorum(present, met):
    assert answer(present, recused=("gp",)).met is met


@pytest.mark.parametrize(("votes_for", "met"), [(8, False), (9, True)])
def test_nor_does_a_recused_member_vote(votes_for, met):
    """Three quarters of eleven are nine; the vote against of somebody recused is none, and spoils no agreement."""
    found = answer(votes_for + 2, recused=("gp",), against=(SEATS[votes_for + 1],))
    assert found.met is met
    assert answer(7, recused=("gp",), against=("gp",)).met


def test_vacant_seats_leave_the_base():
    assert answer(9, against=(SEATS[8],), vacant=SEATS[10:]).met
    assert not answer(9, against=(SEATS[8],), vacant=SEATS[11:]).met


@pytest.mark.parametrize(("present", "met"), [(("chair", "vice"), False), (("chair", "vice", "union"), True)])
def test_where_the_terms_know_no_consensus_there_is_a_vote(present, met):
    """More than half of four."""
    assert ratified_there(small(), "ordinary", MeetingVote(present=present)).met is met


def test_an_empty_room_ratifies_nothing_even_where_no_quorum_is_asked():
    planned = "ratification: {clause: '3', recorded_by: [chair]}\nclasses:\n  - ratification_only: true\n    "
    terms = changed("classes:\n  - ", planned, quorum=NONE)
    assert not ratified_there(terms, "ordinary", MeetingVote(present=())).met
    assert ratified_there(terms, "ordinary", MeetingVote(present=("chair", "vice", "union"))).met


@pytest.mark.parametrize(("present", "code"), [(5, "quorum-heads"), (6, "ruling-needed"), (7, "in-order")])
@pytest.mark.parametrize("ratified", [True, False])
def test_a_quorum_that_hangs_on_a_missing_ruling_waits_for_it(present, code, ratified):
    """Six are a quorum. With the one who declared an interest, five, six and seven were there."""
    found = answer(present, unruled=("gp",), ratified=ratified)
    assert found.code == code
    if code == "ruling-needed":
        assert (found.met, found.clause, found.facts["seats"]) == (False, "3.2.7", ("gp",))


@pytest.mark.parametrize(("votes_for", "code"), [(8, "share"), (9, "ruling-needed"), (10, "in-order")])
def test_so_does_a_vote_that_hangs_on_it(votes_for, code):
    """Nine of twelve with the vote of whoever declared, eight of eleven without, where nine are needed too."""
    assert answer(votes_for + 1, unruled=("gp",), against=(SEATS[votes_for],)).code == code


def test_of_two_missing_rulings_one_can_settle_it():
    """Nine vote for, GP among them, and one against: eight of eleven are too few, eight of ten enough."""
    said = {"present": 10, "against": (SEATS[9],)}
    absent = SEATS[10]
    assert answer(**said, unruled=("gp", absent)).code == "ruling-needed"
    assert answer(**said, unruled=("gp",)).code == "ruling-needed"
    assert answer(**said, unruled=("gp",), recused=(absent,)).code == "in-order"
    assert answer(**said, unruled=(absent,)).code == "in-order"


def test_the_one_vote_against_may_be_that_of_whoever_is_to_be_ruled_on():
    """All others agree, so without it there is consensus; with it, six of seven votes carry nothing."""
    assert answer(7, against=("gp",), unruled=("gp",)).code == "ruling-needed"
    assert answer(7, against=("gp",), recused=("gp",)).met


def test_of_more_rulings_than_can_be_tried_nothing_is_claimed():
    assert answer(12, unruled=SEATS[5:12]).code == "ruling-needed"
    assert answer(12, unruled=SEATS[6:12]).code == "in-order"


@pytest.mark.parametrize(("votes_for", "met"), [(8, False), (9, True)])
@pytest.mark.parametrize("classes", [("ordinary", "financial"), ("financial", "ordinary")])
def test_what_was_said_to_commit_money_is_ratified_by_both_classes(classes, votes_for, met):
    judged, opened = classes
    vote = MeetingVote(present=SEATS, against=SEATS[votes_for:])
    assert ratified_there(cluster(), judged, vote, opened_as=opened).met is met

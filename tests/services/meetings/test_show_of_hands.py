"""A show of hands in the three shipped committees. Expected results are worked out from their terms of reference."""

from dataclasses import replace

import pytest

from bot.services.decisions.objections import Deny, WithdrawObjection, deny, withdraw_objection
from bot.services.votes.recorded_votes import RecordVote, record_vote
from bot.services.votes.show_of_hands import HandsRecorded
from storage.facts import ReceivedBy
from storage.facts.around_meetings import Denies
from tests.model.comparing import compare
from tests.model.counting import CLUSTER_SEATS
from tests.model.product import SECRETARY, find_hands
from tests.services.meetings.helpers.show_of_hands import CCG, COUNCIL, MATTER, OTHER_LEADS, Motion, get_code


@pytest.mark.parametrize(
    ("amount", "in_favour", "result"),
    [(None, 6, "lost"), (None, 7, "carried"), (None, 8, "carried"), (4000, 8, "lost"), (4000, 9, "carried"), (4000, 10, "carried")],
)  # fmt: skip
@pytest.mark.parametrize("others", ["against", "abstain", "none"])
def test_the_cluster_needs_7_of_its_12_or_9_for_spending(amount, in_favour, result, others):
    motion = Motion(amount=amount)
    assert motion.record(motion.enter(**{others: CLUSTER_SEATS[in_favour:]})).result == result
    rest = 12 - in_favour
    assert motion.tally == (result, in_favour, rest * (others == "against"), rest * (others == "abstain"))


@pytest.mark.parametrize(("against", "result"), [(4, "lost"), (3, "tied"), (2, "carried")])
def test_the_planning_group_counts_one_vote_for_each_organisation(against, result):
    motion = Motion("pcpg")
    assert len(motion.list_seats()) == 9  # The Health Board has three of them.
    motion.record(motion.enter(against=OTHER_LEADS[:against], abstain=["head-of-partnerships"]))
    assert motion.tally == (result, 6 - against, against, 1)


@pytest.mark.parametrize(("choice", "result"), [("for", "carried"), ("against", "lost")])
def test_a_tied_show_of_hands_goes_to_the_casting_vote(choice, result):
    life = Motion("pcpg").life
    assert life.show_hands(life.chair, "for", dict.fromkeys(OTHER_LEADS[:3], "against") | {OTHER_LEADS[3]: "none"})
    assert life.give_casting_vote("motion", life.chair, choice)
    compare(life)
    assert life.model.get_result(life.decisions["motion"]) == result


@pytest.mark.parametrize(
    ("most", "exceptions", "result"),
    [
        ("for", {}, "undetermined"),  # It binds both partners, so it waits for a second person.
        ("for", {"against": [CCG]}, "referred"),
        ("for", {"abstain": [CCG]}, "referred"),
        ("for", {"none": [COUNCIL]}, "referred"),
        ("against", {}, "lost"),
    ],
)
def test_the_partners_must_be_unanimous(most, exceptions, result):
    motion = Motion("pmg")
    assert sorted(motion.list_seats()) == [(CCG,), (COUNCIL,)]
    assert motion.record(motion.enter(most, **exceptions)).result == result


def test_a_partners_deputy_without_authority_is_not_listed_and_the_item_is_deferred():
    motion = Motion("pmg", deputies=[CCG], without_authority=[CCG])
    assert motion.list_seats() == [(COUNCIL,)]
    assert motion.record(motion.enter()).result == "deferred"


@pytest.mark.parametrize("is_lead_absent", [True, False])
@pytest.mark.parametrize(("against", "figures"), [(0, (7, 0)), (1, (6, 0)), (2, (6, 1))])
def test_without_its_leads_vote_an_organisation_votes_only_if_its_other_members_agree(is_lead_absent, against, figures):
    lead, others = ["county-director"], ["director-of-planning", "director-of-primary-care"]
    motion = Motion("pcpg", absent=lead if is_lead_absent else [])
    motion.record(motion.enter(against=others[:against], none=[] if is_lead_absent else lead))
    assert motion.tally == ("carried", *figures, 0)


@pytest.mark.parametrize(("absent", "tally"), [([], ("carried", 7, 0, 0)), (["county-director"], ("carried", 6, 0, 0))])
def test_a_members_vote_in_slack_does_not_silence_their_colleagues(absent, tally):
    motion = Motion("pcpg", absent=absent)
    motion.life.vote("against", ["director-of-planning"])
    assert len(motion.list_seats()) == 8 - len(absent)
    motion.record(motion.enter())
    assert motion.tally == tally


def test_the_absent_the_ruled_out_and_those_who_voted_in_slack_are_not_listed():
    motion = Motion(absent=["gp", "dental"], deputies=["nursing"], proxy=("dental", "ahp", "against"))
    motion.rule_out("pharmacy")
    motion.life.vote("against", ["optometry"])
    assert motion.list_seats() == [(seat,) for seat in ("lead", *CLUSTER_SEATS[5:])]
    motion.record(motion.enter())
    assert motion.tally == ("carried", 8, 2, 0)
    ballot = motion.database.read().live_ballot(motion.id, "nursing")
    assert (ballot.cast_by, ballot.capacity) == ("nursing-deputy", "alternate")


@pytest.mark.parametrize(("in_favour", "result"), [(5, "lost"), (6, "carried")])
def test_a_ruling_leaves_6_of_11_needed(in_favour, result):
    motion = Motion()
    motion.rule_out(CLUSTER_SEATS[-1])
    assert motion.record(motion.enter(against=CLUSTER_SEATS[in_favour:])).result == result


@pytest.mark.parametrize(("answer", "result"), [("for", "carried"), ("against", "lost"), ("none", "lost")])
def test_a_free_proxy_needs_its_own_answer_and_can_decide(answer, result):
    motion = Motion(absent=["gp"], proxy=("gp", "dental", None))
    entered = motion.enter(against=CLUSTER_SEATS[7:])
    assert get_code(motion.record(replace(entered, proxies={}))) == "hands-proxy"
    assert motion.ballots == {}
    assert motion.record(replace(entered, proxies={"gp": answer})).result == result


@pytest.mark.parametrize("why", ["absent", "ruled out"])
def test_a_free_proxy_is_not_listed_if_its_holder_cannot_raise_a_hand(why):
    motion = Motion(absent=["gp", "dental"] if why == "absent" else ["gp"], proxy=("gp", "dental", None))
    if why == "ruled out":
        motion.rule_out("dental")
    assert {("gp",), ("dental",)}.isdisjoint(motion.list_seats())


CHANGES = {
    "arrival": lambda motion: motion.mark("gp", "present"),
    "departure": lambda motion: motion.mark("dental", "left"),
    "swap": lambda motion: (motion.mark("gp", "present"), motion.mark("dental", "left")),
    "ruling": lambda motion: motion.rule_out("dental"),
    "vote": lambda motion: motion.life.vote("against", ["dental"]),
}


@pytest.mark.parametrize("change", CHANGES)
def test_nothing_is_recorded_if_the_list_has_changed_since_it_was_shown(change):
    motion = Motion(absent=["gp"])
    entered = motion.enter()
    CHANGES[change](motion)
    before = motion.ballots
    assert get_code(motion.record(entered)) == "hands-changed"
    assert motion.ballots == before
    assert motion.record(motion.enter()).result == "carried"


@pytest.mark.parametrize(
    ("mistake", "code"),
    [
        ({"most": ""}, "hands-most"),
        ({"most": "abstain"}, "hands-most"),
        ({"names_shown": False}, "hands-unseen"),
        ({"exceptions": {"against": ("ahp",), "none": ("ahp",)}}, "hands-twice"),
    ],
)
def test_an_incomplete_form_records_no_one(mistake, code):
    motion = Motion()
    assert get_code(motion.record(replace(motion.enter(), **mistake))) == code
    assert motion.ballots == {}


def test_a_member_or_a_chair_who_is_ruled_out_cannot_record_it():
    motion = Motion()
    assert get_code(motion.record(motion.enter(), "gp")) == "hands-recorder"
    motion.rule_out("lead")
    assert get_code(motion.record(motion.enter())) == "hands-ruled-out"
    assert motion.life.hand_over(MATTER, "gp")
    assert get_code(motion.record(motion.enter())) == "hands-recorder"
    assert motion.record(motion.enter(), "gp").result == "carried"


def test_the_secretary_leaves_the_vote_open_and_a_member_can_still_change_theirs():
    motion = Motion()
    recorded = motion.record(motion.enter(), SECRETARY)
    assert isinstance(recorded, HandsRecorded)
    assert (recorded.votes, recorded.result) == (12, "")
    assert get_code(find_hands(motion.database, motion.id)) == "hands-none"
    by_phone = {"seat": "gp", "choice": "against", "received": ReceivedBy.PHONE, "evidence": "A call"}
    assert (
        get_code(motion.database.run(record_vote, RecordVote, SECRETARY, decision=motion.id, **by_phone))
        == "already-voted"
    )
    motion.life.vote("against", ["gp"])
    assert motion.ballots["gp"] == "against"


def test_a_vote_disputed_before_the_close_is_void_and_is_never_recorded_again():
    motion = Motion()
    motion.record(motion.enter(none=["ahp"]), SECRETARY)
    assert motion.dispute("gp").voided
    assert "gp" not in motion.ballots
    assert motion.list_seats() == [("ahp",)]
    assert motion.record(motion.enter()).result == "", "The Chair must ask the member before closing."


@pytest.mark.parametrize(("in_favour", "is_disputed"), [(7, True), (8, False)])
@pytest.mark.parametrize("seat", ["dental", "gp"])
def test_a_vote_or_proxy_disputed_after_the_close_stops_a_decision_that_needs_it(in_favour, is_disputed, seat):
    motion = Motion(absent=["gp"], proxy=("gp", "dental", None))
    motion.record(motion.enter(against=CLUSTER_SEATS[in_favour:]))
    objected = motion.dispute("dental", seat)
    assert (motion.is_disputed, motion.tally[0]) == (is_disputed, "carried")
    assert [vote.seat for vote in motion.database.read().recorded_votes(motion.id) if vote.disowned] == [seat]
    motion.life.run(withdraw_objection, WithdrawObjection, "dental", decision=motion.id, ballot=objected.ballot)
    assert not motion.is_disputed


@pytest.mark.parametrize(("in_favour", "is_disputed"), [(4, False), (3, True)])
def test_a_hand_recorded_as_an_abstention_may_have_been_against(in_favour, is_disputed):
    """A third vote against would tie with three in favour, but not with four."""
    motion = Motion("pcpg")
    motion.record(motion.enter(against=OTHER_LEADS[:2], abstain=OTHER_LEADS[2 : 7 - in_favour]))
    assert motion.tally == ("carried", in_favour, 2, 5 - in_favour)
    motion.dispute(OTHER_LEADS[2])
    assert motion.is_disputed == is_disputed


def test_the_recorder_cannot_dispute_their_own_vote():
    motion = Motion()
    motion.record(motion.enter(against=CLUSTER_SEATS[7:]))
    assert get_code(motion.dispute("lead")) == "no-recorded-vote"


def test_a_member_recorded_as_not_voting_can_say_that_they_were_against():
    motion = Motion("pcpg")
    motion.record(motion.enter(against=OTHER_LEADS[:2], abstain=OTHER_LEADS[2:3], none=OTHER_LEADS[3:]))
    assert motion.tally == ("carried", 3, 2, 1)
    motion.life.run(deny, Deny, OTHER_LEADS[3], decision=motion.id, said=Denies.AGREEING)
    assert motion.is_disputed

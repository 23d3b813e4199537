"""Eight of the cluster's 12 raise their hands for spending, which needs 9 votes (3.2.4) or a consensus (3.2.1)."""

from dataclasses import replace

import pytest

from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.objections import Deny, deny
from bot.services.decisions.recorded_attendance import counted_as
from bot.services.meetings.motions import PutDecision, put_decision, record_show_of_hands
from bot.services.results.ratification_votes import on_record
from bot.services.results.rules_input import load_facts
from bot.services.votes.show_of_hands import CONSENSUS_FIELD, ConsensusReply, RecordHands
from storage.facts.around_meetings import Denies
from tests.model.life import DECLARED
from tests.model.product import SECRETARY
from tests.services.meetings.helpers.ratification_interests import records
from tests.services.meetings.helpers.ratification_roll import audit, carry, convene, exported_terms
from tests.services.meetings.helpers.show_of_hands import MATTER, Motion, get_code
from tests.support.services.meetings.roll import assert_verifies
from tests.support.services.world import SEATS

UNANSWERED, YES, NO = ConsensusReply


def record(motion, reply, by="lead", **exceptions):
    entered = motion.enter(**exceptions)
    return motion.database.run(
        record_show_of_hands, RecordHands, by, decision=motion.id, entered=entered, consensus=reply
    )


@pytest.mark.parametrize(("reply", "tally"), [(YES, ("carried", 0, 0, 0)), (NO, ("lost", 8, 0, 0))])
def test_a_motion_waits_for_the_answer_and_follows_it(reply, tally):
    motion = Motion(amount=6000, absent=SEATS[8:], deputies=["gp"])
    assert record(motion, UNANSWERED).errors[CONSENSUS_FIELD].facts == {"needed": 9}
    assert motion.ballots == {}
    record(motion, reply)
    assert motion.tally == tally
    tx = motion.database.read()
    assert verify(tx, VerifyQuery(act=tx.act)).problems == ()


def test_a_member_can_dispute_a_consensus_that_the_secretary_recorded():
    motion = Motion(amount=6000, absent=SEATS[8:])
    assert record(motion, YES, SECRETARY).result == "carried"
    tx = motion.database.read()
    assert counted_as(tx, load_facts(tx, tx.decision(motion.id)), "lead").by == SECRETARY
    motion.life.run(deny, Deny, "lead", decision=motion.id, said=Denies.AGREEING)
    assert motion.is_disputed


@pytest.mark.parametrize("obstacle", ["online vote", "no vote", "instructed proxy", "free proxy"])
def test_a_vote_cannot_be_called_a_consensus(obstacle):
    proxy = {"instructed proxy": (SEATS[-1], "gp", "against"), "free proxy": (SEATS[-1], "gp", None)}.get(obstacle)
    motion = Motion(amount=6000, absent=SEATS[8:], proxy=proxy)
    if obstacle == "online vote":
        motion.life.vote("for", ["gp"])
    exceptions = {"no vote": {"none": ["gp"]}, "free proxy": {"against": [SEATS[-1]]}}.get(obstacle, {})
    assert get_code(record(motion, YES, **exceptions)) == "hands-changed"
    assert record(motion, UNANSWERED, **exceptions).result == "lost"


def test_an_ordinary_motion_that_names_a_sum_is_a_consensus_only_once_confirmed():
    motion = Motion(absent=SEATS[6:])
    assert record(motion, UNANSWERED).errors[CONSENSUS_FIELD].facts == {"needed": 7}
    record(motion, NO)
    form = {"title": MATTER, "text": "Accept the £6,000 quote.", "decision_class": "ordinary", "money": "none"}
    item = motion.life.find_item(MATTER).id
    motion.id = motion.life.run(
        put_decision, PutDecision, "lead", item=item, consensus="vote", declared=DECLARED, **form
    ).decision
    assert record(motion, YES).result == "undetermined"


@pytest.mark.parametrize(("reply", "result"), [(YES, "carried"), (NO, "lost")])
async def test_a_ratification_follows_the_answer_under_both_verifiers(world, reply, result):
    decision, meeting = await carry(world)
    await convene(world, meeting, 8)
    assert (await records(world, decision, voted=True)).errors["against"].facts["needed"] == 9
    for ratified in (True, False):
        asked = await records(world, decision, ratified=ratified, voted=True, consensus=UNANSWERED)
        assert asked.errors[CONSENSUS_FIELD].facts == {"needed": 9}
    await records(world, decision, voted=True, consensus=reply)
    answer, terms = await world.look(lambda tx: tx.ratification(decision)), await exported_terms(world)
    assert (answer.ratified, answer.vote.voted, audit(terms, answer.vote)) == (reply is YES, reply is NO, result)
    await assert_verifies(world)
    as_released = replace(answer.vote, voted=True, needs_majority=False)
    assert "needs_majority" not in on_record(as_released)
    assert audit(terms, as_released) == "carried"

"""What holds of one class of decisions alone: who votes on it, and that agreement is sought first."""

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.checks.fields import FieldErrors
from bot.services.votes.recorded_votes import RecordVote, VoteRecorded, record_vote
from storage.facts import ReceivedBy
from tests.services.running.helpers.rules_of_a_class import with_class
from tests.support.databases import new_database
from tests.support.services.world import PEOPLE, SECRETARY, World

SOME = ("lead", "gp", "dental")


@pytest.fixture
async def world(tmp_path):
    world = await World.start(new_database("sqlite", tmp_path))
    await world.people()
    yield world
    await world.store.stop()


async def asked(world, decision):
    return {one["to"] for one in await world.parcels("reminder") if one["decision"] == decision}


async def test_only_those_with_a_vote_in_the_class_are_asked_and_can_vote(world):
    await with_class(world, {"voters": {"seats": [*SOME]}})
    ordinary = await world.opened(decision_class="ordinary", amount="0")
    money = await world.opened(title="Another matter", text="That we buy a van.")
    assert await asked(world, ordinary) == {PEOPLE[seat] for seat in SOME}
    assert await asked(world, money) == {*PEOPLE.values()}
    assert isinstance(await world.vote(ordinary, "nursing"), Refusal)
    await world.votes(ordinary, SOME)
    await world.votes(money, ["nursing"])


async def test_agreement_is_sought_on_that_class_alone(world):
    consensus = {"clause": "3.2.4", "words": "Agreed by all.", "before_a_vote": ["remote"], "block": True}
    await with_class(world, {"consensus": consensus})
    ordinary = await world.opened(decision_class="ordinary", amount="0")
    money = await world.opened(title="Another matter", text="That we buy a van.")
    assert [(await world.brief(one)).consenting for one in (ordinary, money)] == [True, False]


@pytest.mark.parametrize(
    ("choice", "reason", "kept"),
    [(Choice.AGAINST, "", False), (Choice.AGAINST, "No parking.", True), (Choice.FOR, "", True)],
)
async def test_a_vote_that_is_taken_down_needs_its_reason_too(world, choice, reason, kept):
    await with_class(world, {}, ballots={"reasons": ["against"]})
    decision = await world.opened()
    facts = {"seat": "gp", "choice": choice, "received": ReceivedBy.PHONE, "evidence": "Phoned at ten."}
    answer = await world.do(record_vote, RecordVote, SECRETARY, decision=decision, reason=reason, **facts)
    assert isinstance(answer, VoteRecorded if kept else FieldErrors)

"""A disputed decision can be refused, not ratified; and whoever objected by mistake withdraws the objection."""

import json
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.briefs.search import LogQuery
from bot.services.decisions.objections import ObjectionWithdrawn, WithdrawObjection, withdraw_objection
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.signature import Signed
from bot.services.meetings.ratification import Ratified
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.text import words
from bot.views.votes.objections import render_objection
from tests.services.conflicts.helpers.disputes import closed, dispute
from tests.services.conflicts.helpers.unruled_ratification import SIX
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meetings.following import prompted, ratifies, signs, state
from tests.support.services.shown import list_log_lines
from tests.support.services.votes.recording import objects, takes_down
from tests.support.services.world import CHANNEL, MEETING, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused

BY_PHONE = SEATS[8]
WAITS = ("carried", {"signature", "ratification"})


async def withdraws(world, decision, by=BY_PHONE):
    return await world.do(withdraw_objection, WithdrawObjection, PEOPLE.get(by, by), decision=decision)


async def disputed(world):
    """Nine of twelve carried it, one of them by phone, and that member objects."""
    decision = await closed(world, (BY_PHONE,), SEATS[:8])
    await objects(world, decision, BY_PHONE)
    assert not (await dispute(world, decision)).stands
    return decision


async def test_a_meeting_can_refuse_it_and_that_settles_it(either):
    decision = await disputed(either)
    either.now = MEETING
    refused(await ratifies(either, decision), "votes-disputed", "3.2.6")
    assert isinstance(await ratifies(either, decision, ratified=False), Ratified)
    assert await state(either, decision) == ("not-ratified", set())
    found = await dispute(either, decision)
    assert (found.stands, found.refused) == (True, True)
    assert (await either.ask(verify, VerifyQuery)).problems == ()


async def test_the_register_knows_of_the_dispute(world):
    decision = await disputed(world)
    (line,) = await world.ask(list_log_lines, LogQuery, PEOPLE["lead"])
    assert (line.decision.id, line.dispute) == (decision, await dispute(world, decision))
    assert line.dispute.ratifiable


async def test_an_objection_withdrawn_lets_the_decision_go_on(either):
    world = either
    decision = await disputed(world)
    before = await world.parcels("signature-request")
    answer = await withdraws(world, decision)
    assert isinstance(answer, ObjectionWithdrawn)
    assert await dispute(world, decision) is None
    assert await world.parcels("vote-objected") != []
    told = {p["to"] for p in await world.parcels("vote-objected") if p["data"].get("withdrawn")}
    assert told == {CHANNEL, SECRETARY, PEOPLE["lead"]}
    assert [p["to"] for p in before] == [SIGNATORY]
    assert isinstance(await signs(world, decision), Signed)
    world.now = MEETING
    assert isinstance(await ratifies(world, decision), Ratified)
    assert (await world.ask(verify, VerifyQuery)).problems == ()
    (said,) = [one for one in await world.look(lambda tx: tuple(tx.audit(world.body))) if "withdrawn" in one.type]
    assert json.loads(said.bytes)["data"]["ballot"] == answer.ballot


async def test_an_objection_is_withdrawn_once_and_only_by_whoever_made_it(world):
    decision = await disputed(world)
    for who in (SEATS[0], SECRETARY, "lead"):
        refused(await withdraws(world, decision, who), "no-recorded-vote")
    await withdraws(world, decision)
    refused(await withdraws(world, decision), "no-objection")
    await objects(world, decision, BY_PHONE)
    assert not (await dispute(world, decision)).stands


async def test_what_was_void_before_the_close_is_not_brought_back(world):
    decision = await world.opened()
    await takes_down(world, decision, BY_PHONE)
    await objects(world, decision, BY_PHONE)
    await world.close(decision)
    refused(await withdraws(world, decision), "no-objection")


async def test_withdrawing_while_voting_is_open_counts_the_vote_again(world):
    decision = await world.opened()
    await takes_down(world, decision, BY_PHONE)
    (recorded,) = await world.look(lambda tx: tx.ballots(decision))
    await objects(world, decision, BY_PHONE)
    assert "I withdraw my objection" in str(render_objection(await world.brief(decision, PEOPLE[BY_PHONE]), words()))
    assert isinstance(await withdraws(world, decision), ObjectionWithdrawn)
    (restored,) = await world.look(lambda tx: tx.ballots(decision))
    assert (restored.seat, restored.choice) == (BY_PHONE, recorded.choice)
    await world.close(decision)
    assert (await world.ask(verify, VerifyQuery)).problems == ()


async def test_withdrawing_never_replaces_a_vote_that_the_member_has_since_cast(world):
    decision = await world.opened()
    await takes_down(world, decision, BY_PHONE)
    await objects(world, decision, BY_PHONE)
    await world.do(cast_ballot, CastBallot, PEOPLE[BY_PHONE], decision=decision, choice=Choice.ABSTAIN)
    refused(await withdraws(world, decision), "no-objection")
    assert [ballot.choice for ballot in await world.look(lambda tx: tx.ballots(decision))] == [Choice.ABSTAIN]


async def test_an_objection_made_after_a_replacement_was_proposed_can_be_withdrawn(world):
    decision = await closed(world, (BY_PHONE,), SEATS[:8])
    await world.opened(after=decision, date="2026-12-20")
    world.now += timedelta(minutes=1)
    await objects(world, decision, BY_PHONE)
    assert isinstance(await withdraws(world, decision), ObjectionWithdrawn)
    assert await dispute(world, decision) is None


async def test_once_the_matter_is_opened_again_the_objection_stands(either):
    """Else two decisions would hold of it; unless the new one is withdrawn."""
    world = either
    decision = await disputed(world)
    again = await world.opened(after=decision, date="2026-12-20")
    ref = (await world.brief(again)).decision.ref
    assert (await dispute(world, decision)).again == ref
    assert refused(await withdraws(world, decision), "opened-again").facts["ref"] == ref
    await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=again, reason="Not needed")
    assert isinstance(await withdraws(world, decision), ObjectionWithdrawn)


@pytest.mark.parametrize("withdrawn", [True, False])
async def test_after_a_late_ruling_nobody_is_asked_to_sign_what_is_disputed(world, withdrawn):
    """Nine with Dental, whose conflict is unruled, and with the one by phone: undetermined at the close."""
    decision = await world.opened()
    await world.votes(decision, [seat for seat in SEATS if seat not in {"dental", BY_PHONE}][:7])
    conflict = await declare(world, decision, "dental")
    await world.vote(decision, "dental")
    await takes_down(world, decision, BY_PHONE)
    assert (await world.close(decision)).result == "undetermined"
    await objects(world, decision, BY_PHONE)
    await rule(world, conflict, Ruling.TAKE_PART)
    assert await state(world, decision) == WAITS
    assert await world.parcels("signature-request") == []
    if withdrawn:
        await withdraws(world, decision)
        assert [p["to"] for p in await world.parcels("signature-request")] == [SIGNATORY]


async def test_an_answer_that_waited_for_a_ruling_waits_for_the_objection_too(world):
    """All but Dental and one are for, one by phone: carried either way, and disputed once it is disowned."""
    decision = await world.opened()
    await world.votes(decision, [seat for seat in SEATS if seat not in {"dental", BY_PHONE}][:8])
    await takes_down(world, decision, BY_PHONE)
    conflict = await declare(world, decision, "dental")
    assert (await world.close(decision)).result == "carried"
    await prompted(world, MEETING)
    assert (await ratifies(world, decision, present=SIX)).waits
    await objects(world, decision, BY_PHONE)
    world.now += timedelta(days=1)
    await rule(world, conflict, Ruling.TAKE_PART)
    assert await state(world, decision) == WAITS
    await withdraws(world, decision)
    assert await state(world, decision) == ("carried", {"signature"})
    assert (await world.ask(verify, VerifyQuery)).problems == ()

"""A member who proposed spending hears once that it was signed or declined."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import Channel, Ruling
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.proposals import Propose, propose
from bot.services.results.how_reached import list_proposers
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, gathered
from tests.support.services.meetings.following import carried, signs
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import answer, enter_motion, finish_meeting

GP = PEOPLE["gp"]


async def send_proposal(world, by=GP, **facts):
    facts |= {"body": world.body, "title": "Clinic", "text": "That we fund it.", "amount": "£4,000"}
    return accepted(await world.do(propose, Propose, by, **facts)).proposal


async def list_told(world):
    return sorted(message["to"] for message in await world.parcels("signature-given"))


@pytest.mark.parametrize("is_signed", [True, False])
async def test_the_member_whose_proposal_the_chair_started_is_told(world, is_signed):
    decision = await carried(world, proposal=await send_proposal(world))
    accepted(await signs(world, decision, signed=is_signed, reason="" if is_signed else "No cost code"))
    assert await list_told(world) == sorted([GP, LEAD, *([] if is_signed else [CHANNEL])])
    (text,) = await Inbox(world, "signature-given").texts(GP)
    assert ("No cost code" in text) is not is_signed


async def test_the_member_whose_proposal_became_chairs_action_is_told(world):
    action = {"channel": Channel.URGENT, "reason": "It has failed.", "amount": "£4,000", "date": "", "time": ""}
    accepted(await signs(world, await world.opened(proposal=await send_proposal(world), **action)))
    assert await list_told(world) == sorted([GP, LEAD])


async def test_the_member_is_told_although_the_vote_was_started_again(world):
    first = await world.opened(proposal=await send_proposal(world))
    accepted(await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=first, reason="Wrong cost"))
    decision = await carried(world, after=first, if_asked="same")
    accepted(await signs(world, decision))
    assert await list_told(world) == sorted([GP, LEAD])


async def test_a_motions_proposer_is_told_but_not_its_seconder(world):
    meeting = await gathered(world, SEATS)
    spending = {"decision_class": "financial", "amount": "£6,000"}
    motion = await enter_motion(world, meeting, supported_by=(GP, PEOPLE["dental"]), **spending)
    await finish_meeting(world, meeting)
    await answer(world, LEAD, motion)
    accepted(await signs(world, motion))
    assert await list_told(world) == sorted([GP, LEAD])


async def test_a_member_who_started_the_vote_proposed_it_but_a_secretary_did_not(world):
    decision = await world.opened()
    for opener, proposers in ((GP, {GP}), (SECRETARY, set())):
        started = replace(await world.look(lambda tx: tx.decision(decision)), opened_by=opener)
        assert await world.look(lambda tx, started=started: list_proposers(tx, started)) == proposers


async def test_a_confidential_refusal_reaches_the_proposer_once(world):
    decision = await carried(world, proposal=await send_proposal(world), confidential="Staffing")
    accepted(await signs(world, decision, signed=False, reason="No cost code"))
    assert (await list_told(world)).count(GP) == 1


@pytest.mark.parametrize(
    ("confidential", "ruling", "is_told"),
    [("", Ruling.WITHDRAW, True), ("Staffing", Ruling.SPEAK, True), ("Staffing", Ruling.WITHDRAW, False)],
)
async def test_a_barred_proposer_is_told_only_of_what_they_may_read(world, confidential, ruling, is_told):
    decision = await world.opened(proposal=await send_proposal(world), confidential=confidential)
    accepted(await rule(world, await declare(world, decision, "gp"), ruling))
    await world.votes(decision, [seat for seat in SEATS if seat != "gp"])
    await world.close(decision)
    accepted(await signs(world, decision))
    assert (GP in await list_told(world)) is is_told


async def test_a_proposer_who_has_left_is_not_told(world):
    decision = await carried(world, proposal=await send_proposal(world))
    accepted(
        await world.do(end_appointment, EndAppointment, SECRETARY, body=world.body, place="seat:gp", agreed="Left")
    )
    accepted(await signs(world, decision))
    assert await list_told(world) == [LEAD]

"""A member proposes a decision outside a meeting to those who may open one."""

import asyncio

from bot.services.checks.fields import FieldErrors
from bot.services.decisions.opening import start_proposal
from bot.services.decisions.proposals import (
    DeclineProposal,
    ProposalQuery,
    decline,
    proposal_to_open,
    withdraw_proposal,
)
from tests.services.votes.helpers.proposals import GP, LEAD, owed, proposes
from tests.support.services.planning import PCPG, planning_group
from tests.support.services.world import ATTENDING, SECRETARY, refused


async def test_whoever_may_open_it_takes_it_up_and_the_member_hears_of_it(either):
    made = await proposes(either)
    assert made.asked == (LEAD,)
    assert await owed(either) == [(LEAD,)]
    asked = await either.ask(proposal_to_open, ProposalQuery, LEAD, proposal=made.proposal)
    assert (asked.title, asked.amount) == ("A fridge", "900")
    assert await either.ask(proposal_to_open, ProposalQuery, GP, proposal=made.proposal) is None
    opened = await either.open(title="A fridge", text="That we buy a fridge.", amount="900", proposal=made.proposal)
    (told,) = await either.parcels("proposal-answered")
    assert (told["to"], told["data"]["ref"]) == (GP, opened.ref)
    assert await owed(either) == []


async def test_or_declines_with_a_reason_and_once(world):
    made = await proposes(world)
    facts = {"proposal": made.proposal, "reason": "It can wait."}
    refused(await world.do(decline, DeclineProposal, GP, **facts), "no-seat", "2.2")
    assert isinstance(await world.do(decline, DeclineProposal, LEAD, **{**facts, "reason": ""}), FieldErrors)
    await world.do(decline, DeclineProposal, LEAD, **facts)
    (told,) = await world.parcels("proposal-answered")
    assert (told["to"], told["data"]["reason"]) == (GP, "It can wait.")
    refused(await world.do(decline, DeclineProposal, LEAD, **facts), "proposal-answered", "3.2.6")


async def test_two_taps_at_once_start_one_vote(either):
    made = await proposes(either, by=SECRETARY)
    taps = (either.do(start_proposal, ProposalQuery, LEAD, proposal=made.proposal) for _ in range(2))
    results = await asyncio.gather(*taps)
    assert sorted(type(result).__name__ for result in results) == ["Opened", "Refusal"]
    assert len(await either.parcels("proposal-answered")) == 1


async def test_only_the_lead_starts_a_draft_and_only_its_author_withdraws_it(world):
    facts = {"proposal": (await proposes(world, by=SECRETARY)).proposal}
    refused(await world.do(start_proposal, ProposalQuery, SECRETARY, **facts), "may-not-open", "3.2.6")
    refused(await world.do(withdraw_proposal, ProposalQuery, GP, **facts), "not-the-proposer")
    await world.do(withdraw_proposal, ProposalQuery, SECRETARY, **facts)
    refused(await world.do(start_proposal, ProposalQuery, LEAD, **facts), "proposal-answered")
    assert await owed(world) == []


async def test_attendees_cannot_propose_and_no_one_can_if_the_terms_allow_no_vote_between_meetings(world):
    refused(await proposes(world, by=ATTENDING["finance"]), "not-a-member-here", "2.2")
    await planning_group(world)
    refused(await proposes(world, by=PCPG["cluster-lead"]), "channel-not-allowed", "5")

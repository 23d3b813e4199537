"""A request to sign gives the budget and what would be left, and follows both until it is signed."""

import pytest

from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.decisions.signature import Sign, sign
from bot.services.ledger.budgets import OverspendingQuery, read_overspending
from bot.text import words
from bot.views.corrections.screen import render_overview
from bot.views.emails import write_text
from bot.views.votes.explanation import render_modal
from tests.support.services.bodies.budgets import enters
from tests.support.services.corrections.correcting import hold_meeting
from tests.support.services.decisions.spending import carry, start
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import SECRETARY, SIGNATORY

BUDGET, REQUEST = "Cluster money 2026/27", "signature-request"
OTHER = {"title": "Minibus", "text": "That we hire a minibus."}


@pytest.mark.parametrize(("cost", "balance"), [(19_999, "£1 left"), (20_000, "£0 left"), (20_001, "£1 over budget")])
async def test_the_request_and_its_email_give_the_balance(world, cost, balance):
    await enters(world)
    decision = await carry(world, cost)
    (request,) = await Inbox(world, REQUEST).texts(SIGNATORY)
    assert f"{BUDGET}: {balance} after this and all other spending so far." in request
    assert f"{BUDGET}: {balance} after this and all other spending so far." in write_text(
        REQUEST, await world.brief(decision, SIGNATORY), {}, words()
    )


async def test_an_unsigned_request_follows_other_spending_and_the_budget(either):
    budget, inbox = (await enters(either)).budget, Inbox(either, REQUEST)
    await carry(either, 12_000)
    assert "£8,000 left" in (await inbox.texts(SIGNATORY))[0]
    other = await carry(either, 9_000, **OTHER)
    assert "£1,000 over budget" in (await inbox.texts(SIGNATORY))[0]
    await enters(either, adds_to=budget, amount="500")
    assert "£500 over budget" in (await inbox.texts(SIGNATORY))[0]
    await either.do(sign, Sign, SIGNATORY, decision=other, signed=False, reason="No funds.")
    first, declined = await inbox.texts(SIGNATORY)
    assert "£8,500 left" in first
    assert "£500 over budget" in declined, "it can still be signed"


async def test_confidential_spending_is_counted_only_where_the_signatory_alone_reads_it(world):
    await enters(world)
    secret = await carry(world, 17_350, confidential="It names staff.", **OTHER)
    decision, inbox = await carry(world, 5_000), Inbox(world, REQUEST)
    for request in await inbox.texts(SIGNATORY):
        assert (
            "£2,350 over budget after this and all other spending so far. This includes confidential spending."
            in request
        )
    for message in await inbox.messages(SIGNATORY):
        assert "2,350" not in str([message.text, *(block.get("text") for block in message.blocks)])
    email = write_text(REQUEST, await world.brief(decision, SIGNATORY), {}, words())
    assert "£15,000 left after this and all other spending so far. This leaves out any confidential spending." in email
    assert BUDGET not in write_text(REQUEST, await world.brief(secret, SIGNATORY), {}, words())


async def test_spending_in_no_budget_is_pointed_out_once_the_committee_has_one(world):
    await carry(world, 5_000)
    inbox = Inbox(world, REQUEST)
    assert "budget" not in (await inbox.texts(SIGNATORY))[0]
    await enters(world)
    assert "This spending is in no budget." in (await inbox.texts(SIGNATORY))[0]


@pytest.mark.parametrize(("cost", "left"), [("20000", None), ("20001", -100)])
async def test_a_replacement_is_not_counted_on_top_of_what_it_would_replace(world, cost, left):
    await enters(world)
    again = await start(world, amount=cost, after=await carry(world, 15_000))
    balance = await world.ask(read_overspending, OverspendingQuery, LEAD, decision=again)
    assert (balance and balance.left) == left


@pytest.mark.parametrize(("cost", "is_over"), [("20,000", False), ("20,001", True)])
async def test_a_motions_request_has_its_balance_and_a_corrected_cost_is_previewed(world, cost, is_over):
    await enters(world)
    meeting, motion = await hold_meeting(world, is_signed=False)
    assert "£14,000 left after this and all other spending so far." in (await Inbox(world, REQUEST).texts(SIGNATORY))[0]
    form = {"decision": motion, "title": "Clinics", "text": "That we run clinics.", "decision_class": "financial"}
    await world.do(draft_wording, DraftWording, SECRETARY, **form, amount=cost)
    brief = await world.ask(read_correcting, CorrectingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    preview = str(render_overview(brief, words()))
    assert f"£{cost}" in preview
    assert (BUDGET in preview, "£1 over budget after this and all other spending so far." in preview) == (
        is_over,
        is_over,
    )


async def test_the_request_and_the_explanation_each_say_which_balance_they_give(world):
    await enters(world)
    first = await carry(world, 4_000)
    await carry(world, 3_300, **OTHER)
    request = (await Inbox(world, REQUEST).texts(SIGNATORY))[0]
    assert f"{BUDGET}: £12,700 left after this and all other spending so far." in request
    explanation = str(render_modal(await world.brief(first, SIGNATORY), words()))
    assert f"{BUDGET}: £16,000 left after this. That was the balance at the time of the decision." in explanation

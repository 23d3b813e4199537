"""If the text names another amount, the form asks once and accepts the answer. Some answers need a second person."""

import json
from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.registers.registers import decision_lines
from bot.text import words
from bot.views.decisions.card import card
from bot.views.messages import render
from bot.views.papers.workbooks import describe_result
from tests.support.services.corrections.correcting import confirm, save
from tests.support.services.cost_world import banded_terms, with_bands
from tests.support.services.deciding import partners
from tests.support.services.decisions.spending import ask_register
from tests.support.services.meeting_world import HELD, called, gathered, look, put
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, SIGNATORY, refused
from tests.support.services.write_up_world import answer, audit, enter_motion, finish_meeting, get_result

WAITING = ("undetermined", "confirmation")
MINIBUS = {"text": "That we give £2,000 towards the £30,000 minibus.", "amount": "2,000", "decision_class": "small"}
ACTION = {"channel": Channel.URGENT, "reason": "The offer ends today."}
EXAMPLES = [
    ("£2,000 towards the £30,000 minibus", "2,000", "£30,000", 200_000, 7, True),
    ("£500 a month for 12 months", "6,000", "£500", 600_000, 9, False),
    ("£10 each", "240", "£10", 24_000, 7, False),
    ("£4,000 instead of £6,000", "4,000", "£6,000", 400_000, 7, True),
    ("£4,000 instead of £5,000", "4,000", "£5,000", 400_000, 7, False),
    ("£4,000 instead of £5,000.01", "4,000", "£5,000.01", 400_000, 7, True),
    ("£6,000 instead of £19,999.99", "6,000", "£19,999.99", 600_000, 9, False),
    ("£6,000 instead of £20,000", "6,000", "£20,000", 600_000, 9, True),
]
"""The words, the cost, the amount asked about, the cost in pence, the votes needed, and whether a rule is avoided."""


async def list_asked(world):
    return [message["to"] for message in await world.parcels("confirmation-request")]


async def test_a_chairs_action_that_avoids_a_signature_waits_for_a_second_person(world, tmp_path):
    await with_bands(world)
    action = await world.opened(**MINIBUS, **ACTION, money="some")
    assert (await get_result(world, action), await list_asked(world)) == (WAITING, [SECRETARY])
    request = render("confirmation-request", await world.brief(action, SECRETARY), {}, (words(),))
    assert "Cost entered: £2,000, though £30,000 is mentioned" in str(request.blocks)
    shown = str(render("card", await world.brief(action), {}, (words(),)).blocks)
    assert "Do not spend yet" in shown
    assert "Person U32 to confirm the cost that Person U01 entered" in shown
    for other in ("lead", "gp", SIGNATORY):
        refused(await answer(world, other, action), "not-asked-to-confirm")
    await answer(world, SECRETARY, action)
    assert await get_result(world, action) == ("carried",)
    refused(await answer(world, SECRETARY, action, is_correct=False), "nothing-to-confirm")
    assert await audit(world, tmp_path) == ""


async def test_a_refused_cost_leaves_a_chairs_action_without_effect(world, tmp_path):
    await with_bands(world)
    action = await world.opened(**MINIBUS, **ACTION, money="some")
    await answer(world, SECRETARY, action, is_correct=False)
    assert await get_result(world, action) == ("undetermined",)
    assert "The cost was not confirmed" in str(render("card", await world.brief(action), {}, (words(),)).blocks)
    assert [message["to"] for message in await world.parcels("entry-refused")] == [PEOPLE["lead"]]
    items = (await look(world, await called(world, kind="ordinary", date="2026-12-09"))).items
    assert action not in [entry.item.decision for entry in items]
    (line,) = await ask_register(world, decision_lines)
    assert describe_result(line, words()) == "No decision: not confirmed"
    assert await audit(world, tmp_path) == ""


async def test_an_action_that_needs_ratifying_goes_on_the_agenda_for_that_once_its_cost_is_confirmed(world):
    terms = banded_terms()
    terms["channels"]["urgent"]["needs_ratification"] = True
    await with_bands(world, terms)
    action = await world.opened(**MINIBUS, **ACTION, money="some")
    await answer(world, SECRETARY, action)
    items = (await look(world, await called(world, kind="ordinary", date="2026-12-09"))).items
    assert [entry.item.kind for entry in items if entry.item.decision == action] == ["ratification"]


async def test_the_vice_chair_is_asked_before_the_secretary(world):
    terms = banded_terms()
    terms["offices"].append({"office": "vice-chair", "seat": "gp", "clause": "2.1", "words": "A vice-chair"})
    await with_bands(world, terms)
    await world.opened(**MINIBUS, **ACTION, money="some")
    assert await list_asked(world) == [PEOPLE["gp"]]


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda example: example[0])
async def test_the_form_asks_once_and_believes_the_answer(world, example):
    text, amount, named, pence, needed, is_avoided = example
    await with_bands(world)
    form = {"text": f"That we pay {text}.", "amount": amount, "decision_class": "small"}
    for unanswered in ("", "none"):
        ((field, question),) = (await world.open(**form, money=unanswered)).errors.items()
        assert (field, question.code, question.facts) == ("money", "cost-unconfirmed", {"named": named})
    brief = await world.brief(await world.opened(**form, money="some"))
    assert (brief.amount_pence, brief.outlook.needed) == (pence, needed)
    assert "Cost confirmed by Person U01" in str(card(brief, words()).blocks)
    form |= {"title": "Another", "text": f"Give {text}.", "money": "some"}
    agreed = await put(world, await gathered(world), consensus="agreed", **form, if_asked="different")
    holds = await world.look(lambda tx: tx.entries_of(world.body, "slack:entry:to-confirm"))
    reasons = [json.loads(event.bytes)["data"]["why"] for event in holds]
    is_signed_for = brief.terms.decision_class(brief.decision.judged_as).needs_signature
    assert reasons == (["cost"] if is_avoided else [] if is_signed_for else ["spending"])
    assert (await get_result(world, agreed.decision) == WAITING) is bool(reasons)


async def test_a_consensus_is_confirmed_by_another_member_who_was_present(world, tmp_path):
    await with_bands(world)
    motion = (await put(world, await gathered(world), consensus="agreed", money="some", **MINIBUS)).decision
    refused(await answer(world, "lead", motion), "not-asked-to-confirm")
    await answer(world, "gp", motion)
    assert await get_result(world, motion) == ("carried",)
    assert "Cost confirmed by Person U01" in str(render("result", await world.brief(motion), {}, (words(),)).blocks)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("days", "result"), [(0, ("carried",)), (2, WAITING)])
async def test_a_show_of_hands_waits_only_if_it_is_written_up_afterwards(world, days, result):
    await with_bands(world)
    meeting = await gathered(world, SEATS[1:])
    world.now = HELD + timedelta(days=days, minutes=1)
    quote = {"text": "That we note the £6,000 quote.", "money": "none"}
    assert await get_result(world, await enter_motion(world, meeting, by=PEOPLE["lead"], **quote)) == result


async def test_a_committee_with_no_spending_type_is_asked_too(world):
    await partners(world)
    kind = await world.look(lambda tx: next(iter(tx.terms(tx.body(world.body).terms).classes)))
    form = {"by": "U61", "text": "Pay £20,000 for the hub.", "decision_class": kind, "date": "2026-12-15"}
    assert (await world.open(**form, amount="")).errors["money"].facts == {"named": "£20,000"}
    assert (await world.open(**form, amount="", money="some")).errors["amount"].code == "amount-missing"
    assert (await world.open(**form, amount="2,000")).errors["money"].code == "cost-unconfirmed"
    assert (await world.brief(await world.opened(**form, amount="", money="none"))).amount_pence == 0
    assert (await world.brief(await world.opened(**form, amount="20,000"))).decision.cost_confirmed_by is None


async def test_a_corrected_cost_that_cannot_be_used_is_an_error_on_its_field(world):
    _, motion = await hold_motion(world)
    for amount, code in (("lots", "amount-not-a-number"), ("-5", "amount-negative"), ("€500", "amount-other-currency")):
        form = {**MINIBUS, "decision": motion, "title": "Minibus", "amount": amount}
        errors = (await world.do(draft_wording, DraftWording, SECRETARY, **form)).errors
        assert {field: error.code for field, error in errors.items()} == {"amount": code}


async def hold_motion(world):
    """Carry £600 by 8 votes to 4, and close the meeting."""
    await with_bands(world)
    meeting = await gathered(world, SEATS[1:])
    motion = await enter_motion(world, meeting, 0, SEATS[8:], PEOPLE["lead"], amount="600", decision_class="small")
    await finish_meeting(world, meeting)
    assert (await answer(world, "gp", motion)).refs
    return meeting, motion


async def test_new_wording_that_names_a_larger_amount_is_asked_about_and_confirmed(world):
    meeting, motion = await hold_motion(world)
    form = {**MINIBUS, "decision": motion, "title": "Minibus", "amount": "600"}
    assert (await world.do(draft_wording, DraftWording, SECRETARY, **form)).errors["money"].code == "cost-unconfirmed"
    await world.do(draft_wording, DraftWording, SECRETARY, **form, money="some")
    assert (await save(world, meeting)).is_waiting


@pytest.mark.parametrize(("amount", "result"), [("5,000", "carried"), ("5,000.01", "lost")])
async def test_a_corrected_cost_is_counted_under_its_own_rule(world, tmp_path, amount, result):
    meeting, motion = await hold_motion(world)
    form = {**MINIBUS, "decision": motion, "title": "Minibus", "amount": amount, "money": "some"}
    await world.do(draft_wording, DraftWording, SECRETARY, **form)
    await save(world, meeting)
    await confirm(world, meeting)
    brief = await world.brief(motion)
    assert (brief.outcome.result, brief.decision.cost_confirmed_by) == (result, SECRETARY)
    assert await audit(world, tmp_path) == ""

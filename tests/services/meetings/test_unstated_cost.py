"""A motion whose cost was not stated is carried, but authorises nothing until a correction gives the cost."""

from datetime import timedelta

import pytest

from bot.demo.simulator import SlackSimulator
from bot.documents.model.kept import said_in
from bot.jobs.periodic import sweep
from bot.rules.facts.findings import Result
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.decisions.costs import is_not_stated
from bot.services.decisions.signature import Sign, sign
from bot.services.ledger.spending import find_spending_status, list_commitments
from bot.services.results.status import read_status
from bot.text import words
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.status import describe_status
from bot.views.papers import minute_results, workbooks
from bot.views.papers.codes import classify_permission
from bot.views.papers.minutes import minutes
from tests.simulation.agreement import AgreementCheck
from tests.support.services import meeting_world as m
from tests.support.services.corrections.correcting import confirm, hold_meeting, list_told, save
from tests.support.services.cost_world import with_bands
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, SECRETARY, SIGNATORY, refused
from tests.support.services.write_up_world import audit, enter_motion, finish_meeting, get_result

SCALES = {"title": "Scales", "text": "That medical scales be bought."}
UNSTATED = {**SCALES, "decision_class": "financial", "amount": "not stated"}


async def get_status(world, motion):
    """Return the state and permission, after checking that the card and the record agree on them."""
    card = (await world.brief(motion)).status
    stored = await world.look(lambda tx: read_status(tx, tx.decision(motion)))
    assert (card.state, card.may_act, card.steps) == (stored.state, stored.may_act, stored.steps)
    return card.state.value, card.may_act.value


async def count_committed(world, motion):
    return await world.look(lambda tx: sum(line.pence for line in list_commitments(tx, [tx.decision(motion)])))


async def agree_scales(world):
    await world.adopt(meetings=())
    meeting = await m.gathered(world)
    motion = accepted(await m.put(world, meeting, SECRETARY, consensus="agreed", **UNSTATED)).decision
    return meeting, motion


async def reword(world, meeting, motion, **form):
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, decision=motion, **{**UNSTATED, **form}))
    return accepted(await save(world, meeting)).is_waiting


def test_what_can_be_typed():
    typed = ("not stated", " Cost  not stated. ", "TBC", words("cy").say("cost-not-stated"), "“heb ei nodi”")
    assert all(map(is_not_stated, typed))
    assert not any(map(is_not_stated, ("", "0", "none", "900 tbc", "cost")))


async def test_it_is_minuted_as_agreed_and_no_one_is_asked_to_sign(world, tmp_path):
    meeting, motion = await agree_scales(world)
    assert (await world.brief(motion)).status.steps == ()
    await finish_meeting(world, meeting)
    assert await get_result(world, motion) == ("carried",)
    assert await get_status(world, motion) == ("unauthorised", "stop")
    brief = await world.brief(motion)
    status = "Carried, but no spending is authorised. Cost not stated."
    assert describe_status(brief.status, words()) == f"{status} Do not spend."
    assert NextSteps(brief, brief.outcome, words()).list_sentences()[1].startswith("The cost was not stated.")
    minuted = said_in(minutes(await m.look(world, meeting, m.LEAD), words()))
    assert (minuted.count("Cost not stated, so no sum was authorised"), minuted.count("authorised")) == (2, 2)
    assert "No spending decisions" not in minuted
    assert await world.parcels("signature-request") == []
    refused(await world.do(sign, Sign, SIGNATORY, decision=motion, signed=True), "no-signature-wanted")
    assert await count_committed(world, motion) == 0
    assert await audit(world, tmp_path) == ""

    def drop_mark(log):
        del next(entry for entry in log if entry["type"] == "slack:decision:opened")["data"]["lacks_cost"]

    assert "not counted under the rule for the cost" in await audit(world, tmp_path, drop_mark)


async def test_the_check_of_agreement_compares_its_minutes_with_the_card(world, monkeypatch):
    meeting, _ = await agree_scales(world)
    await finish_meeting(world, meeting)
    check = AgreementCheck(world.store, SlackSimulator())
    assert await check.list_problems() == []
    monkeypatch.setattr(minute_results, "_LABELS", {Result.CARRIED: "not-carried"})
    problems = [problem.partition(" (")[0] for problem in await check.list_problems()]
    assert "disagrees with the card: the draft minutes, does not say that it was carried" in problems


async def test_the_financial_log_lists_it_as_not_to_be_paid(world):
    meeting, _ = await agree_scales(world)
    await finish_meeting(world, meeting)
    log = await world.ask(document, DocumentQuery, SECRETARY, document=Document.LOG, body=world.body)
    (entry,) = log.about.lines
    assert (entry.pence, classify_permission(entry.line)) == (0, "no")
    assert workbooks.status(entry.line, words()) == "Carried, but no spending is authorised"


async def test_a_confirmed_correction_gives_the_cost_and_then_it_is_signed(world, tmp_path):
    meeting, motion = await agree_scales(world)
    await finish_meeting(world, meeting)
    assert await reword(world, meeting, motion, text="That baby scales be bought.")
    accepted(await confirm(world, meeting))
    assert await get_status(world, motion) == ("unauthorised", "stop")
    assert await reword(world, meeting, motion, amount="£900")
    assert await get_status(world, motion) == ("confirmation", "not-yet")
    assert SIGNATORY not in await list_told(world, "result-corrected")
    accepted(await confirm(world, meeting))
    assert await get_status(world, motion) == ("not-final", "once-signed")
    assert await list_told(world, "signature-request") == [SIGNATORY]
    accepted(await world.do(sign, Sign, SIGNATORY, decision=motion, signed=True))
    assert await get_status(world, motion) == ("final", "yes")
    assert await count_committed(world, motion) == 90_000
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(
    ("amount", "status"),
    [("4,999.99", ("final", "yes")), ("5,000", ("final", "yes")), ("5,000.01", ("not-carried", "no"))],
)
async def test_the_corrected_cost_must_meet_its_own_rule(world, tmp_path, amount, status):
    """Eight of 12 vote for it. Spending needs 7, or 9 over £5,000."""
    await with_bands(world)
    meeting = await m.gathered(world, SEATS[1:])
    motion = await enter_motion(
        world, meeting, against=SEATS[8:], is_in_slack=False, **UNSTATED | {"decision_class": "small"}
    )
    await finish_meeting(world, meeting)
    assert await get_status(world, motion) == ("unauthorised", "stop")
    assert await reword(world, meeting, motion, decision_class="small", amount=amount)
    accepted(await confirm(world, meeting))
    assert await get_status(world, motion) == status
    assert await audit(world, tmp_path) == ""


async def test_a_signed_cost_that_is_corrected_to_not_stated_stops_the_spending(world, tmp_path):
    meeting, motion = await hold_meeting(world)
    assert await reword(world, meeting, motion)
    accepted(await confirm(world, meeting))
    assert await get_status(world, motion) == ("unauthorised", "stop")
    assert SIGNATORY in await list_told(world, "result-corrected", stage="corrected")
    assert (await world.look(lambda tx: find_spending_status(tx, tx.decision(motion)))).held == 600_000
    assert await audit(world, tmp_path) == ""


async def test_rescinding_it_does_not_ask_what_was_spent(world):
    meeting, motion = await agree_scales(world)
    world.now += timedelta(minutes=1)
    rescission = {"title": "No scales", "text": "That we drop that.", "replaces": motion, "rescinds": True}
    accepted(await m.put(world, meeting, consensus="agreed", **rescission))
    assert await get_status(world, motion) == ("rescinded", "stop")
    assert not (await world.look(lambda tx: find_spending_status(tx, tx.decision(motion)))).needs_amount


async def test_a_new_decision_can_give_the_cost(world):
    meeting, motion = await agree_scales(world)
    await finish_meeting(world, meeting)
    vote = await world.opened(**SCALES, amount="900", after=motion, date="2026-12-11")
    await world.votes(vote, SEATS)
    world.now += timedelta(days=9)
    await sweep(world.store)
    assert await get_status(world, motion) == ("replaced", "stop")
    assert await count_committed(world, vote) == 90_000


async def test_it_is_refused_where_no_correction_could_follow_or_spending_would_be_lost(world):
    meeting = await m.gathered(world)

    def get_errors(result):
        return {field: finding.code for field, finding in result.errors.items()}

    assert get_errors(await m.put(world, meeting, **UNSTATED)) == {"amount": "amount-before-online-vote"}
    assert get_errors(await world.open(**UNSTATED, date="2026-12-11")) == {"amount": "amount-not-a-number"}
    ordinary = UNSTATED | {"decision_class": "ordinary"}
    assert get_errors(await m.put(world, meeting, consensus="agreed", **ordinary)) == {"class": "class-has-no-money"}
    spent = accepted(await m.put(world, meeting, consensus="agreed", **UNSTATED | {"amount": "900"})).decision
    again = await m.put(world, meeting, consensus="agreed", replaces=spent, **UNSTATED)
    assert get_errors(again) == {"amount": "class-replaces-spending"}


async def test_a_later_vote_that_gives_the_cost_is_asked_about_the_motion(world):
    meeting, motion = await agree_scales(world)
    await finish_meeting(world, meeting)
    matter = await world.look(lambda tx: tx.decision(motion).matter)
    (question,) = (await world.open(**SCALES, amount="3000", date="2026-12-11", can_ask=True)).errors
    assert matter in question

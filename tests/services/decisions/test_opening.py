from datetime import UTC, datetime

import pytest

from bot.rules.facts.record import Channel
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.opening import (
    Opened,
    WithdrawDecision,
    Withdrawn,
    electorate_digest,
    text_digest,
    withdraw_decision,
)
from storage.facts import DecisionState
from tests.support.services.world import ATTENDING, CHANNEL, DEADLINE, PEOPLE, SECRETARY, STRANGER, refused


async def test_the_lead_opens_a_remote_financial_decision_and_everything_is_frozen(world):
    answer = await world.open()
    assert isinstance(answer, Opened)
    assert answer.ref == "cluster-2026-1"
    decision = await world.look(lambda tx: tx.decision(answer.decision))
    assert decision.state is DecisionState.OPEN
    assert decision.amount_pence == 1_250_000
    assert decision.closes_at == DEADLINE
    assert (decision.closes_as_entered, decision.zone) == ("2026-12-01T17:00", "Europe/London")
    electorate = await world.look(lambda tx: tx.electorate(answer.decision))
    assert {e.seat: e.person for e in electorate} == PEOPLE
    assert decision.text_sha == text_digest(decision)
    assert decision.electorate_sha == electorate_digest(electorate)
    assert [p["to"] for p in await world.parcels("card")] == [CHANNEL]
    assert (await world.events())[-1] == "slack:decision:opened"


async def test_a_successor_after_the_opening_does_not_change_the_electorate_and_casts_the_uncast_ballot(world):
    decision = await world.opened()
    before = await world.look(lambda tx: tx.electorate(decision))
    await world.store.run(lambda tx, _: tx.appoint(world.body, "gp", "U41"), OpenDecisionLike(world.act("U00", "")))
    assert await world.look(lambda tx: tx.electorate(decision)) == before
    refused(await world.vote(decision, "gp"), "seat-left", "2.2")
    assert (await world.vote(decision, "U41")).seat == "gp"


@pytest.mark.parametrize(
    ("who", "code", "clause"),
    [
        (PEOPLE["gp"], "may-not-open", "3.2.6"),
        (ATTENDING["finance"], "may-not-open", "3.2.6"),
        (SECRETARY, "may-not-open", "3.2.6"),
        (STRANGER, "no-seat", "2.2"),
    ],
)
async def test_nobody_but_the_lead_opens_one_remotely(world, who, code, clause):
    before, events = await world.rows(), await world.events()
    refused(await world.open(by=who), code, clause)
    assert await world.rows() == before
    assert (await world.events())[len(events) :] == ["slack:decision:refused"]
    assert [p["to"] for p in await world.parcels("refusal")] == [who]


async def test_a_title_that_names_a_person_in_slacks_way_is_kept_as_plain_words(world):
    decision = await world.opened(title="<@U01> pay\u202e now", text="<@U01> & co")
    kept = await world.look(lambda tx: tx.decision(decision))
    assert (kept.title, kept.text) == ("<@U01> pay now", "<@U01> & co")


async def test_the_openers_own_zone_is_meant_when_none_is_named(world):
    decision = await world.opened(date="2027-06-01", time="17:00", zone="")
    kept = await world.look(lambda tx: tx.decision(decision))
    assert kept.closes_at == datetime(2027, 6, 1, 16, 0, tzinfo=UTC)


async def test_an_urgent_decision_is_the_leads_alone_and_closes_at_once(world):
    answer = await world.open(channel=Channel.URGENT, reason="The vaccine fridge has failed", date="", time="")
    assert isinstance(answer, Opened)
    decision = await world.look(lambda tx: tx.decision(answer.decision))
    assert decision.state is DecisionState.CLOSED
    assert decision.outcome.result == "carried"
    assert [p["to"] for p in await world.parcels("signature-request")] == ["U31"]


async def test_an_urgent_decision_needs_its_reason_at_the_field(world):
    answer = await world.open(channel=Channel.URGENT, reason=" ", date="", time="")
    assert isinstance(answer, FieldErrors)
    assert answer.errors["reason"].clause == "3.2.8"


async def test_withdrawing_is_final_announced_and_only_for_who_opened_it(world):
    decision = await world.opened()
    await world.vote(decision, "gp")
    facts = {"decision": decision, "reason": "Costs have changed"}
    refused(await world.do(withdraw_decision, WithdrawDecision, PEOPLE["gp"], **facts), "not-the-opener", "3.2.6")
    empty = await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=decision, reason=" ")
    assert isinstance(empty, FieldErrors)
    assert isinstance(await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], **facts), Withdrawn)
    refused(await world.vote(decision, "gp"), "decision-withdrawn")
    assert (await world.close(decision)).state == "withdrawn"
    refused(await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], **facts), "decision-withdrawn")
    assert [p["to"] for p in await world.parcels("withdrawn")] == [CHANNEL, PEOPLE["gp"]]
    assert not await world.parcels("result")


async def test_a_decision_is_not_withdrawn_between_its_deadline_and_its_close(world):
    decision = await world.opened()
    world.now = DEADLINE
    facts = {"decision": decision, "reason": "It looks lost"}
    refused(await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], **facts), "decision-closed")


async def test_what_the_plan_has_agreed_needs_its_line_and_then_ratification_and_the_signatory(world):
    decision = await world.opened(decision_class="planned", plan_line="IMTP 4.2: wound care")
    closed = await world.close(decision)
    assert (closed.result, set(closed.waiting_for)) == ("carried", {"ratification", "signature"})


class OpenDecisionLike:
    def __init__(self, act):
        self.act = act

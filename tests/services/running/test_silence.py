"""Silence carries nothing unless members had the terms' shortest period, with the proposal delivered and Quorate up.

The cluster gives members at least a day to call a vote on planned spending.
"""

from datetime import timedelta
from unittest.mock import AsyncMock

import pytest

from bot.jobs import periodic
from bot.rules.facts.findings import Waiting
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.decisions.signature import Sign, Signed, sign
from bot.services.decisions.spending_flags import SayMoney, TakeMoneyBack, say_money, take_money_back
from bot.services.votes.consensus import AnswerConsensus, answer_consensus
from storage.facts import DecisionState, Person, PersonKind, Said
from tests.services.running.helpers.around_votes import DAY, PLAIN, VETO, carried
from tests.support.services.alternates import naming
from tests.support.services.deciding import TALKS, adopt
from tests.support.services.inbox import Inbox
from tests.support.services.meetings.roll import assert_verifies
from tests.support.services.running.own_terms import at, stored, where
from tests.support.services.world import (
    CHANNEL,
    COLLEAGUE,
    DEADLINE,
    PEOPLE,
    SEATS,
    SECRETARY,
    SIGNATORY,
    START,
    TEAM,
    terms_data,
)

SECOND, MINUTE, HOUR = timedelta(seconds=1), timedelta(minutes=1), timedelta(hours=1)
PLANNED = {"decision_class": "planned", "plan_line": "IMTP 4.2", "amount": "£6,000"}
LATE = "The proposal did not reach every member in time."
DOWN = "Members had too little time to respond, because Quorate was unavailable."
GP = PEOPLE["gp"]


@pytest.fixture(autouse=True)
def _real_deliveries(request):
    request.getfixturevalue("either" if "either" in request.fixturenames else "world").is_delivered_at_once = False


async def deliver(world, moment, *, but=()):
    """Send everything that is due at a moment, except to some recipients, whose messages fail."""
    world.now = max(world.now, moment)
    while claimed := await world.store.claim(100, world.now, 60):
        for message in claimed:
            if message.to in but:
                await world.store.dead_letter(message, "refused")
            else:
                await world.store.mark_sent(message, "D1", "1.0")


async def beat(world, moment, context=None):
    world.store._engine.clock = lambda _link: world.now
    world.now = moment
    await periodic.record_heartbeat(world.store, context)


async def go_down(world, start, end, monkeypatch):
    """Record one outage. The heartbeats of a running server are left out afterwards."""
    await beat(world, start)
    await beat(world, end)
    monkeypatch.setattr(periodic, "record_heartbeat", AsyncMock())


async def use_email(world, person):
    known = Person(team=TEAM, id=person, name="Gwen", kind=PersonKind.OUTSIDE)
    await world.do(remember_person, RememberPerson, person, person=known)


async def is_still_open(world, decision, moment=DEADLINE):
    await at(world, moment)
    return (await stored(world, decision)).state is DecisionState.OPEN


async def test_spending_that_no_one_was_sent_goes_to_a_vote_with_a_fresh_period(either):
    decision = await either.opened(**PLANNED)
    assert await is_still_open(either, decision)
    assert await either.parcels("signature-request") == []
    assert (await stored(either, decision)).closes_at == DEADLINE + 8 * DAY  # It first had 7 days and 8 hours.
    inbox = Inbox(either, "vote-opened", "vote-asked")
    for reader in (CHANNEL, GP):
        (text,) = await inbox.texts(reader)
        assert LATE in text
    await either.votes(decision, SEATS[:9])
    assert not await is_still_open(either, decision, DEADLINE + 8 * DAY)
    assert (await stored(either, decision)).outcome.votes_for == 9
    assert len(await either.parcels("signature-request")) == 1
    await assert_verifies(either)


@pytest.mark.parametrize(("left", "is_called"), [(DAY - SECOND, True), (DAY, False), (DAY + SECOND, False)])
async def test_a_late_card_must_leave_the_shortest_period(world, left, is_called):
    decision = await world.opened(**PLANNED)
    await deliver(world, DEADLINE - left)
    assert await is_still_open(world, decision) is is_called


@pytest.mark.parametrize(("delay", "is_called"), [(5 * MINUTE - SECOND, False), (5 * MINUTE, True)])
async def test_the_usual_delay_calls_no_vote_even_in_the_shortest_period(world, delay, is_called):
    world.now = DEADLINE - DAY - timedelta.resolution
    decision = await world.opened(**PLANNED)
    await deliver(world, world.now + delay)
    assert await is_still_open(world, decision) is is_called


@pytest.mark.parametrize(("left", "is_called"), [(DAY - SECOND, True), (DAY, False), (6 * DAY, False)])
async def test_downtime_calls_a_vote_only_if_it_leaves_less_than_the_shortest_period(either, left, is_called):
    decision = await either.opened(**PLANNED)
    await deliver(either, START + HOUR)
    await beat(either, START + HOUR + left)
    assert await is_still_open(either, decision, DEADLINE + HOUR) is is_called
    assert [DOWN in text for text in await Inbox(either, "vote-asked").texts(GP)] == [True] * is_called


async def test_an_outage_that_delayed_the_card_is_not_counted_twice(world, monkeypatch):
    decision = await world.opened(**PLANNED)
    await go_down(world, START + SECOND, START + 5 * DAY, monkeypatch)
    await deliver(world, START + 5 * DAY)
    assert not await is_still_open(world, decision)


@pytest.mark.parametrize(("failed", "is_called"), [((), False), ((GP,), True), ((PEOPLE["dental"],), False)])
async def test_a_member_by_email_depends_on_their_own_message(world, failed, is_called):
    await use_email(world, GP)
    decision = await world.opened(**PLANNED)
    assert [message["to"] for message in await world.parcels("vote-asked")] == [GP]
    await deliver(world, START, but=failed)
    assert await is_still_open(world, decision) is is_called


async def go_away(world):
    cover = await naming.name(world, by="gp", scope="period", last="2026-12-31")
    await naming.answer(world, cover)
    return cover


@pytest.mark.parametrize(("failed", "is_called"), [((), False), ((COLLEAGUE,), True)])
async def test_a_deputy_by_email_who_takes_over_is_sent_the_spending_once(world, failed, is_called):
    await use_email(world, COLLEAGUE)
    decision = await world.opened(**PLANNED)
    await deliver(world, START)
    await go_away(world)
    assert [row["kind"] for row in await world.parcels() if row["to"] == COLLEAGUE].count("alternate-answered") == 1
    assert await world.parcels("vote-asked") == []
    await deliver(world, START + HOUR, but=failed)
    assert await is_still_open(world, decision) is is_called


async def test_a_deputy_by_email_is_told_that_they_can_call_a_vote(world):
    await use_email(world, COLLEAGUE)
    await world.opened(**PLANNED)
    await go_away(world)
    (text,) = await Inbox(world, "alternate-answered").texts(COLLEAGUE)
    assert "Any member can call a vote until Tue 1 Dec, 5pm" in text


@pytest.mark.parametrize(("failed", "is_called"), [((), False), ((GP,), True)])
async def test_a_member_by_email_who_comes_back_is_sent_the_spending(world, failed, is_called):
    await use_email(world, GP)
    cover = await go_away(world)
    decision = await world.opened(**PLANNED)
    await deliver(world, START)
    await naming.end(world, cover, by="gp")
    assert [message["to"] for message in await world.parcels("vote-asked")] == [GP]
    await deliver(world, START + HOUR, but=failed)
    assert await is_still_open(world, decision) is is_called


@pytest.mark.parametrize(("failed", "is_called"), [((), False), ((COLLEAGUE,), True)])
async def test_a_new_member_by_email_is_sent_the_spending(world, failed, is_called):
    await use_email(world, COLLEAGUE)
    decision = await world.opened(**PLANNED)
    await deliver(world, START)
    await world.do(appoint, Appoint, SECRETARY, body=world.body, place="seat:gp", person=COLLEAGUE, agreed="Minute 3")
    assert [message["to"] for message in await world.parcels("vote-asked")] == [COLLEAGUE]
    await deliver(world, START + HOUR, but=failed)
    assert await is_still_open(world, decision) is is_called


async def test_a_member_by_email_is_told_that_they_can_call_a_vote(world):
    await use_email(world, GP)
    await world.opened(**PLANNED)
    inbox = Inbox(world, "vote-asked")
    (text,) = await inbox.texts(GP)
    assert "Any member can call a vote until Tue 1 Dec, 5pm" in text
    assert "has been called" not in text


@pytest.mark.parametrize(("has_voted", "is_called"), [(False, True), (True, False)])
async def test_a_confidential_card_does_not_serve_a_silent_member(world, has_voted, is_called):
    decision = await world.opened(**PLANNED, confidential="A tender")
    await deliver(world, START, but=[GP])
    await world.votes(decision, ["gp"] * has_voted)
    assert await is_still_open(world, decision) is is_called


async def test_a_called_vote_verifies_after_a_withdrawn_report_of_spending(world):
    decision = await world.opened(**PLANNED)
    await world.do(say_money, SayMoney, GP, decision=decision, reason="Not in the plan.")
    await world.do(take_money_back, TakeMoneyBack, GP, decision=decision)
    assert await is_still_open(world, decision)
    await assert_verifies(world)


@pytest.mark.parametrize(("agreed", "is_down", "is_called"), [(7, True, True), (7, False, False), (1, True, False)])
async def test_a_consensus_goes_to_a_vote_if_others_had_no_time_to_object(world, agreed, is_down, is_called):
    await where(world, consensus={"before_a_vote": ["remote"]}, remote={"open_for": {"at_least_days": 1}})
    decision = await world.opened(**PLAIN)
    await deliver(world, START)
    for seat in SEATS[:agreed]:
        await world.do(answer_consensus, AnswerConsensus, PEOPLE[seat], decision=decision, answer=Said.AGREE)
    await beat(world, START + HOUR if is_down else DEADLINE - MINUTE)
    assert await is_still_open(world, decision) is is_called
    if is_called:
        (text,) = await Inbox(world, "vote-opened").texts(TALKS)
        assert DOWN in text
        assert "Earlier responses don’t count as votes." in text
        await world.votes(decision, SEATS[:7])
        await world.close(decision, DEADLINE + 8 * DAY)
        assert (await stored(world, decision)).outcome.votes_for == 7
    await assert_verifies(world)


async def test_silence_as_assent_waits_until_members_have_had_its_period(world):
    terms = terms_data()
    lazy = {"id": "lazy", "title": "Lazy", "financial": False, "silence": {"after_days": 3}}
    rules = {"quorum": {"none": {"clause": "6"}}, "vote": {"clause": "6", "rule": {"count": "against", "at_most": 0}}}
    terms["classes"].append(lazy | rules)
    await adopt(world, terms, seats=PEOPLE)
    decision = await world.opened(**PLAIN | {"decision_class": "lazy"})
    assert await is_still_open(world, decision)
    assert (await stored(world, decision)).closes_at == DEADLINE + 3 * DAY
    assert await is_still_open(world, decision, DEADLINE + 3 * DAY)
    texts = await Inbox(world, "vote-asked").texts(GP)
    assert LATE in texts[-1]
    assert "The deadline has been extended." in texts[-1]
    assert not await is_still_open(world, decision, DEADLINE + 6 * DAY)
    assert (await stored(world, decision)).outcome.result == "carried"
    await assert_verifies(world)


async def can_be_vetoed(world, decision, moment):
    await at(world, moment)
    return Waiting.SIGNATURE in (await world.brief(decision)).outcome.waiting_for


async def test_a_veto_period_runs_from_the_delivery_of_the_request(world, monkeypatch):
    monkeypatch.setattr(periodic, "record_heartbeat", AsyncMock())
    await where(world, signature=VETO)
    decision = await carried(world)
    assert await can_be_vetoed(world, decision, DEADLINE + 10 * DAY)
    await deliver(world, DEADLINE + 12 * DAY)
    assert await can_be_vetoed(world, decision, DEADLINE + 22 * DAY - HOUR)
    assert not await can_be_vetoed(world, decision, DEADLINE + 22 * DAY)
    await assert_verifies(world)


async def test_a_signatory_gets_back_the_time_that_an_outage_took(world):
    await where(world, signature=VETO)
    await beat(world, DEADLINE - 8 * DAY)
    decision = await carried(world)
    await deliver(world, DEADLINE)
    assert await can_be_vetoed(world, decision, DEADLINE + 11 * DAY)
    assert (await stored(world, decision)).veto_until == DEADLINE + 21 * DAY
    assert isinstance(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=False, reason="No."), Signed)

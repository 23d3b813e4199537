"""When a loss is accepted, people get time to give lost votes and answers again."""

from __future__ import annotations

import io
from datetime import UTC, datetime, timedelta

import pytest

from bot.evidence.bundle import BundleQuery, bundled
from bot.evidence.verifier.main import verify
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Choice
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.decisions.signature import Sign, sign
from bot.services.record.restored import DEADLINE_MOVED, AcceptLoss, Freeze, LossAccepted, freeze
from bot.services.restore.acceptance import accept_loss
from bot.services.votes.calling import CallVote, VoteCalled, call_vote
from storage.facts import DecisionState
from tests.services.running.helpers.around_votes import DAY, LEAD, PLAIN, TICK, VETO, carried, says_money
from tests.support.services.deciding import TALKS
from tests.support.services.running.own_terms import at, read, stored, verified, where
from tests.support.services.world import DEADLINE, PEOPLE, SEATS, SIGNATORY
from tests.support.tiers import SERVICE_DATABASES

world = pytest.fixture(verified, params=SERVICE_DATABASES, name="world")
THURSDAY = datetime(2026, 12, 3, 10, tzinfo=UTC)
"""Two days after the deadline. Three working days later is Tuesday 8 December."""
TUESDAY = DEADLINE + 7 * DAY


async def restore(world, accepted_at):
    """Hold the committee as a restore does, with jobs running before and after the loss is accepted."""
    await world.do(freeze, Freeze, "", request="", body=world.body, missing=3)
    await at(world, accepted_at - TICK)
    assert isinstance(await world.do(accept_loss, AcceptLoss, LEAD, body=world.body), LossAccepted)
    await at(world, accepted_at)


async def check_evidence(world):
    bundle, output = await world.ask(bundled, BundleQuery, body=world.body), io.StringIO()
    assert verify(io.BytesIO(bundle), (), None, (), output) == 0, output.getvalue()


async def test_an_overdue_vote_stays_open_and_lost_votes_can_be_cast_again(world):
    await where(world)
    decision = await world.opened()
    await world.votes(decision, SEATS[:5])
    await restore(world, THURSDAY)
    await world.do(accept_loss, AcceptLoss, LEAD, body=world.body)
    assert (await world.events()).count(DEADLINE_MOVED) == 1

    (notice,) = await world.parcels("restore-deadline")
    assert notice["to"] == TALKS
    assert "Tue 8 Dec 2026, 5pm" in (await read(world, "restore-deadline", decision, **notice["data"])).text
    card = (await read(world, "card", decision)).text
    assert ("Tue 8 Dec 2026, 5pm" in card, "not quorate" in card) == (True, False)
    asked = await world.parcels("vote-asked")
    assert sorted(message["to"] for message in asked) == sorted(PEOPLE.values())
    for seat, advice in (("gp", "Check your vote"), ("medicines", "give it again")):
        text = (await read(world, "vote-asked", decision, PEOPLE[seat], **asked[0]["data"])).text
        assert ("Tue 8 Dec 2026, 5pm" in text, advice in text) == (True, True)

    await world.votes(decision, SEATS[5:9])
    await at(world, TUESDAY)
    outcome = (await stored(world, decision)).outcome
    assert (outcome.result, outcome.votes_for) == (Result.CARRIED, 9)
    await check_evidence(world)


@pytest.mark.parametrize(("off", "days"), [(-TICK, 0), (0 * TICK, 0), (TICK, 1)])
async def test_a_deadline_moves_if_less_than_three_working_days_are_left(world, off, days):
    await where(world)
    decision = await world.opened()
    await restore(world, datetime(2026, 11, 26, 17, tzinfo=UTC) + off)
    assert (await stored(world, decision)).closes_at == DEADLINE + days * DAY
    assert len(await world.parcels("restore-deadline")) == days


@pytest.mark.parametrize(("off", "moves"), [(-TICK, True), (0 * TICK, False), (TICK, False)])
async def test_a_deadline_that_the_backup_had_reached_stays(world, off, moves):
    await where(world)
    decision = await world.opened()
    await world.do(freeze, Freeze, "", request="", body=world.body, missing=3, since=DEADLINE + off)
    await restore(world, THURSDAY)
    assert (await stored(world, decision)).state is (DecisionState.OPEN if moves else DecisionState.CLOSED)


@pytest.mark.parametrize(
    ("open_for", "date", "deadline"),
    [
        ({"at_least_days": 1, "at_most_days": 2}, "2026-11-25", THURSDAY + 2 * DAY),
        ({"at_least_days": 7}, "2026-12-01", DEADLINE + 9 * DAY),
    ],
)
async def test_the_shortest_and_longest_periods_count_from_the_acceptance(world, open_for, date, deadline):
    await where(world, remote={"open_for": open_for})
    decision = await world.opened(date=date)
    await restore(world, THURSDAY)
    assert (await stored(world, decision)).closes_at == deadline
    await at(world, deadline)
    await check_evidence(world)


async def test_silence_is_consent_only_after_its_whole_period_again(world):
    await where(world, ordinary={"silence": {"after_days": 7, "clause": "8"}})
    decision = await world.opened(**PLAIN)
    await restore(world, THURSDAY)
    assert (await stored(world, decision)).closes_at == DEADLINE + 9 * DAY


async def test_a_lost_call_for_a_vote_on_planned_spending_can_be_made_again(world):
    await where(world)
    decision = await world.opened(decision_class="planned", plan_line="IMTP 4.2")
    await restore(world, THURSDAY)
    assert {message["to"] for message in await world.parcels("vote-asked")} == set(PEOPLE.values())
    assert isinstance(await world.do(call_vote, CallVote, PEOPLE["gp"], decision=decision), VoteCalled)


async def test_a_vote_said_to_commit_money_verifies_and_keeps_its_extension_for_a_missed_quorum(world):
    await where(world, quorum={"missed": {"then": "extended", "days": 7, "clause": "6"}})
    first, second = await world.opened(**PLAIN), await world.opened(**PLAIN | {"title": "Roof", "text": "Fix it."})
    for decision in (first, second):
        await says_money(world, decision)
    await restore(world, THURSDAY)
    await world.votes(first, SEATS)
    await at(world, TUESDAY)
    assert [(await stored(world, decision)).closes_at for decision in (first, second)] == [TUESDAY, TUESDAY + 7 * DAY]


async def test_only_a_vote_started_after_the_restore_closes_early(world):
    await where(world, remote={"early_close": {"when": "all-answered", "clause": "8"}})
    old = await world.opened()
    await restore(world, world.now + DAY)
    new = await world.opened(**PLAIN | {"title": "Saturdays"})
    for decision in (old, new):
        await world.votes(decision, SEATS)
    await at(world, world.now + timedelta(hours=1))
    assert [(await stored(world, decision)).state.value for decision in (old, new)] == ["open", "closed"]


@pytest.mark.parametrize(("off", "moves"), [(-TICK, False), (0 * TICK, False), (TICK, True), (20 * DAY, True)])
async def test_a_lost_casting_vote_can_be_given_again(world, off, moves):
    await where(world, tie={"casting_vote": True, "clause": "8"})
    decision = await world.opened(**PLAIN)
    await world.votes(decision, SEATS[:6])
    await world.votes(decision, SEATS[6:], Choice.AGAINST)
    await at(world, DEADLINE)
    lapses = (await stored(world, decision)).casting_until
    await restore(world, datetime(2026, 12, 4, tzinfo=UTC) + off)
    assert ((await stored(world, decision)).casting_until > lapses) is moves
    notices = await world.parcels("restore-deadline")
    assert [notice["to"] for notice in notices] == [LEAD] * moves
    if off == TICK:
        assert "by Fri 11 Dec" in (await read(world, "restore-deadline", decision, LEAD, **notices[0]["data"])).text
    given = await world.do(give_casting_vote, GiveCastingVote, LEAD, decision=decision, choice=Choice.FOR)
    assert given.result is Result.CARRIED
    await check_evidence(world)


@pytest.mark.parametrize(("off", "moves"), [(-TICK, False), (0 * TICK, False), (TICK, True), (20 * DAY, True)])
async def test_a_lost_veto_can_be_given_again(world, off, moves):
    await where(world, signature=VETO)
    decision = await carried(world)
    await restore(world, TUESDAY + off)
    assert (await stored(world, decision)).veto_until == (TUESDAY + off if moves else DEADLINE) + 10 * DAY
    assert [notice["to"] for notice in await world.parcels("restore-deadline")] == [SIGNATORY] * moves
    await world.do(sign, Sign, SIGNATORY, decision=decision, signed=False, reason="Not in the plan.")
    assert (await world.brief(decision)).outcome.result is Result.VETOED
    await check_evidence(world)

"""When a loss is accepted, open votes are withdrawn, and people get time to give lost answers again."""

import io
from datetime import UTC, datetime, timedelta

import pytest

from bot.evidence.bundle import BundleQuery, bundled
from bot.evidence.verifier.main import verify
from bot.rules.facts.findings import Refusal, Result
from bot.rules.facts.record import Choice
from bot.rules.terms.titles import elsewhere_of
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.decisions.opening import Opened, WithdrawDecision, withdraw_decision
from bot.services.decisions.signature import Sign, sign
from bot.services.restore.acceptance import AlreadyRestarted, RestartVote, accept_loss, read_questions, restart_vote
from bot.services.shared_writes.restored_bodies import (
    BACKUP_RESTORED,
    DEADLINE_MOVED,
    RESTORED,
    AcceptLoss,
    Freeze,
    LossAccepted,
    freeze,
)
from storage.facts import DecisionState
from tests.services.running.helpers.around_votes import DAY, LEAD, PLAIN, TICK, VETO, carried
from tests.support.services.deciding import TALKS
from tests.support.services.running.own_terms import at, read, stored, verified, where
from tests.support.services.world import DEADLINE, PEOPLE, SEATS, SIGNATORY, Query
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


async def restart(world, decision, who=LEAD):
    opened = await world.do(restart_vote, RestartVote, who, decision=decision)
    assert isinstance(opened, Opened), opened
    return await stored(world, opened.decision)


async def test_an_overdue_vote_is_withdrawn_and_starts_again_once_with_no_votes(world):
    await where(world)
    decision = await world.opened()
    await world.votes(decision, SEATS[:9])
    await restore(world, THURSDAY)
    await world.do(accept_loss, AcceptLoss, LEAD, body=world.body)

    old = await stored(world, decision)
    assert (old.state, await world.parcels("signature-request")) == (DecisionState.WITHDRAWN, [])
    assert {notice["to"] for notice in await world.parcels("withdrawn")} == {TALKS, *map(PEOPLE.get, SEATS[1:9])}
    assert LEAD in [request["to"] for request in await world.parcels("restore-restart")]
    assert isinstance(await world.do(restart_vote, RestartVote, PEOPLE["gp"], decision=decision), Refusal)

    new = await restart(world, decision)
    same = ("title", "text", "amount_pence", "decision_class", "matter")
    assert [getattr(new, name) for name in same] == [getattr(old, name) for name in same]
    assert timedelta() <= (new.closes_at - new.opened_at) - (old.closes_at - old.opened_at) < DAY
    assert await world.do(restart_vote, RestartVote, LEAD, decision=decision) == AlreadyRestarted(ref=new.ref)
    await world.votes(new.id, SEATS[:8])
    await world.votes(new.id, SEATS[8:], Choice.AGAINST)
    await at(world, new.closes_at)
    assert (await stored(world, new.id)).outcome.votes_for == 8
    await check_evidence(world)


@pytest.mark.parametrize(
    ("rules", "form"),
    [
        ({"remote": {"open_for": {"at_least_days": 1, "at_most_days": 2}}}, {"date": "2026-11-25"}),
        ({"remote": {"open_for": {"at_least_days": 7}}}, {"date": "2026-12-01"}),
        ({"ordinary": {"silence": {"after_days": 7, "clause": "8"}}}, PLAIN),
        ({}, {"decision_class": "planned", "plan_line": "IMTP 4.2"}),
        ({}, {"confidential": "Staffing", "elsewhere": "cy", "title_there": "Gorchuddion"}),
        ({}, {"text": "That we pay a deposit on the £90,000 van.", "money": "some"}),
    ],
)
async def test_each_type_of_vote_starts_again_with_one_tap(world, rules, form):
    await where(world, **rules)
    old = await stored(world, await world.opened(**form))
    await restore(world, THURSDAY)
    new = await restart(world, old.id)
    assert (new.text_sha, new.confidential, new.plan_line) == (old.text_sha, old.confidential, old.plan_line)
    assert elsewhere_of(new.title) == elsewhere_of(old.title)
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=new.id, reason="Not needed")
    assert (await stored(world, new.id)).state is DecisionState.WITHDRAWN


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


async def test_a_vote_that_an_earlier_release_continued_still_closes_reads_and_verifies(world):
    await where(world)
    decision = await world.opened()
    await world.votes(decision, SEATS[:9])

    def continue_as_before(tx, _):
        tx.log(world.body, RESTORED, {"until": world.now.isoformat()})
        tx.update_decision(decision, closes_at=TUESDAY)
        moved = {"ref": "cluster-2026-1", "was": DEADLINE.isoformat(), "closes_at": TUESDAY.isoformat()}
        tx.log(world.body, DEADLINE_MOVED, moved, decision=decision)

    await world.do(continue_as_before, Query, LEAD)
    notice = await read(world, "restore-deadline", decision, what="closes_at", until=TUESDAY.isoformat())
    assert "The deadline is now Tue 8 Dec 2026, 5pm" in notice.text
    await at(world, TUESDAY)
    assert (await stored(world, decision)).outcome.result is Result.CARRIED
    await check_evidence(world)


@pytest.mark.parametrize(("more", "is_asked"), [({}, True), ({"applied": True}, False)])
async def test_a_hold_from_an_earlier_release_gets_the_form_because_no_bar_was_kept(world, more, is_asked):
    await where(world)
    await world.do(freeze, Freeze, "", request="", body=world.body, missing=3)
    facts = {"until": world.now.isoformat(), "complete": True, "events": 3, **more}
    await world.do(lambda tx, _: tx.log(world.body, BACKUP_RESTORED, facts), Query, "")
    assert (await world.ask(read_questions, AcceptLoss, LEAD, body=world.body) is not None) is is_asked

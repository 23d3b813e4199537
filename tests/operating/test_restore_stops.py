"""After a restore, lost bars, withdrawals and refusals apply, and other changed decisions wait for an officer."""

import io
from contextlib import asynccontextmanager
from datetime import timedelta
from itertools import count

import pytest

from bot.evidence.bundle import BundleQuery, bundled
from bot.evidence.verifier.main import verify
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.alternates.stand_ins import NameVoteStandIn, name_vote_stand_in
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, declare_on_item
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.signature import Sign, sign
from bot.services.participants.confidentiality import can_read_decision, can_read_item
from bot.services.restore.acceptance import (
    ConfirmRestored,
    RestartVote,
    accept_loss,
    confirm_restored,
    read_questions,
    restart_vote,
)
from bot.services.results.status import State
from bot.services.results.write_ups import SPENDING_NOTICE
from bot.services.shared_writes.restored_bodies import AcceptLoss, LossAnswers
from tests.operating.helpers.restore_changes import open_world
from tests.support.databases import new_database
from tests.support.operating.restoring import Database
from tests.support.services.alternates import naming
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.conflicts.lifting import list_barred, rule_out
from tests.support.services.meeting_world import called, put
from tests.support.services.meetings.following import ratifies
from tests.support.services.meetings.proxy_world import DENTIST, GP, instruct, plan, plan_ratification, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, MEETING, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused

pytestmark = pytest.mark.e2e
LEAD = PEOPLE["lead"]
ACTION = {"channel": Channel.URGENT, "reason": "It has failed.", "amount": "£3,000", "date": "", "time": ""}


@pytest.fixture
def database(tmp_path):
    return Database(new_database("sqlite", tmp_path), tmp_path)


@asynccontextmanager
async def restored(database, before, *, is_lost=False):
    """Restore the backup, and yield the committee on hold. At the end, its auditor's file must verify."""
    await database.restore(is_lost=is_lost)
    async with open_world(database) as world:
        latest = max(row["ready_at"] for row in database.rows("outbox", "ready_at"))
        world.body, world.now, world.requests = before.body, max(before.now, latest) + timedelta(hours=1), count(1000)
        yield world
        bundle, output = await world.ask(bundled, BundleQuery, body=world.body), io.StringIO()
        assert verify(io.BytesIO(bundle), (), None, (), output) == 0, output.getvalue()


async def accept(world, who=LEAD, **answers):
    return await world.do(accept_loss, AcceptLoss, who, body=world.body, answers=LossAnswers(**answers))


async def restart(world, decision):
    return accepted(await world.do(restart_vote, RestartVote, LEAD, decision=decision)).decision


async def can_read(world, decision, person):
    return await world.look(lambda tx: can_read_decision(tx, tx.decision(decision), person))


async def read_status(world, decision):
    return (await world.brief(decision)).status


async def test_a_conflicted_chair_and_a_deputy_stay_barred_from_a_confidential_vote_that_starts_again(database):
    async with open_world(database) as before:
        await before.adopt()
        accepted(await naming.answer(before, await naming.name(before)))
        decision = await before.opened(confidential="Tender")
        await database.back_up()
        accepted(await rule(before, await declare(before, decision, COLLEAGUE)))
        accepted(await rule(before, await declare(before, decision, "lead"), who=SECRETARY))

    async with restored(database, before) as world:
        assert [await can_read(world, decision, person) for person in (LEAD, COLLEAGUE, GP)] == [False, False, True]
        accepted(await accept(world))
        again = await restart(world, decision)
        assert [await can_read(world, again, person) for person in (LEAD, COLLEAGUE, GP)] == [False, False, True]
        votes = [await world.vote(again, person) for person in (LEAD, COLLEAGUE, GP)]
        assert [hasattr(vote, "finding") for vote in votes] == [True, True, False]


async def test_a_bar_applies_to_a_matter_whose_only_vote_had_closed_and_leaves_its_count(database):
    async with open_world(database) as before:
        await before.adopt()
        decision = await before.opened(confidential="Tender")
        await before.votes(decision, SEATS, Choice.AGAINST)  # So no agenda has it to ratify.
        await before.close(decision)
        await database.back_up()
        later = await before.opened(after=decision, confidential="Tender", amount="£5,000", date="2026-12-15")
        accepted(await rule(before, await declare(before, later, "gp")))
        assert not await can_read(before, decision, GP)

    async with restored(database, before) as world:
        accepted(await accept(world))
        assert [await can_read(world, decision, person) for person in (GP, DENTIST)] == [False, True]
        assert await world.look(lambda tx: (tx.conflicts(decision), tx.conflicts_of(world.body))) == ((), ())
        again = await world.opened(after=decision, confidential="Tender", amount="£5,000", date="2026-12-15")
        assert not await can_read(world, again, GP)
        assert [hasattr(await world.vote(again, person), "finding") for person in (GP, DENTIST)] == [True, False]


async def test_a_bar_on_an_item_sets_aside_an_instructed_proxy_vote_and_an_open_motion_is_withdrawn(database):
    async with open_world(database) as before:
        await before.adopt()
        meeting, item, other = await plan(before)
        accepted(await instruct(before, meeting, {item: "for"}))
        await start(before, meeting, 9)
        await database.back_up()
        await rule_out(before, item, DENTIST)
        motion = accepted(await put(before, meeting, item=other)).decision
        database.backup, first = database.backup.with_name("later.backup"), database.backup
        await database.back_up()

    async with restored(database, before, is_lost=True) as world:
        accepted(await accept(world))
        assert (await read_status(world, motion)).state is State.WITHDRAWN
        assert await world.parcels("restore-restart") == []
    database.backup = first
    async with restored(database, before) as world:
        assert await list_barred(world, item) == {DENTIST}
        accepted(await accept(world))
        motion = accepted(await put(world, meeting, item=item)).decision
        assert await world.look(lambda tx: [ballot.seat for ballot in tx.ballots(motion)]) == []
        assert await world.look(lambda tx: [entry.ruling for entry in tx.conflicts(motion)]) == [Ruling.WITHDRAW]


async def test_a_withdrawn_vote_is_not_offered_again_and_a_refusal_to_sign_stands(database):
    async with open_world(database) as before:
        await before.adopt()
        vote, action = await before.opened(), await before.opened(title="Boiler", text="That we mend it.", **ACTION)
        await database.back_up()
        accepted(await before.do(withdraw_decision, WithdrawDecision, LEAD, decision=vote, reason="Not needed"))
        accepted(await before.do(sign, Sign, SIGNATORY, decision=action, signed=False, reason="Under warranty"))

    async with restored(database, before) as world:
        assert [(await read_status(world, ident)).state for ident in (vote, action)] == [
            State.WITHDRAWN,
            State.DECLINED,
        ]
        accepted(await accept(world))
        assert await world.parcels("restore-restart") + await world.parcels("restore-check") == []


@pytest.mark.parametrize("ratified", [False, True])
async def test_a_refusal_to_ratify_stands_and_a_lost_ratification_waits_for_an_officer(database, ratified):
    async with open_world(database) as before:
        await before.adopt()
        decision, _, _ = await plan_ratification(before)
        await database.back_up()
        before.now = MEETING + timedelta(hours=1)
        accepted(await ratifies(before, decision, ratified=ratified, against=() if ratified else SEATS[:9], note="No"))
        assert (await read_status(before, decision)).state is (State.FINAL if ratified else State.NOT_RATIFIED)

    async with restored(database, before) as world:
        status = await read_status(world, decision)
        assert (status.state, status.allows_action) == (State.CONFIRMATION if ratified else State.NOT_RATIFIED, False)
        accepted(await accept(world))
        assert {row["to"] for row in await world.parcels("restore-check")} == ({LEAD, SECRETARY} if ratified else set())


async def test_restoring_twice_still_stops_a_changed_decision_and_warns_the_signatory(database):
    async with open_world(database) as before:
        await before.adopt()
        action = await before.opened(title="Boiler", text="That we mend it.", **ACTION)
        await database.back_up()
        accepted(await before.do(sign, Sign, SIGNATORY, decision=action, signed=True))
    await database.restore()

    async with restored(database, before) as world:
        assert SIGNATORY in [row["to"] for row in await world.parcels("restore-notice")]
        accepted(await accept(world))
        assert {row["to"] for row in await world.parcels("restore-check")} == {LEAD, SECRETARY}


async def test_a_decision_that_was_voted_on_again_is_stopped_until_an_officer_with_no_interest_confirms(database):
    async with open_world(database) as before:
        await before.adopt()
        await called(before, date="2027-02-10")
        decision = await before.opened()
        accepted(await before.do(name_vote_stand_in, NameVoteStandIn, LEAD, decision=decision, person=GP))
        accepted(await rule(before, await declare(before, decision, "lead"), who=SECRETARY))
        await before.votes(decision, SEATS[1:])
        await before.close(decision)
        accepted(await before.do(sign, Sign, SIGNATORY, decision=decision, signed=True))
        await database.back_up()
        cheaper = await before.opened(after=decision, amount="£5,000", date="2026-12-15")
        await before.votes(cheaper, SEATS[1:], Choice.AGAINST)
        await before.close(cheaper, before.now + timedelta(days=14))

    async with restored(database, before) as world:
        assert not (await read_status(world, decision)).allows_action
        stops = [row["to"] for row in await world.parcels(SPENDING_NOTICE)]
        assert stops.count(SIGNATORY) == 1
        accepted(await accept(world))
        assert [row["to"] for row in await world.parcels("restore-check")] == [SECRETARY]
        refused(await world.do(confirm_restored, ConfirmRestored, GP, decision=decision), "not-in-charge")
        refused(await world.do(confirm_restored, ConfirmRestored, LEAD, decision=decision), "restore-interest")
        assert not (await read_status(world, decision)).allows_action
        accepted(await world.do(confirm_restored, ConfirmRestored, SECRETARY, decision=decision))
        assert (await read_status(world, decision)).allows_action
        assert [row["to"] for row in await world.parcels(SPENDING_NOTICE)].count(SIGNATORY) == 2


@pytest.mark.parametrize("is_item_kept", [True, False], ids=["on an item in the backup", "on a lost item"])
async def test_an_officer_whose_lost_declaration_awaits_a_ruling_cannot_confirm(database, is_item_kept):
    async with open_world(database) as before:
        await before.adopt(meetings=())
        decision = await before.opened()
        await before.votes(decision, SEATS)
        await before.close(decision)
        if is_item_kept:
            await called(before, date="2027-02-10")
        await database.back_up()
        if not is_item_kept:
            await called(before, date="2027-02-10")
        accepted(await before.do(sign, Sign, SIGNATORY, decision=decision, signed=True))
        (item,) = await before.look(lambda tx: tx.matter_items(tx.decision(decision).matter))
        interest = {"item": item.id, "kind": "financial", "nature": "My practice gets the money"}
        accepted(await before.do(declare_on_item, DeclareOnItem, LEAD, **interest))

    async with restored(database, before) as world:
        accepted(await accept(world))
        refused(await world.do(confirm_restored, ConfirmRestored, LEAD, decision=decision), "restore-interest")
        accepted(await world.do(confirm_restored, ConfirmRestored, SECRETARY, decision=decision))
        assert (await world.brief(decision)).outcome.votes_for == 12
        if not is_item_kept:
            await called(world, date="2027-02-10")
        assert {row["to"] for row in await world.parcels("item-ruling")} == {SECRETARY}


async def test_without_the_old_database_the_answers_are_checked_and_applied(database):
    async with open_world(database) as before:
        await before.adopt()
        _, item, other = await plan(before)
        actions = [
            await before.opened(title=name, text=f"That we pay for {name}.", **ACTION) for name in ("Gas", "Ink")
        ]
        for action in actions:
            accepted(await before.do(sign, Sign, SIGNATORY, decision=action, signed=True))
        await database.back_up()

    async with restored(database, before, is_lost=True) as world:
        assert await world.ask(read_questions, AcceptLoss, GP, body=world.body) is None
        for wrong in (
            {"bars": ((item, SIGNATORY, Ruling.WITHDRAW),)},
            {"bars": ((item, GP, Ruling.WITHDRAW), (item, GP, Ruling.SPEAK))},
            {"hidden": (other,)},
            {"withdrawn": (item,)},
        ):
            assert isinstance(await accept(world, **wrong), FieldErrors)
        assert database.held_teams()
        answers = {"bars": ((item, GP, Ruling.WITHDRAW),), "hidden": (item,), "reason": "Tender"}
        accepted(await accept(world, withdrawn=(actions[0],), changed=(actions[1],), **answers))

        assert await world.look(lambda tx: [can_read_item(tx, tx.item(item), who) for who in (GP, DENTIST)]) == [
            False,
            True,
        ]
        assert [(await read_status(world, action)).state for action in actions] == [State.WITHDRAWN, State.CONFIRMATION]
        refused(await accept(world, SECRETARY, changed=(actions[0],)), "restore-accepted")


async def test_a_chair_who_had_to_withdraw_cannot_ease_that_by_accepting_a_loss(database):
    async with open_world(database) as before:
        await before.adopt()
        decision = await before.opened(confidential="Tender")
        accepted(await rule(before, await declare(before, decision, "lead"), who=SECRETARY))
        await database.back_up()

    async with restored(database, before, is_lost=True) as world:
        answer = await accept(world, bars=((decision, LEAD, Ruling.SPEAK),))
        accepted(await accept(world))
        assert not await can_read(world, await restart(world, decision), LEAD)
        assert [error.code for error in answer.errors.values()] == ["restore-interest"]


async def test_an_absent_leads_deputy_can_start_a_vote_again(database):
    async with open_world(database) as before:
        await before.adopt()
        decision = await before.opened()
        accepted(await naming.answer(before, await naming.name(before, by="lead", scope="open")))
        await database.back_up()

    async with restored(database, before, is_lost=True) as world:
        accepted(await accept(world, SECRETARY))
        accepted(await world.do(restart_vote, RestartVote, COLLEAGUE, decision=decision))

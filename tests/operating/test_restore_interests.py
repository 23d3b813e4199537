"""A restore keeps the bar that its backup has, and tells those whose later changes it lost."""

from itertools import count

import pytest

from bot.services.alternates.stand_ins import NameVoteStandIn, name_vote_stand_in
from bot.services.restore.acceptance import accept_loss
from bot.services.shared_writes.restored_bodies import AcceptLoss
from tests.operating.helpers.restore_changes import open_world, read_notices
from tests.support.databases import new_database
from tests.support.operating.restoring import Database
from tests.support.services.conflicts.lifting import defer_and_close, erase, list_barred, rule_out, sit
from tests.support.services.corrections.correcting import LEAD, confirm, correct
from tests.support.services.inbox import Inbox
from tests.support.services.meetings.proxy_world import GP, NURSE
from tests.support.services.secrecy.months import accepted

pytestmark = pytest.mark.e2e


async def resume(world, database, body):
    world.body, world.now = body, max(row["ready_at"] for row in database.rows("outbox", "ready_at"))
    world.requests = count(1000)  # A repeated ID would be answered from the backup.
    accepted(await world.do(accept_loss, AcceptLoss, LEAD, body=body))


async def test_a_lost_naming_of_a_stand_in_is_reported(tmp_path):
    database = Database(new_database("sqlite", tmp_path), tmp_path)
    async with open_world(database) as world:
        world.body = (await world.adopt()).body
        decision = await world.opened(can_ask=True)
        accepted(await world.do(name_vote_stand_in, NameVoteStandIn, LEAD, decision=decision, person=GP))
        await database.back_up()
        accepted(await world.do(name_vote_stand_in, NameVoteStandIn, LEAD, decision=decision, person=NURSE))

    await database.restore()

    assert "deputies" in read_notices(database, "restore-votes")[NURSE]
    assert "deputies" in read_notices(database, "restore-redo")[LEAD]


async def test_a_bar_applies_again_if_the_rulers_agreement_to_lift_it_is_lost(tmp_path):
    database = Database(new_database("sqlite", tmp_path), tmp_path)
    async with open_world(database) as world:
        body = world.body = (await world.adopt()).body
        meeting, item, _ = await sit(world)
        await rule_out(world, item, GP)
        await defer_and_close(world, meeting, item)
        assert await correct(world, meeting, erase(item, GP))
        inbox = Inbox(world, "correction-request")
        await inbox.deliver()
        await database.back_up()
        accepted(await confirm(world, meeting))
        assert "correct.confirm" not in await inbox.actions(LEAD)

    await database.restore()

    notices = read_notices(database, "restore-votes")
    assert "interest" in notices[GP].lower()
    assert "correction" in read_notices(database, "restore-redo")[LEAD].lower()
    async with open_world(database) as world:
        await resume(world, database, body)
        inbox.world = world
        assert await list_barred(world, item) == {GP}
        assert "correct.confirm" in await inbox.actions(LEAD)
        accepted(await confirm(world, meeting))
        assert not await list_barred(world, item)

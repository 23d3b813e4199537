"""A sender that stalls past its lease leaves no words in Slack that another has since removed."""

import asyncio
from datetime import timedelta

import pytest

from bot.delivery import outbox
from bot.delivery.outbox import LEASE_SECONDS
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.decisions.objections import ObjectToVote, object_to_vote
from storage.queries.outbox import list_keys_to
from tests.support.outside.post_room import open_post_room
from tests.support.services.deciding import TALKS
from tests.support.services.meeting_world import LEAD, gathered, matters
from tests.support.services.running.own_terms import where
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, Query
from tests.support.services.write_up_world import MEMBERS, SPENDING, enter_motion


@pytest.mark.parametrize(("kind", "stalls_in_call"), [("result", False), ("result", True), ("object", True)])
async def test_a_late_edit_is_not_sent_or_is_undone(tmp_path, monkeypatch, kind, stalls_in_call):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        world, loop = room.world, asyncio.get_running_loop()
        await where(world)
        meeting = await gathered(world, MEMBERS)
        item = (await matters(world, meeting))[0].id
        decision = await enter_motion(world, meeting, title="Zebra", **SPENDING)
        accepted(await world.do(object_to_vote, ObjectToVote, PEOPLE["gp"], decision=decision))
        await room.deliver(minutes=10)

        def queue_edit(tx, _):
            for key in list_keys_to(tx._link, tx.team, decision, TALKS):
                if kind in key:
                    return tx.redraw(key=key)
            raise LookupError(kind)

        await world.do(queue_edit, Query, LEAD)
        (claimed,) = await world.store.claim(1, world.now, LEASE_SECONDS)
        stale = await room.delivery._render(claimed, await room.delivery._audiences.read(world.store, claimed))
        assert "Zebra" in str(stale.message)

        world.now += timedelta(seconds=LEASE_SECONDS + 2)
        accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing"))
        await room.deliver()
        edits = len(room.slack.edits)
        lease = room.delivery._make_lease(claimed, loop.time() + (60 if stalls_in_call else -1))
        await room.delivery._send(claimed, stale, 0.0, lease)
        assert len(room.slack.edits) == edits + stalls_in_call

        await room.deliver()
        assert [content for content in room.slack.list_contents(TALKS) if "Zebra" in content] == []

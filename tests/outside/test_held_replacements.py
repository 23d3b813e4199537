"""An email can't be taken back, so news that a decision was replaced waits for the motion that replaced it."""

import pytest

from bot.delivery import mail_server, outbox
from bot.services.results.write_ups import MAX_HOLD
from tests.support.outside.post_room import NIA, open_post_room
from tests.support.services.corrections.correcting import draft
from tests.support.services.corrections.slips import never_put
from tests.support.services.write_up_world import enter_motion, finish_meeting, start_write_up


@pytest.mark.parametrize(("ending", "emails"), [("removed", 0), ("closed", 1), ("abandoned", 1)])
async def test_a_replacement_is_emailed_only_once_it_is_announced(tmp_path, monkeypatch, ending, emails):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        world = room.world
        await room.move_outside(NIA)
        meeting = await start_write_up(world)
        earlier = await enter_motion(world, meeting)
        await room.deliver(hours=3)
        motion = await enter_motion(world, meeting, text="That we wait.", replaces=earlier)
        assert await room.subjects(minutes=1) + await room.subjects(minutes=10) == []
        if ending == "removed":
            assert (await draft(world, meeting, never_put(motion))).is_saved
        elif ending == "closed":
            await finish_meeting(world, meeting)
        else:
            world.now += MAX_HOLD
        assert sum("Replaced" in subject for subject in await room.subjects(minutes=5)) == emails

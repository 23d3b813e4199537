"""An action's owner loses the message about it once they are kept out of its item."""

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.minutes.actions import AddAction, add_action
from bot.services.participants.kept_out import KeptOutChange
from tests.support.outside.post_room import open_post_room
from tests.support.services.meeting_world import LEAD, gathered, matters
from tests.support.services.secrecy.months import do
from tests.support.services.world import SECRETARY


@pytest.mark.parametrize("is_confidential", [True, False])
async def test_an_owner_who_is_kept_out_later_has_no_message_with_its_words(tmp_path, monkeypatch, is_confidential):
    monkeypatch.setattr("bot.delivery.outbox.CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        world = room.world
        meeting = await gathered(world)
        item = (await matters(world, meeting))[0].id
        marking = {"item": item, "reason": "Staffing"}
        if is_confidential:
            await do(world, keep_confidential, KeepConfidential, LEAD, **marking)
        await do(world, add_action, AddAction, LEAD, meeting=meeting, item=item, words="Ring Quokka", owner=SECRETARY)

        async def read_everything():
            await room.deliver()
            return str([room.slack.list_contents(SECRETARY), await room.open_messages(SECRETARY)])

        assert "Quokka" in await read_everything()
        assert room.slack.list_texts(SECRETARY)[-1].startswith("New action for you")
        await do(
            world, keep_confidential, KeepConfidential, LEAD, kept_out=KeptOutChange(added=(SECRETARY,)), **marking
        )
        after = await read_everything()
        assert "Quokka" not in after
        assert "New action for you" not in after

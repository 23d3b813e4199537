"""A motion that is made confidential leaves every message that the channel already has."""

import pytest

from bot.delivery import outbox
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.decisions.objections import ObjectToVote, WithdrawObjection, object_to_vote, withdraw_objection
from bot.services.decisions.signature import Sign, sign
from tests.support.outside.post_room import open_post_room
from tests.support.services.deciding import TALKS
from tests.support.services.meeting_world import LEAD, gathered, matters
from tests.support.services.running.own_terms import where
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SIGNATORY
from tests.support.services.write_up_world import MEMBERS, SPENDING, enter_motion

PLACEHOLDER = "This message was removed when its subject was made confidential."


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        yield room


async def test_earlier_notices_are_replaced_and_the_result_stays(room):
    world = room.world

    async def act(service, command, person, **facts):
        accepted(await world.do(service, command, person, **facts))
        await room.deliver(minutes=1)
        return room.slack.list_texts(TALKS)

    await where(world)
    meeting = await gathered(world, MEMBERS)
    item = (await matters(world, meeting))[0].id
    decision = await enter_motion(world, meeting, title="Zebra", **SPENDING)
    await act(object_to_vote, ObjectToVote, PEOPLE["gp"], decision=decision)
    await act(withdraw_objection, WithdrawObjection, PEOPLE["gp"], decision=decision)
    await act(sign, Sign, SIGNATORY, decision=decision, signed=False, reason="Zebras are dear.")

    hidden = await act(keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing")
    assert [text for text in hidden if "Zebra" in text] == []
    assert hidden.count(PLACEHOLDER) == 3, "The objection, its withdrawal and the refusal to sign."
    assert any(text.startswith("Signature declined") and "talks-2026-1" in text for text in hidden)

    shown = await act(keep_confidential, KeepConfidential, LEAD, item=item, reason="")
    assert any(text.startswith("Signature declined") and "Zebra" in text for text in shown)
    assert shown.count(PLACEHOLDER) == 3, "Old news is not written again from today’s facts."

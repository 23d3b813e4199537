"""A brisk meeting stays within Slack's limit for each method."""

import pytest

from bot.delivery import outbox, rate_limits
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from storage.facts import Act
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.brisk import MEMBERS, open_brisk_meeting
from tests.support.stories.meetings.running import GP, LEAD, called, workspace
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.tiers import in_long_tier

__all__ = ["workspace"]
pytestmark = pytest.mark.paced


@pytest.mark.parametrize("votes", [1, *in_long_tier([4])])
async def test_every_vote_is_confirmed_and_a_move_edits_only_the_card(tmp_path, votes):
    async with open_brisk_meeting(tmp_path) as meeting:
        for headline in ("Agenda agreed", "Meeting reminder"):
            await meeting.workspace.told(MEMBERS[1], headline)
        await meeting.note_two_items()
        for motion in ("Hold a clinic", "Repaint the bays", "Book a trainer", "Replace old notices")[:votes]:
            requests = await meeting.vote(motion)
            await meeting.wait(1.5)
            assert (len(requests), meeting.list_unconfirmed(requests)) == (12, [])
            await meeting.move_on()
            await meeting.wait(2)
            await meeting.wait(3)
            assert "Carried" in shown(meeting.workspace.cards()[-1])
            await meeting.wait(20)
        assert await meeting.count_edits_for_move() == 1
        assert not meeting.refused


async def test_confidential_words_are_hidden_when_other_edits_must_wait(workspace, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.01)
    monkeypatch.setattr(outbox, "CARD_SECONDS", 0.01)
    monkeypatch.setattr(rate_limits, "_find_free_time", lambda *_: workspace.now.timestamp() + 3600)
    notice = await called(workspace)
    assert "Flu clinics" in shown(notice)
    meeting = next(block for block in notice["blocks"] if block["type"] == "actions")["elements"][1]["value"]
    item = next(
        item for item in await read_store(workspace, lambda tx: tx.items(meeting)) if item.title == "Flu clinics"
    )
    act = Act(team=workspace.slack.world.team_id, person=LEAD)
    await workspace.demo.bot.store.run(keep_confidential, KeepConfidential(act=act, item=item.id, reason="Staff"))
    await workspace.until(
        lambda: not any("Flu clinics" in shown(message) for message in workspace.slack.messages(CHANNEL, GP)),
        "the title to leave the channel",
    )

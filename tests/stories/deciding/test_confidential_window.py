"""What a confidential vote costs one member, and the one window in which they read it and vote."""

import pytest

from bot.delivery import outbox
from tests.clauses.room import Room
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace
from tests.support.views.reading import buttons

MEMBER, PROPOSAL = "U0GP", "That we agree the settlement."


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.0)
    async with open_prepared_workspace(tmp_path) as workspace:
        yield Room(workspace, CHANNEL, workspace.demo.clock.now())


async def settle(room, **later):
    await room.leaves()
    await room.workspace.move(**(later or {"seconds": 1}), settle=True)


async def start_vote(room):
    await room.types("LEAD", "/quorate open")
    await room.taps("LEAD", "open.more")
    vote = {"title": "Grievance settlement", "text": PROPOSAL, "amount": "3,000", "confidential": "Staffing"}
    await room.console("LEAD").submit(**vote, date=str(room.day(2)), time="12:00")
    await settle(room)


def list_about_vote(room):
    return [
        message
        for message in list_dms(room.slack, MEMBER)
        if "Staffing" in message["text"] or "cluster-2026-2" in message["text"]
    ]


def get_card(room):
    return next(message for message in room.slack.messages(CHANNEL, MEMBER) if "Confidential vote" in str(message))


def list_labels(message):
    return [button["text"]["text"] for button in buttons(message["blocks"])]


@pytest.mark.parametrize("place", ["message", "card"])
async def test_a_confidential_vote_takes_one_message_and_two_taps(room, place):
    slack = room.slack
    await start_vote(room)
    channel, start = (
        (CHANNEL, get_card(room)) if place == "card" else (slack.dm_channel(MEMBER), *list_about_vote(room))
    )
    assert list_labels(start) == ["Read and vote"]

    await slack.press(MEMBER, channel, start["ts"], *slack.actions(start))
    assert f"> {PROPOSAL}\nYou haven’t voted." in room.window("GP")
    await slack.press_view(MEMBER, "vote.for")
    await room.workspace.until(lambda: "You voted For." in room.window("GP"), "the vote")

    await settle(room)
    await slack.press(MEMBER, channel, start["ts"], *slack.actions(start))
    assert "You voted For." in room.window("GP")
    assert "vote.for" not in slack.actions(slack.view(MEMBER))
    await settle(room, seconds=3 * 24 * 3600)
    (message,) = list_about_vote(room)
    assert message["text"].startswith("No decision: not quorate\nConfidential: Staffing")

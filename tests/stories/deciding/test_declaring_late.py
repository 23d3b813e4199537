"""A member who is too late to declare an interest in a vote is pointed to its ratification."""

import pytest

from tests.clauses.room import Room
from tests.support.stories.meetings.running import THERE, workspace
from tests.support.stories.workspace import CHANNEL

__all__ = ["workspace"]


@pytest.mark.parametrize("choice", ["for", "against"])
async def test_the_refusal_mentions_ratification_only_if_it_is_still_to_come(workspace, choice):
    room = Room(workspace, CHANNEL, workspace.now)
    await room.types("LEAD", "/quorate open")
    await room.sends("LEAD", title="Van", text="That we borrow a van.", date=room.day(2).isoformat(), time="12:00")
    reference = (await room.said("borrow a van")).split()[-1]
    for seat in ("lead", *THERE, "medicines"):
        await room.taps(seat.upper().replace("-", ""), f"vote.{choice}", on="borrow a van")
    await room.types("DENTAL", f"/quorate declare {reference}")
    await room.goes_to(room.at(2, 13))
    left_open = await room.sends("DENTAL", kind="financial", nature="I own the van.")
    for refusal in (left_open, await room.types("GP", f"/quorate declare {reference}")):
        assert "Voting closed" in refusal
        assert ("Declare your interest in that item" in refusal) is (choice == "for")

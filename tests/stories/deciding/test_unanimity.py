"""The Partnership Management Group decides only by unanimous vote (clauses 4.3 and 6.1 of its terms of reference)."""

from __future__ import annotations

from datetime import datetime

from tests.clauses.pmg.not_agreed import CCG, CHAIR, COUNCIL, begun, closed, voted
from tests.clauses.room import Room


async def test_a_motion_is_carried_only_if_both_partners_agree(demo):
    room = Room(demo, "C0PMG", datetime.fromisoformat((await demo.move(seconds=1))["now"]))
    for title in ("Winter beds", "Falls pilot"):
        await room.types(COUNCIL, "/quorate agenda")
        await room.taps(COUNCIL, "agenda.add")
        await room.sends(COUNCIL, title=title)
        await room.leaves(COUNCIL)
    await begun(room, room.at(30, 10))

    assert "Carried" in await voted(room, "Winter beds", ccg="for")
    assert "Winter beds" in await room.said("2 for, 0 against")

    refused = await voted(room, "Falls pilot", ccg="against")
    assert "Carried" not in refused
    assert "next meeting" in refused
    assert "clause 4.3" in await room.explains(CCG, "Falls pilot")
    await closed(room)
    assert "Falls pilot" in await room.types(CHAIR, "/quorate agenda")

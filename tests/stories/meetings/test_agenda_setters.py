"""A request to agree an agenda goes to someone who may agree it."""

from datetime import datetime

from tests.clauses.pmg.not_agreed import CCG, COUNCIL
from tests.clauses.room import Room


async def test_voting_members_are_asked_if_the_chair_may_not_call_that_kind_of_meeting(demo):
    room = Room(demo, "C0PMG", datetime.fromisoformat((await demo.move(seconds=1))["now"]))
    await room.types(CCG, "/quorate meeting new")
    await room.sends(CCG, kind="extraordinary", date=room.day(4).isoformat(), time="10:00", matters="Day care costs")
    await room.said("> Day care costs")
    await room.goes_to(room.at(3, 10))
    await room.taps(CCG, "agenda.add", on="Day care costs")
    await room.sends(CCG, title="Winter beds")
    assert "Winter beds" in await room.told(COUNCIL, "needs your agreement")

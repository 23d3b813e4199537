"""A request for a meeting goes only to people who may call it."""

from __future__ import annotations

from bot.services.petitions.meeting_requests import AskForMeeting, ask_chair_for_meeting
from tests.services.minutes.stored_world import change
from tests.services.world import PEOPLE, refused


async def test_a_request_is_refused_while_no_one_can_call_the_meeting(world):
    request = {"body": world.body, "title": "Flooded clinic"}
    await world.do(ask_chair_for_meeting, AskForMeeting, PEOPLE["gp"], **request)
    await change(world, lambda tx: tx.appoint(world.body, "lead", None))
    refused(await world.do(ask_chair_for_meeting, AskForMeeting, PEOPLE["gp"], **request), "may-not-call")
    assert [message["to"] for message in await world.parcels("petition-due")] == [PEOPLE["lead"]]

"""A request for a meeting goes only to people who may call it."""

from datetime import timedelta

from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.services.decisions.proposals import DeclineProposal, decline
from bot.services.duties.tasks import to_do
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.petitions.meeting_requests import (
    AskForMeeting,
    DeclineRequest,
    ask_chair_for_meeting,
    decline_request,
)
from bot.text import words
from bot.views.votes.petitions import render_request
from tests.services.minutes.stored_world import change
from tests.support.services.world import OTHER, PEOPLE, SECRETARY, refused
from tests.support.views.reading import buttons

GP, LEAD = PEOPLE["gp"], PEOPLE["lead"]


async def test_a_request_is_refused_while_no_one_can_call_the_meeting(world):
    request = {"body": world.body, "title": "Flooded clinic"}
    await world.do(ask_chair_for_meeting, AskForMeeting, PEOPLE["gp"], **request)
    await change(world, lambda tx: tx.appoint(world.body, "lead", None))
    refused(await world.do(ask_chair_for_meeting, AskForMeeting, PEOPLE["gp"], **request), "may-not-call")
    assert [message["to"] for message in await world.parcels("petition-due")] == [PEOPLE["lead"]]


async def ask(world, title="Flooded clinic"):
    await world.do(ask_chair_for_meeting, AskForMeeting, GP, body=world.body, title=title)
    return next(p["data"]["request"] for p in await world.parcels("petition-due") if p["data"]["title"] == title)


async def list_tasks(world):
    tasks = await world.look(lambda tx: to_do(tx, tx.body(world.body), world.now, world.now))
    return [(task.title, task.owners) for task in tasks if task.name in {"meeting-request", "proposal"}]


async def map_buttons(world):
    shown = {p["to"]: render_request(p["data"], words("en")) for p in await world.parcels("petition-due")}
    return {person: [button["text"]["text"] for button in buttons(sent.blocks)] for person, sent in shown.items()}


async def test_only_someone_who_can_call_the_meeting_declines_and_the_member_is_told_once(either):
    request = await ask(either)
    for person in (GP, SECRETARY, OTHER):
        refused(await either.do(decline_request, DeclineRequest, person, proposal=request), "not-asked-for-meeting")
    refused(await either.do(decline, DeclineProposal, LEAD, proposal=request, reason="No"), "no-such-offer")
    assert await list_tasks(either) == [("Flooded clinic", (LEAD,))]
    await either.do(decline_request, DeclineRequest, LEAD, proposal=request, reason="It can wait.")
    refused(await either.do(decline_request, DeclineRequest, LEAD, proposal=request), "already-answered")
    (told,) = await either.parcels("meeting-request-answered")
    assert (told["to"], told["data"]["reason"]) == (GP, "It can wait.")
    assert (await list_tasks(either), await map_buttons(either)) == ([], {LEAD: []})


async def test_a_request_follows_the_role_through_a_vacancy(world):
    request = await ask(world)
    place = {"body": world.body, "place": "seat:lead", "agreed": "Minute 7"}
    await world.do(end_appointment, EndAppointment, SECRETARY, **place)
    assert await map_buttons(world) == {LEAD: [], SECRETARY: ["Decline"]}
    await world.do(appoint, Appoint, SECRETARY, person=OTHER, **place)
    assert await map_buttons(world) == {LEAD: [], SECRETARY: [], OTHER: ["Set date", "Decline"]}
    assert await list_tasks(world) == [("Flooded clinic", (OTHER,))]
    refused(await world.do(decline_request, DeclineRequest, LEAD, proposal=request), "not-asked-for-meeting")


async def test_a_meeting_answers_only_the_requests_that_it_is_about(world):
    request, *_ = [await ask(world, title) for title in ("Flooded clinic", "Parking", "Rota")]
    form = {"body": world.body, "kind": "additional", "time": "14:00", "matters": "Flood\nparking", "proposal": request}
    await world.do(call_meeting, CallMeeting, LEAD, date=f"{world.now + timedelta(days=1):%F}", **form)
    assert len(await list_tasks(world)) == 3
    form["date"] = f"{world.now + timedelta(days=20):%F}"
    await world.do(call_meeting, CallMeeting, LEAD, **form)
    assert await list_tasks(world) == [("Rota", (LEAD,))]
    refused(await world.do(call_meeting, CallMeeting, LEAD, **form), "already-answered")

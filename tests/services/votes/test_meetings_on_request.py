"""So many members have a meeting called, and call it themselves where nobody else does in time."""

from datetime import timedelta

from bot.services.checks.fields import FieldErrors
from bot.services.duties.tasks import to_do
from bot.services.meetings.calling import CallingQuery, CallMeeting, call_meeting, calling
from bot.services.petitions.meeting_requests import (
    AskForMeeting,
    AskingQuery,
    WantedQuery,
    ask_for_meeting,
    wanted,
    where_to_ask,
)
from bot.services.petitions.supporting import Join, join
from storage.facts.petitions import Petition
from tests.support.services.residents import CHANNEL, RESIDENTS, residents
from tests.support.services.world import PEOPLE, STRANGER, refused

CHAIR, NORTH, SOUTH, EAST, WEST = (RESIDENTS[seat] for seat in ("chair", "north", "south", "east", "west"))
FORM = {"kind": "special", "date": "2026-12-22", "time": "19:00", "matters": "The roof"}


async def asks(world, by=NORTH, title="The roof"):
    return await world.do(ask_for_meeting, AskForMeeting, by, body=world.body, title=title)


async def joins(world, petition, *people):
    return [await world.do(join, Join, person, petition=petition) for person in people]


async def calls(world, by, **changes):
    return await world.do(call_meeting, CallMeeting, by, body=world.body, **{**FORM, **changes})


async def owed(world):
    body = await world.look(lambda tx: tx.body(world.body))
    found = await world.look(lambda tx: to_do(tx, body, world.now, world.now + timedelta(days=30)))
    return [(one.name, one.owners) for one in found if one.name in {"asked-meeting", "own-meeting"}]


async def test_the_third_of_eight_members_has_it_called_and_the_chair_is_told(either):
    await residents(either)
    made = await asks(either)
    await joins(either, made.petition, SOUTH)
    (card,) = await either.parcels("petition")
    assert (card["to"], card["data"]["count"], card["data"]["needed"]) == (CHANNEL, 2, 3)
    assert (await owed(either), await either.parcels("petition-due")) == ([], [])
    await joins(either, made.petition, EAST)
    (told,) = await either.parcels("petition-due")
    assert (told["to"], told["data"]["people"]) == (CHAIR, [NORTH, SOUTH, EAST])
    assert told["data"]["until"] == "2026-12-04"
    assert await owed(either) == [("asked-meeting", (CHAIR,))]


async def test_until_the_last_day_only_the_chair_calls_it_and_then_those_who_asked(either):
    await residents(either)
    made = await asks(either)
    await joins(either, made.petition, SOUTH, EAST)
    either.now += timedelta(days=10)
    refused(await calls(either, NORTH), "may-not-call", "10")
    either.now += timedelta(days=1)
    assert await owed(either) == [("own-meeting", (NORTH, SOUTH, EAST))]
    refused(await calls(either, WEST), "may-not-call", "10")
    refused(await calls(either, NORTH, kind="ordinary"), "may-not-call", "9")
    meeting = (await calls(either, NORTH)).meeting
    assert await owed(either) == []
    (card,) = await either.parcels("petition")
    assert card["data"]["held_at"].startswith("2026-12-22T19:00")
    assert await either.look(lambda tx: tx.get(Petition, made.petition).became) == meeting
    refused((await joins(either, made.petition, WEST))[0], "petition-over", "9")


async def test_the_chair_calls_it_with_what_they_want_to_discuss(world):
    await residents(world)
    made = await asks(world)
    assert await world.ask(wanted, WantedQuery, CHAIR, petition=made.petition) is None
    await joins(world, made.petition, SOUTH, EAST)
    found, kind = await world.ask(wanted, WantedQuery, CHAIR, petition=made.petition)
    assert (found.title, kind) == ("The roof", "special")
    assert (await world.ask(calling, CallingQuery, CHAIR, body=world.body, settled=True)).refusal is None
    await calls(world, CHAIR, kind="ordinary")
    assert await owed(world) == [("asked-meeting", (CHAIR,))]
    await calls(world, CHAIR)
    assert await owed(world) == []
    assert await world.ask(wanted, WantedQuery, CHAIR, petition=made.petition) is None


async def test_nobody_counts_twice_nor_without_a_vote_nor_once_they_have_left(world):
    await residents(world)
    made = await asks(world)
    refused((await joins(world, made.petition, NORTH))[0], "joined-already", "9")
    refused((await joins(world, made.petition, STRANGER))[0], "not-a-member-here", "2")
    refused((await joins(world, "nothing", SOUTH))[0], "no-such-offer")
    await joins(world, made.petition, RESIDENTS["adviser"], SOUTH)
    assert await owed(world) == []


async def test_it_needs_words_and_terms_that_know_it(world):
    refused(await asks(world, PEOPLE["gp"]), "no-meeting-on-request", None)
    assert await world.ask(where_to_ask, AskingQuery, PEOPLE["gp"], body=world.body) is None
    await residents(world)
    assert isinstance(await asks(world, title=" "), FieldErrors)
    refused(await asks(world, STRANGER), "not-a-member-here", "2")
    refused(await world.do(ask_for_meeting, AskForMeeting, NORTH, body="nothing", title="The roof"), "no-such-body")
    brief = await world.ask(where_to_ask, AskingQuery, NORTH)
    assert (brief.needed, brief.days) == (3, 10)

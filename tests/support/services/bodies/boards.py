"""Boards on the supplied models, and the steps of electing their officers."""

from datetime import timedelta

from bot.services.bodies.appointments import Appoint, settle
from bot.services.bodies.handovers import AnswerHandover, HandoverAsked, answer_handover, record_change
from bot.services.bodies.holders import SettlePlaces, places_due
from bot.services.console.starting import StartMeeting, start_meeting
from bot.terms.reading import read_terms_data
from tests.support.form_mode import choose_chair
from tests.support.services import meeting_world as m
from tests.support.services.deciding import adopt
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY

MEMBERS = tuple(PEOPLE.values())
ANN, BOB, CAT, DAN, EVE = MEMBERS[:5]
"""Ann is the Chair. Bob is the Vice Chair, if there is one."""
ROLES = {"council": "councillor", "school": "governor", "charity": "trustee", "company": "director"}


async def make_board(world, model, size=5, places=None, **changes):
    """Adopt a model with `size` members and, if `places` is given, that many seats in all."""
    terms = read_terms_data(model) | changes
    offices = [seat["id"] for seat in terms["seats"] if "number" not in seat]
    if places:
        terms["seats"] = [
            seat | {"number": places - len(offices)} if "number" in seat else seat for seat in terms["seats"]
        ]
    fill = {blank["name"]: blank["answers"][0]["name"] for blank in terms["blanks"]}
    fill |= {"casting_vote": "chair"} if model == "charity" else {}
    seats = [*offices, *(f"{ROLES[model]}-{number}" for number in range(1, size))][:size]
    await adopt(world, terms, seats=dict(zip(seats, MEMBERS, strict=False)), fill=fill, meetings=(), attendees={})


async def read_seats(world):
    holders = await world.look(lambda tx: tx.holders(world.body))
    return {seat: person for seat, person in holders.items() if person}


async def start(world, delay=timedelta(), absent=(), **call):
    """Call a meeting and start it, at its time or as a write-up."""
    meeting = await m.called(world, **{"by": SECRETARY, "kind": "ordinary", **call})
    world.now = (await world.look(lambda tx: tx.meeting(meeting))).held_at + delay
    present = tuple(seat for seat, person in (await read_seats(world)).items() if person not in absent)
    chair = await world.look(lambda tx: choose_chair(tx, meeting, present))
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=present, chair=chair))
    return meeting


async def ask(world, person, place="seat:chair", by=SECRETARY, **more):
    facts = {"body": world.body, "place": place, "person": person, "agreed": "Minute 1", "outgoing": "stays"}
    return await world.do(record_change, Appoint, by, **facts | more)


async def agree(world, request):
    assert isinstance(request, HandoverAsked), request
    accepted(await world.do(answer_handover, AnswerHandover, request.asked[0], handover=request.handover, agree=True))


async def elect(world, person, place="seat:chair", **more):
    await agree(world, await ask(world, person, place, **more))


async def sweep(world, **later):
    """Let time pass, and do what is due as the scheduled job does. Nothing may be left due."""
    world.now += timedelta(seconds=1, **later)
    if await world.ask(places_due, SettlePlaces, body=world.body):
        await world.do(settle, SettlePlaces, "", request="", body=world.body)
    assert not await world.ask(places_due, SettlePlaces, body=world.body)


async def list_told(world, kind):
    return [message["to"] for message in await world.parcels(kind)]


def get_errors(response):
    return {field: finding.code for field, finding in response.errors.items()}

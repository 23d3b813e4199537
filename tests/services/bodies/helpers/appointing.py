from datetime import timedelta

from bot.services.bodies.appointments import (
    Appoint,
    EndAppointment,
    appoint,
    end_appointment,
    settle,
)
from bot.services.bodies.holders import SettlePlaces, places_due
from tests.support.services.world import OTHER, SECRETARY

AGREED = "The meeting of 10 November, minute 3"


async def give(world, person=OTHER, place="seat:dental", by=SECRETARY, **more):
    facts = {"body": world.body, "place": place, "person": person, "agreed": AGREED}
    return await world.do(appoint, Appoint, by, **{**facts, **more})


async def end(world, place="seat:dental", by=SECRETARY, **more):
    return await world.do(end_appointment, EndAppointment, by, body=world.body, place=place, agreed=AGREED, **more)


async def holder(world, seat="dental"):
    return (await world.look(lambda tx: tx.holders(world.body)))[seat]


def day(world, ahead):
    return (world.now + timedelta(days=ahead)).date().isoformat()


async def settled(world):
    command = SettlePlaces(act=world.act("", ""), body=world.body)
    due = await world.store.read(places_due, command)
    return due, await world.store.run(settle, command)

"""The minutes give the next meeting's venue. Only members are told how to join it online."""

import pytest

from bot.services.checks.visibility import Readers
from storage.facts import Sitting
from tests.services.minutes import stored_world as stored
from tests.support.services.world import SECRETARY
from tests.support.views.papers.reading import lines


async def read_next(world, held, **reader):
    shown = list(lines(await stored.read(world, held, **reader)))
    return next(line for line in shown if line.startswith("Date of next meeting: "))


@pytest.mark.parametrize(
    ("venue", "public"),
    [
        ("Room 2, 14 Mill Lane", " (Room 2, 14 Mill Lane)"),
        ("The hall, https://meet.example.org/j/81", " (The hall)"),
        ("Zoom (meeting ID 812 3456 7890)", " (Zoom)"),
        ("meet.example.org/abc", ""),
    ],
)
async def test_the_venue_follows_the_time(world, venue, public):
    held = await stored.hold_meeting(world, confidential=False)
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    if await world.look(lambda tx: tx.sitting(following)) is None:
        await stored.begin_next_meeting(world)
    await stored.change(world, lambda tx: tx.update(Sitting, following, place=venue))
    members, outsiders = (
        await read_next(world, held, person=SECRETARY),
        await read_next(world, held, readers=Readers.OUTSIDE),
    )
    moment, _, place = members.partition(" (")
    assert (place, outsiders) == (f"{venue})", moment + public)

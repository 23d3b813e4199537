"""The names that terms give in another language reach their readers, and only the title goes on record."""

from dataclasses import replace
from datetime import date, timedelta

from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.reminders.digests import DigestQuery, digest
from bot.text import tongues, words
from bot.views.duties.digests import digest as drawn_digest
from bot.views.duties.lists import duties
from bot.views.messages import render
from tests.services.bodies.helpers.appointing import give
from tests.services.duties.helpers.settling_duties import say
from tests.services.duties.owing import owed
from tests.support.services.reminded import goes_to, london
from tests.support.services.world import CHANNEL, OTHER, PEOPLE, SECRETARY, START
from tests.support.views.reading import read

CY, EN = words("cy"), words("en")
LEAD = PEOPLE["lead"]
UPDATE = "Diweddariad ar y rhaglen i’r PCPG"


async def taken(world, kind):
    """What is owed now, as whoever sends it takes it from the outbox."""
    found = []
    while messages := await world.store.claim(100, world.now, 60):
        found += [one for one in messages if one.kind == kind]
        for one in messages:
            await world.store.mark_sent(one, one.to, "1.1")
        world.now += timedelta(seconds=1)
    return found


async def test_a_message_that_waited_in_the_outbox_names_the_seat_in_its_readers_language(either):
    await give(either)
    (notice,) = await taken(either, "appointed")
    assert notice.to == OTHER
    said = [render(notice.kind, None, notice.data, tongues(one)).text for one in ("cy", "en")]
    assert "Arweinydd Cydweithredol Deintyddol" in said[0]
    assert "Dental Collaborative Lead" in said[1]


async def test_a_duty_of_the_terms_own_is_called_by_its_name_until_and_after_it_is_done(either):
    key = next(one for one in await owed(either, START + timedelta(days=100)) if one.startswith("programme-update:"))
    await say(either, SECRETARY, key)
    (kept,) = await either.look(lambda tx: tx.duties_done(either.body, START.date()))
    assert kept.title == "Programme update for the PCPG"
    (told,) = await taken(either, "duty-said")
    assert UPDATE in render(told.kind, None, told.data, tongues("cy")).text
    listed = await either.ask(duties_of, DutiesQuery, LEAD, channel=CHANNEL)
    assert UPDATE in read(duties(listed, CY).blocks)
    assert "Programme update for the PCPG" in read(duties(listed, EN).blocks)


async def test_a_digest_says_of_a_settled_duty_what_it_was_called(world):
    key = next(one for one in await owed(world, START + timedelta(days=100)) if one.startswith("programme-update:"))
    await goes_to(world, london(2, 23, 9, year=2027))
    days = [one.data["day"] for one in await taken(world, "digest") if one.to == LEAD]
    await say(world, SECRETARY, key)
    await goes_to(world, world.now + timedelta(minutes=5))
    first, last = (date.fromisoformat(one) for one in (min(days), max(days)))
    told = await world.ask(digest, DigestQuery, LEAD, day=last, first=first)
    assert key in {one.owed.key for one in told.settled}
    assert key not in {one.owed.key for one in told.lines}
    settled = tuple(line for line in told.settled if line.owed.key == key)  # A digest has room for five rows.
    assert UPDATE in drawn_digest(replace(told, lines=(), settled=settled), CY).text

from datetime import timedelta

from bot.services.reminders.reminders import digest_key
from tests.support.services.reminded import day, london
from tests.support.services.world import PEOPLE

GP = PEOPLE["gp"]
MORNING = london(12, 9)
MINUTE = timedelta(minutes=1)


async def sends(world, person=GP, on=9):
    """Everything that is owed by now goes out; of somebody's digest of a day, whether it came or was drawn anew."""
    sent = []
    while messages := await world.store.claim(100, world.now, 60):
        for one in messages:
            if one.key == digest_key(person, day(on)):
                sent.append("drawn anew" if one.sent_ts else "came")
            await world.store.mark_sent(one, f"D{one.to}", one.sent_ts or "1.1")
        world.now += timedelta(seconds=1)
    return sent

import asyncio

from bot.delivery.mail_server import MailServer
from bot.delivery.mailing import MailDelivery
from bot.delivery.sending import Lease
from bot.runtime.clock import Clock
from bot.services.minutes.copies import LETTER, SEND
from tests.support.services.minutes.copying import closed, copies, copying


async def carried(world, url):
    """Every letter that is owed now is tried once; how many were."""
    clock = Clock(by=lambda: world.now)
    mail = MailDelivery(world.store, clock, MailServer(url, "minutes@council.example") if url else None)

    async def renew():
        return True

    lease = Lease(asyncio.get_running_loop().time() + 60, 15, renew)
    owed = [one for one in await world.store.claim(50, world.now, 30) if one.kind == LETTER]
    for one in owed:
        await mail.deliver(one, lease)
    return len(owed)


async def sent(world, **officers):
    """The letter to the only one outside is owed."""
    meeting = await closed(world, **officers)
    (one,) = [one for one in (await copying(world, meeting)).missing if not one.person]
    answer = await copies(world, meeting, one.key, way=SEND)
    assert (answer.copied, answer.sending) == (0, 1)
    return meeting

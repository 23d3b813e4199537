from bot.handlers.personal.calendars import digest_of
from bot.services.reminders.calendars import (
    CalendarQuery,
    FeedMade,
    FeedQuery,
    MakeFeed,
    calendar_of,
    feed_of,
    make_feed,
)
from storage.facts import Act
from tests.support.services.world import PEOPLE

GP = PEOPLE["gp"]
DIGEST, OTHER_DIGEST = digest_of("a secret of the first address"), digest_of("a secret of another address")


async def calendar(world, person=GP, channel=""):
    return await world.ask(calendar_of, CalendarQuery, person, channel=channel)


async def made(world, person=GP, digest=DIGEST, body=""):
    answer = await world.do(make_feed, MakeFeed, person, digest=digest, body=body)
    assert isinstance(answer, FeedMade), answer
    return await world.store.feed(answer.feed)


async def under(world, feed):
    """What stands under an address, as its owner's programme is given it."""
    return await world.store.read(feed_of, FeedQuery(act=Act(team=feed.team, person=feed.person), feed=feed))

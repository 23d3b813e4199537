"""The private addresses under which people subscribe to a calendar."""

import asyncio

import pytest

from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.reminders.calendars import MakeFeed, StopFeed, make_feed, opens, stop_feed
from storage.facts import Person, PersonKind
from tests.services.duties.by_calendar.helpers.calendars import DIGEST, GP, OTHER_DIGEST, calendar, made, under
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import CHANNEL, STRANGER, TEAM, refused


async def test_somebody_who_belongs_to_no_body_has_no_calendar_and_gets_no_address(either):
    assert await calendar(either, STRANGER, CHANNEL) is None
    refused(await either.do(make_feed, MakeFeed, STRANGER, digest=DIGEST), "not-of-any-body")
    answer = await either.do(make_feed, MakeFeed, STRANGER, digest=DIGEST, body=either.body)
    refused(answer, "no-calendar-here", "2.2")
    assert await either.look(lambda tx: tx.feeds_of(STRANGER)) == ()


async def test_of_an_address_only_the_digest_is_kept_and_the_log_names_none(either):
    feed = await made(either, body=either.body)
    assert (feed.digest, feed.body, feed.ended_at) == (DIGEST, either.body, None)
    assert "slack:calendar-address:made" in await either.events()
    logged = await either.look(lambda tx: b"".join(event.bytes for event in tx.audit(either.body)))
    assert DIGEST.encode() not in logged


async def test_made_anew_the_old_address_leads_nowhere_and_stopped_none_does(either):
    first = await made(either)
    second = await made(either, digest=OTHER_DIGEST)
    first = await either.store.feed(first.id)
    assert not opens(first, DIGEST)
    assert opens(second, OTHER_DIGEST)
    assert not opens(second, DIGEST)
    of_body = await made(either, digest=DIGEST, body=either.body)
    assert (await either.do(stop_feed, StopFeed, GP)).count == 1
    assert (await either.do(stop_feed, StopFeed, GP)).count == 0
    assert not opens(await either.store.feed(second.id), OTHER_DIGEST)
    assert opens(await either.store.feed(of_body.id), DIGEST)
    assert (await calendar(either)).alive == {either.body}


@pytest.mark.parametrize("of_body", [False, True])
async def test_two_taps_at_once_leave_one_address(either, of_body):
    facts = {"digest": DIGEST, "body": either.body if of_body else ""}
    both = await asyncio.gather(*(either.do(make_feed, MakeFeed, GP, **facts) for _ in range(4)))
    assert len({one.feed for one in both}) == 4
    assert len(await either.look(lambda tx: tx.feeds_of(GP))) == 1


async def test_nobody_stops_the_address_of_somebody_else(either):
    feed = await made(either)
    assert (await either.do(stop_feed, StopFeed, LEAD)).count == 0
    assert opens(await either.store.feed(feed.id), DIGEST)


def test_an_address_that_nobody_has_opens_nothing_not_even_with_an_empty_secret():
    assert not opens(None, DIGEST)
    assert not opens(None, "0" * 64)


async def test_the_same_request_again_makes_no_second_address(either):
    one = await either.do(make_feed, MakeFeed, GP, "same", digest=DIGEST)
    again = await either.do(make_feed, MakeFeed, GP, "same", digest=OTHER_DIGEST)
    assert again == one
    assert (await either.store.feed(one.feed)).digest == DIGEST


async def test_whoever_leaves_the_body_or_the_workspace_reads_its_calendar_no_more(either):
    feed, of_body = await made(either), await made(either, body=either.body)
    assert await under(either, feed) is not None
    gone = Person(team=TEAM, id=GP, name="Gone", kind=PersonKind.DEACTIVATED)
    await either.do(remember_person, RememberPerson, GP, person=gone)
    assert (await under(either, feed), await under(either, of_body)) == (None, None)
    back = Person(team=TEAM, id=GP, name="Back")
    await either.do(remember_person, RememberPerson, GP, person=back)
    await either.do(vacate, MakeFeed, LEAD, digest="", body=either.body)
    assert (await under(either, feed), await under(either, of_body)) == (None, None)


def vacate(tx, command):
    tx.appoint(command.body, "gp", None)


async def test_the_address_of_one_body_shows_nothing_of_another(either):
    await either.adopt(key="second", channel="C2", name="Second", seats={"lead": GP}, officers={})
    feed = await made(either, body=either.body)
    assert {one.body.key for one in (await under(either, feed)).entries} == {"cluster"}
    assert {one.body.key for one in (await under(either, await made(either))).entries} == {"cluster", "second"}

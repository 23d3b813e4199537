"""Whoever acts for a member from today on votes on what is open today, unless somebody has voted for the seat."""

from datetime import timedelta

from bot.jobs.periodic import sweep
from bot.rules.facts.record import Choice
from bot.services.alternates.nominations import NominateAlternate, nominate_alternate
from bot.text import words
from bot.views.votes.receipts import alternate_ended, proxy_void
from tests.services.votes.helpers.proxy_votes import choose
from tests.support.services.alternates.naming import answer, lodge, name
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, refused


async def acting(world, decision):
    return [one.person for one in await world.look(lambda tx: tx.nominations(decision=decision))]


async def test_from_today_the_alternate_is_asked_for_a_vote_on_what_is_open_today(either):
    decision, voted = await either.opened(), await either.opened(if_asked="different")
    await either.vote(voted, "dental", Choice.AGAINST)
    await answer(either, await name(either, scope="period", last="2026-12-10"))
    asked = [p["decision"] for p in await either.parcels("alternate-answered") if p["to"] == COLLEAGUE]
    assert asked == [decision]
    assert (await either.vote(decision, COLLEAGUE)).seat == "dental"
    assert (await either.vote(decision, "dental")).capacity == "self"
    assert await acting(either, voted) == []
    refused(await either.vote(voted, COLLEAGUE), "vote-not-covered")


async def test_from_a_later_day_the_alternate_votes_once_that_day_has_come(world):
    decision = await world.opened()
    await sweep(world.store)
    await answer(world, await name(world, scope="period", first="2026-11-26", last="2026-12-10"))
    await sweep(world.store)
    refused(await world.vote(decision, COLLEAGUE), "cover-not-started", "3.2.2")
    world.now += timedelta(days=2)
    await sweep(world.store)
    await sweep(world.store)
    assert await acting(world, decision) == [COLLEAGUE]
    assert (await world.vote(decision, COLLEAGUE)).seat == "dental"


async def test_a_ruling_that_bars_the_seat_bars_whoever_is_named_after_it(world):
    decision = await world.opened()
    await rule(world, await declare(world, decision, "dental"))
    await answer(world, await name(world))
    assert await acting(world, decision) == []
    refused(await world.vote(decision, COLLEAGUE), "vote-not-covered")


async def test_whoever_was_sent_to_one_decision_still_acts_on_it(world):
    decision = await world.opened()
    facts = {"decision": decision, "person": COLLEAGUE}
    await world.do(nominate_alternate, NominateAlternate, PEOPLE["dental"], **facts)
    await answer(world, await name(world))
    await answer(world, await name(world, OTHER), OTHER)
    assert await acting(world, decision) == [COLLEAGUE, OTHER]


async def test_nothing_is_carried_over_to_a_decision_whose_time_is_up(world):
    decision = await world.opened()
    given = await name(world)
    world.now += timedelta(days=30)
    await answer(world, given)
    assert await acting(world, decision) == []


async def open_with_cover_until_tomorrow(world):
    await answer(world, await name(world, scope="period", last="2026-11-25"))
    await answer(world, await lodge(world, by="medicines", last="2026-11-25"), "gp")
    decision = await world.opened()
    await sweep(world.store)
    (proxy,) = await world.look(lambda tx: tx.proxies(decision))
    return decision, proxy.id


async def test_when_the_period_is_over_the_members_are_asked_and_their_cover_is_refused(either):
    decision, proxy = await open_with_cover_until_tomorrow(either)
    either.now += timedelta(days=4)
    refused(await choose(either, proxy), "cover-period-over")
    await sweep(either.store)
    refused(await choose(either, proxy), "cover-period-over")
    refused(await either.vote(decision, COLLEAGUE), "cover-period-over")
    for seat, kind, render in (("dental", "alternate-ended", alternate_ended), ("medicines", "proxy-void", proxy_void)):
        brief = await either.brief(decision, PEOPLE[seat])
        (data,) = (message["data"] for message in await either.parcels(kind) if message["to"] == PEOPLE[seat])
        shown = str(render(brief, data, words()))
        assert brief.reader.owes
        assert "The period of cover has ended" in shown
        assert "vote.for" in shown


async def test_votes_cast_during_the_period_stay_and_cannot_be_changed_after_it(world):
    decision, proxy = await open_with_cover_until_tomorrow(world)
    await world.vote(decision, COLLEAGUE)
    await choose(world, proxy)
    world.now += timedelta(days=4)
    await sweep(world.store)
    refused(await world.vote(decision, COLLEAGUE, Choice.AGAINST), "cover-period-over")
    refused(await choose(world, proxy, Choice.AGAINST), "cover-period-over")
    assert (await world.close(decision)).votes_for == 2


async def test_a_deputy_who_is_named_for_the_next_period_too_still_votes(world):
    decision, _ = await open_with_cover_until_tomorrow(world)
    await answer(world, await name(world, scope="period", first="2026-11-26", last="2026-12-10"))
    world.now += timedelta(days=4)
    await sweep(world.store)
    assert (await world.vote(decision, COLLEAGUE)).seat == "dental"

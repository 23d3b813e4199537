"""Whoever runs a decision has those reminded who have not answered, at once."""

from datetime import UTC, datetime, timedelta

from bot.rules.facts.record import Choice
from bot.services.decisions.reminders import RemindedNow, RemindNow, remind_now
from bot.services.votes.proxies import AnswerProxy, GiveProxy, answer_proxy, give_proxy
from tests.support.services.world import ATTENDING, DEADLINE, PEOPLE, SEATS, SECRETARY, refused

LEAD, GP = PEOPLE["lead"], PEOPLE["gp"]
EVENING = datetime(2026, 11, 26, 22, 30, tzinfo=UTC)


async def reminds(world, decision, by=LEAD):
    return await world.do(remind_now, RemindNow, by, decision=decision)


async def owed(world):
    """Who is owed a reminder, and from when on it may be sent."""
    return [(one["to"], one["reminder"]) for one in await world.reminders()]


async def test_everybody_who_has_not_answered_is_reminded_at_once_also_late_in_the_evening(either):
    decision = await either.opened()
    await either.votes(decision, SEATS[:9])
    either.now = EVENING
    answer = await reminds(either, decision)
    silent = tuple(PEOPLE[seat] for seat in SEATS[9:])
    assert isinstance(answer, RemindedNow)
    assert set(answer.people) == set(silent)
    assert sorted(await owed(either)) == sorted((person, True) for person in silent)
    sent = await either.store.claim(50, either.now, 60)
    assert set(silent) <= {message.to for message in sent if message.kind == "reminder"}
    assert "slack:decision:reminded" in await either.events()


async def test_two_taps_remind_once_and_after_a_minute_it_can_be_asked_for_again(either):
    decision = await either.opened()
    first = await reminds(either, decision)
    assert LEAD not in first.people
    assert len(first.people) == len(SEATS) - 1
    either.now += timedelta(seconds=59)
    assert isinstance(await reminds(either, decision), RemindedNow)
    assert len(await owed(either)) == len(first.people)
    either.now += timedelta(seconds=1)
    await either.vote(decision, "gp")
    assert GP not in (await reminds(either, decision)).people
    assert len(await owed(either)) == 2 * len(first.people) - 1


async def test_whoever_opened_it_presides_or_keeps_the_record_may_and_is_shown_the_button(world):
    decision = await world.opened()
    for person, may in ((LEAD, True), (SECRETARY, True), (GP, False), (ATTENDING["finance"], False)):
        assert (await world.brief(decision, person)).reader.reminds is may, person
    refused(await reminds(world, decision, GP), "not-reminding", "3.2.6")
    await reminds(world, decision)
    assert (await world.brief(decision, SECRETARY)).reader.reminds


async def test_nobody_is_reminded_where_all_others_have_answered_nor_after_the_deadline(world):
    decision = await world.opened()
    await world.votes(decision, SEATS[1:])
    refused(await reminds(world, decision), "nobody-to-remind")
    assert not (await world.brief(decision, LEAD)).reader.reminds
    world.now = DEADLINE
    refused(await reminds(world, decision), "decision-closed")


async def test_whoever_carries_a_free_proxy_is_reminded_of_it_in_place_of_the_member(world):
    decision = await world.opened()
    given = await world.do(
        give_proxy, GiveProxy, GP, decision=decision, holder_person=PEOPLE["dental"], instruction=None
    )
    await world.do(answer_proxy, AnswerProxy, PEOPLE["dental"], proxy=given.proxy, accept=True)
    await world.vote(decision, "dental", Choice.FOR)
    answer = await reminds(world, decision)
    assert GP not in answer.people
    assert PEOPLE["dental"] in answer.people
    assert [one["to"] for one in await world.parcels("proxy-reminder")] == [PEOPLE["dental"]]

"""Each person sets how much they are sent; what cannot wait, and what is theirs, comes whatever they chose."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.duties.lists import TaskQuery, find_task
from bot.services.reminders.digests import digest, digest_query
from bot.services.reminders.preferences import (
    ChooseNotices,
    NoticesQuery,
    Way,
    WayQuery,
    choose_notices,
    notices_of,
    put_off,
    way_of,
)
from bot.text import words
from bot.views.duties.digests import digest as view
from storage.facts import Notices, Person
from storage.transaction import Transaction
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, TEAM
from tests.support.views.reading import buttons

GP = PEOPLE["gp"]


async def way(world, kind, **about):
    query = WayQuery(act=world.act(GP, ""), kind=kind, body=world.body, **about)
    return await world.store.read(way_of, query)


async def chooses(world, notices):
    await world.do(choose_notices, ChooseNotices, GP, notices=notices)


@pytest.mark.parametrize(
    ("notices", "ways"),
    [
        (Notices.ALL, (Way.SENT, Way.SENT, Way.SENT)),
        (Notices.OWED, (Way.SENT, Way.SENT, Way.NOT_SENT)),
        (Notices.DIGEST, (Way.SENT, Way.IN_THE_MORNING, Way.NOT_SENT)),
    ],
)
async def test_a_receipt_always_comes_a_question_may_wait_and_news_may_be_left_out(either, notices, ways):
    decision = await either.opened()
    await chooses(either, notices)
    found = [await way(either, kind, decision=decision) for kind in ("receipt", "reminder", "result-notice")]
    assert tuple(found) == ways


async def read_result_way(world, decision, person, key=""):
    key = key or f"result-notice:{decision}:{person}"
    query = WayQuery(act=world.act(person, ""), kind="result-notice", body=world.body, decision=decision, key=key)
    return await world.store.read(way_of, query)


async def test_by_default_a_member_leaves_to_the_channel_only_what_it_says_in_full(world):
    decision, confidential = (
        await world.opened(),
        await world.opened(title="Rota", confidential="Staffing", if_asked="different"),
    )
    for vote in (decision, confidential):
        await world.votes(vote, SEATS)
    for vote in (decision, confidential):
        await world.close(vote)
    assert await world.store.read(notices_of, NoticesQuery(act=world.act(GP, ""))) is Notices.OWED
    assert await read_result_way(world, decision, GP) is Way.LEFT_TO_CHANNEL
    assert await read_result_way(world, decision, GP, f"result-notice:{decision}:direct:{GP}") is Way.SENT
    assert await read_result_way(world, confidential, GP) is Way.LEFT_TO_CHANNEL  # Their one message gives the rest.
    for person in (PEOPLE["lead"], SECRETARY):
        assert await read_result_way(world, decision, person) is Way.SENT
    assert await way(world, "vote-objected", decision=decision) is Way.SENT

    await chooses(world, Notices.ALL)
    await world.do(remember_person, RememberPerson, GP, person=Person(team=TEAM, id=GP, name="Dr Pugh"))
    assert await read_result_way(world, decision, GP) is Way.SENT


async def test_the_choice_stays_when_slack_tells_anew_who_somebody_is(either):
    await chooses(either, Notices.DIGEST)
    known = Person(team=TEAM, id=GP, name="Dr Rhodri Pugh")
    await either.do(remember_person, RememberPerson, GP, person=known)
    assert await either.store.read(notices_of, NoticesQuery(act=either.act(GP, ""))) is Notices.DIGEST


@pytest.mark.parametrize(
    ("time", "expected"), [("11:59", Way.SENT), ("12:00", Way.IN_THE_MORNING), ("12:01", Way.IN_THE_MORNING)]
)
async def test_a_vote_that_closes_soon_after_the_mornings_message_does_not_wait_for_it(world, time, expected):
    """The next message comes at eight on the next working day."""
    world.now = datetime(2026, 11, 24, 9, 0, tzinfo=UTC)
    decision = await world.opened(date="2026-11-26", time=time)
    world.now += timedelta(days=1)
    await chooses(world, Notices.DIGEST)
    assert await way(world, "reminder", decision=decision) is expected


async def test_what_is_put_off_stands_in_the_next_working_mornings_message_with_its_buttons(either):
    either.now = datetime(2026, 11, 27, 9, 0, tzinfo=UTC)
    decision = await either.opened()
    await chooses(either, Notices.DIGEST)
    query = WayQuery(act=either.act(GP, ""), kind="reminder", body=either.body, decision=decision)
    for _ in range(2):
        assert await either.store.run(put_off, query)
    (morning,) = await either.parcels("digest")
    assert (morning["to"], morning["data"]) == (GP, {"day": "2026-11-30"})
    either.now = datetime(2026, 11, 30, 8, 0, tzinfo=UTC)
    told = await either.store.read(digest, digest_query(either.act(GP, ""), morning["data"]))
    assert [line.owed.act for line in told.lines] == ["vote"]
    (row_button,) = buttons(view(told, words()).blocks)
    assert (row_button["text"]["text"], row_button["action_id"]) == ("Vote", "task.open")
    body, key = row_button["value"].split(":", 1)
    task = await either.ask(find_task, TaskQuery, GP, body=body, key=key)
    assert (task.line.owed.act, task.line.owed.decision) == ("vote", decision)


async def test_what_would_not_stand_there_is_asked_at_once(world):
    """Whoever has voted owes no vote: there is nothing that the message of the morning could list."""
    decision = await world.opened()
    await world.vote(decision, "gp")
    query = WayQuery(act=world.act(GP, ""), kind="interest-suggestion", body=world.body, decision=decision)
    assert not await world.store.run(put_off, query)
    assert await world.parcels("digest") == []


async def test_by_default_a_member_still_gets_a_result_in_which_their_vote_was_not_counted(world, monkeypatch):
    decision = await world.opened()
    await world.votes(decision, SEATS)
    await world.close(decision)
    stored = await world.look(lambda tx: tx.decision(decision))
    outcome = replace(stored.outcome, refused={"gp": "alternate-over-limit"})
    monkeypatch.setattr(Transaction, "decision", lambda *_: replace(stored, outcome=outcome))
    assert await read_result_way(world, decision, GP) is Way.SENT
    assert await read_result_way(world, decision, PEOPLE["dental"]) is Way.LEFT_TO_CHANNEL

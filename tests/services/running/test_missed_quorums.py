"""A vote between meetings that misses its quorum stays open for longer, or is held again, by itself."""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Result
from bot.services.decisions.closing import Closed, NotDue
from bot.text import words
from bot.views.decisions.card import card
from bot.views.messages import RENDER
from storage.facts import DecisionState
from tests.services.running.helpers.missed_quorums import all_of, due, where_missed
from tests.support.databases import new_database
from tests.support.services.world import DEADLINE, PEOPLE, World

WEEK = timedelta(days=7)
QUORUM = 6


@pytest.fixture
async def world(tmp_path):
    world = await World.start(new_database("sqlite", tmp_path))
    await world.people()
    yield world
    await world.store.stop()


@pytest.mark.parametrize(("voted", "stays"), [(QUORUM - 1, True), (QUORUM, False), (QUORUM + 1, False)])
async def test_one_vote_short_of_a_quorum_it_stays_open_for_a_week_more(world, voted, stays):
    await where_missed(world, "extended", days=7)
    decision = await world.opened()
    await world.votes(decision, [*PEOPLE][:voted])
    answer = await due(world, decision)
    assert isinstance(answer, NotDue if stays else Closed)
    brief = await world.brief(decision)
    assert brief.decision.closes_at == (DEADLINE + WEEK if stays else DEADLINE)
    assert brief.periods.extended is stays


async def test_the_votes_stay_and_those_who_have_not_voted_are_asked_again(world):
    await where_missed(world, "extended", days=7)
    decision = await world.opened()
    await world.votes(decision, ["lead", "gp"])
    before = len(await world.reminders())
    await due(world, decision)
    asked = (await world.reminders())[before:]
    assert {one["to"] for one in asked} == {*PEOPLE.values()} - {PEOPLE["lead"], PEOPLE["gp"]}
    brief, say = await world.brief(decision, PEOPLE["dental"]), words()
    assert "Voting was extended because it was not quorate." in RENDER["reminder"](brief, asked[0]["data"], say).text
    assert "Voting was extended" in card(brief, say).text
    assert "clock:decision:extended" in await world.events()

    await world.votes(decision, [*PEOPLE][2:])
    closed = await due(world, decision, DEADLINE + WEEK)
    assert (closed.result, closed.votes_for) == (Result.CARRIED, 12)


async def test_it_is_extended_once(world):
    await where_missed(world, "extended", days=7)
    decision = await world.opened()
    await due(world, decision)
    closed = await due(world, decision, DEADLINE + WEEK)
    assert closed.result is Result.INQUORATE
    assert len(await all_of(world)) == 1


async def test_a_second_vote_is_opened_in_the_same_words_and_there_is_no_third(world):
    await where_missed(world, "again", days=3)
    decision = await world.opened()
    await world.votes(decision, ["lead"])
    assert (await due(world, decision)).result is Result.INQUORATE
    first, second = await all_of(world)
    assert (second.text, second.again_of, second.attempt, second.opened_by) == (first.text, first.id, 2, PEOPLE["lead"])
    assert (second.closes_at, second.state) == (DEADLINE + timedelta(days=3), DecisionState.OPEN)
    asked = [one for one in await world.parcels("reminder") if one["decision"] == second.id]
    assert {one["to"] for one in asked} == {*PEOPLE.values()}
    assert (await due(world, second.id, second.closes_at)).result is Result.INQUORATE
    assert len(await all_of(world)) == 2


async def test_what_is_neither_accepted_nor_rejected_closes_and_says_so(world):
    await where_missed(world, "neither")
    decision = await world.opened()
    assert (await due(world, decision)).result is Result.INQUORATE
    brief = await world.brief(decision)
    assert any(one.code == "quorum-missed" for one in brief.outcome.findings)

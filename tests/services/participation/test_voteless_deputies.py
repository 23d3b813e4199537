"""Where the terms let a deputy attend but not vote, no one is asked for a vote that would not be counted."""

import pytest

from bot.services.alternates.nominations import NominateAlternate, nominate_alternate
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import list_asked, list_outstanding_votes
from bot.text import words
from bot.views.decisions.own_vote import can_vote, what_you_can_do
from bot.views.decisions.turnout import so_far
from tests.services.participation.helpers.deputy_limit import read
from tests.support.services.alternates.naming import answer, name
from tests.support.services.meeting_world import SEVEN, called, put
from tests.support.services.participation.deputies import WITH_DEPUTY, start
from tests.support.services.world import COLLEAGUE, PEOPLE, refused, terms_data

MEMBER = PEOPLE["dental"]


@pytest.fixture
async def covered(world):
    terms = terms_data()
    terms["alternates"]["votes"] = False
    world.body = (await world.adopt(key="south", name="South", channel="C0SOUTH", terms=terms)).body
    await answer(world, await name(world, scope="open"))
    return world


async def find_asked(world, decision):
    def look(tx):
        stored = tx.decision(decision)
        terms, facts = tx.terms_on(stored), load_facts(tx, stored)
        return dict(list_asked(terms, facts)).get("dental"), "dental" in list_outstanding_votes(terms, facts)

    return await world.look(look)


async def list_told(world, decision):
    return {message["to"] for message in await world.parcels() if message["decision"] == decision}


async def test_a_vote_between_meetings_stays_with_the_member(covered):
    decision = await covered.opened()
    assert await find_asked(covered, decision) == (MEMBER, False)
    assert COLLEAGUE not in await list_told(covered, decision)
    refused(await covered.vote(decision, COLLEAGUE), "alternates-have-no-vote")
    assert "don’t let" in what_you_can_do(await read(covered, decision, COLLEAGUE), words("en"))[0]
    asked = await covered.do(nominate_alternate, NominateAlternate, MEMBER, decision=decision, person=COLLEAGUE)
    refused(asked, "alternates-have-no-vote")
    assert (await covered.vote(decision, "dental")).stands


async def test_a_meeting_neither_asks_the_deputy_to_vote_nor_waits_for_them(covered):
    meeting = await called(covered)
    await start(covered, meeting, WITH_DEPUTY)
    motion = (await put(covered, meeting)).decision
    assert "dental" in await covered.look(lambda tx: tx.present_seats(meeting))
    assert await find_asked(covered, motion) == (None, False)
    assert COLLEAGUE not in await list_told(covered, motion)
    refused(await covered.vote(motion, COLLEAGUE), "alternates-have-no-vote")
    seen = await read(covered, motion, COLLEAGUE)
    assert (so_far(seen, words("en")), can_vote(seen)) == ("0 of 6 have voted", False)


async def test_a_meetings_turnout_leaves_out_a_chair_who_only_breaks_ties(world):
    terms = terms_data()
    terms["tie"] |= {"casting_vote": True, "only_vote": True}
    world.body = (await world.adopt(key="south", name="South", channel="C0SOUTH", terms=terms)).body
    meeting = await called(world)
    await start(world, meeting, SEVEN)
    motion = (await put(world, meeting)).decision
    assert not (await read(world, motion, PEOPLE["lead"])).reader.owes
    for seat in ("lead", "dental"):
        await world.vote(motion, seat)
    assert so_far(await read(world, motion, MEMBER), words("en")) == "1 of 6 has voted"

"""Where the terms have no consensus, "Agreed" counts as everyone entitled voting in favour."""

from __future__ import annotations

import pytest

from bot.papers.kept import said_in
from bot.rules.facts.record import Choice
from bot.services.console.commands import put_with_all_in_favour
from bot.services.meetings.tabling import PutDecision
from bot.text import words
from bot.views.papers.minutes import minutes
from tests.services.alternates.naming import answer, lodge
from tests.services.conflicts.test_recorded_interests import record
from tests.services.meeting_world import LEAD, gathered, look, matters, put
from tests.services.meetings.test_secretary_closes import MEMBERS, SPENDING, adopt_with
from tests.services.secrecy.months import accepted
from tests.services.world import PEOPLE, SECRETARY


def remove_consensus(terms):
    del terms["consensus"]
    for reading in terms["readings"]:
        if "consensus" in reading.get("setting", ""):
            reading["setting"] = "quorum"


@pytest.fixture
async def committee(world):
    await adopt_with(world, remove_consensus)
    return world


async def agree(world, meeting, **motion):
    item = (await matters(world, meeting))[0]
    facts = {"item": item.id, "title": item.title, "text": "That we do.", "declared": "Asked.", "consensus": "vote"}
    facts |= {"decision_class": "ordinary", **motion}
    decision = accepted(await world.do(put_with_all_in_favour, PutDecision, SECRETARY, **facts)).decision
    return (await world.brief(decision)).outcome


@pytest.mark.parametrize(("present", "result"), [(8, "lost"), (9, "carried"), (10, "carried")])
async def test_spending_still_needs_its_nine_votes(committee, present, result):
    meeting = await gathered(committee, MEMBERS[: present - 1])
    outcome = await agree(committee, meeting, **SPENDING)
    assert (outcome.result, outcome.votes_for, outcome.votes_against) == (result, present, 0)
    assert len(await committee.parcels("write-up-receipt")) == present


async def test_a_member_who_left_the_room_is_not_counted_and_no_show_of_hands_is_claimed(committee):
    meeting = await gathered(committee, MEMBERS)
    await record(committee, (await matters(committee, meeting))[0].id)
    assert (await agree(committee, meeting)).votes_for == 11
    text = said_in(minutes(await look(committee, meeting, LEAD), words()))
    assert "RESOLVED" in text
    assert "show of hands" not in text


@pytest.mark.parametrize(("instruction", "figures"), [(None, (12, 0)), (Choice.AGAINST, (11, 1))])
async def test_a_free_proxy_is_in_favour_and_an_instruction_stands(committee, instruction, figures):
    meeting = await gathered(committee, [seat for seat in MEMBERS if seat != "dental"])
    proxy = await lodge(committee, by="dental", to="gp", scope="meeting", meeting=meeting, instruction=instruction)
    await answer(committee, proxy, by=PEOPLE["gp"])
    outcome = await agree(committee, meeting)
    assert (outcome.votes_for, outcome.votes_against) == figures


async def test_a_proposer_cannot_second_their_own_motion(world):
    result = await put(world, await gathered(world), supported_by=(PEOPLE["gp"], PEOPLE["gp"]))
    assert result.errors["seconded_by"].code == "supporter-twice"

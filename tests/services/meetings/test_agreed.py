"""Where the terms have no consensus, "Agreed" counts as everyone entitled voting in favour."""

import json

import pytest

from bot.documents.model.kept import said_in
from bot.documents.writers import written
from bot.rules.facts.record import Choice
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.console.commands import put_with_all_in_favour
from bot.services.meetings.motions import PutDecision
from bot.text import words
from bot.views.papers.downloads import drawn
from bot.views.papers.minutes import minutes
from tests.services.conflicts.helpers.recorded_interests import record
from tests.services.meetings.helpers.agreed import remove_consensus
from tests.services.meetings.helpers.secretary_closes import MEMBERS, SPENDING, adopt_with
from tests.support.services.alternates.naming import answer, lodge
from tests.support.services.corrections.correcting import correct, voted
from tests.support.services.meeting_world import LEAD, gathered, look, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import enter_motion, finish_meeting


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
    assert len(await committee.parcels("write-up-receipt")) == 12  # Those who were left out are told so.


async def test_a_member_who_left_the_room_is_not_counted_and_no_show_of_hands_is_claimed(committee):
    meeting = await gathered(committee, MEMBERS)
    await record(committee, (await matters(committee, meeting))[0].id)
    assert (await agree(committee, meeting)).votes_for == 11
    text = said_in(minutes(await look(committee, meeting, LEAD), words()))
    assert ("RESOLVED: That we do." in text, "unanimously" in text) == (True, False)
    assert "show of hands" not in text


@pytest.mark.parametrize(("instruction", "figures"), [(None, (12, 0)), (Choice.AGAINST, (11, 1))])
async def test_a_free_proxy_is_in_favour_and_an_instruction_stands(committee, instruction, figures):
    meeting = await gathered(committee, [seat for seat in MEMBERS if seat != "dental"])
    proxy = await lodge(committee, by="dental", to="gp", scope="meeting", meeting=meeting, instruction=instruction)
    await answer(committee, proxy, by=PEOPLE["gp"])
    outcome = await agree(committee, meeting)
    assert (outcome.votes_for, outcome.votes_against) == figures


@pytest.mark.parametrize(
    ("present", "label", "row"),
    [
        (8, "Agreed without a count; 8 present; 9 needed in favour.", ("At a meeting, by vote", "meeting-vote", 8)),
        (9, "RESOLVED:", ("At a meeting, agreed", "meeting-agreed", None)),
    ],
)
async def test_what_was_only_agreed_is_exported_without_figures_unless_they_defeated_it(committee, present, label, row):
    meeting = await gathered(committee, MEMBERS[: present - 1])
    await agree(committee, meeting, **SPENDING)
    assert label in said_in(minutes(await look(committee, meeting, LEAD), words()))
    listed = await read_register(committee)
    assert (listed["how"], listed["how_code"], listed["for"]) == row


async def test_a_unanimous_show_of_hands_is_still_a_vote(committee):
    meeting = await gathered(committee, MEMBERS)
    await enter_motion(committee, meeting, consensus="vote")
    assert "RESOLVED, unanimously:" in said_in(minutes(await look(committee, meeting, LEAD), words()))
    assert (await read_register(committee))["how"] == "At a meeting, by vote"


async def test_a_correction_that_gives_the_hands_makes_it_a_vote(committee):
    meeting = await gathered(committee, MEMBERS)
    await agree(committee, meeting)
    await finish_meeting(committee, meeting)
    (tabled,) = await committee.look(lambda tx: tx.tabled_at(meeting))
    assert not await correct(committee, meeting, voted(tabled.decision, gp=None))
    assert "RESOLVED (11 for, 0 against):" in said_in(minutes(await look(committee, meeting, LEAD), words()))


async def read_register(world):
    brief = await world.ask(document, DocumentQuery, SECRETARY, document=Document.DECISIONS, body=world.body)
    (row,) = json.loads(written(drawn(brief, words()), "json"))["sheets"]["decisions"]["rows"]
    return row


async def test_a_proposer_cannot_second_their_own_motion(world):
    result = await put(world, await gathered(world), supported_by=(PEOPLE["gp"], PEOPLE["gp"]))
    assert result.errors["seconded_by"].code == "supporter-twice"

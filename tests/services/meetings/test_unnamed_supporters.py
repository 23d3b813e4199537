"""A rule that motions are seconded does not require the names to be minuted."""

from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.console.commands import put_for_show_of_hands, put_with_all_in_favour
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.meetings.motions import PutDecision
from bot.terms.reading import read_terms_data
from bot.text import words
from bot.views.corrections.wording import describe_change
from bot.views.papers.minutes import minutes
from storage.facts.record_corrections import SupportChange
from tests.support.services import meeting_world as m
from tests.support.services.corrections.correcting import correct, draft
from tests.support.services.deciding import adopt
from tests.support.services.running.own_terms import verified, where
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import finish_meeting
from tests.support.tiers import SERVICE_DATABASES

world = pytest.fixture(verified, params=SERVICE_DATABASES, name="world")
TWO = {"count": "for", "at_least": 2}
NOT_THE_CHAIR = {"all": [TWO, {"count": "for", "who": {"office": "chair"}, "at_most": 0}]}


def name(*seats):
    return tuple(PEOPLE.get(seat, "") for seat in seats)


def get_errors(answer):
    return {field: finding.code for field, finding in answer.errors.items()}


async def gather(world, rule=TWO):
    await where(world, meeting={"seconded": {"clause": "7", "rule": rule}})
    return await m.gathered(world)


async def read_minutes(world, meeting):
    brief = await m.look(world, meeting, m.LEAD)
    return said_in(minutes(brief, words())), brief.held


@pytest.mark.parametrize(
    ("seats", "sentence"),
    [(("",), ""), (("gp",), "Proposed by {gp}."), (("", "dental"), "Seconded by {dental}.")],
    ids=["neither", "proposer", "seconder"],
)
async def test_an_agreed_motion_names_only_those_who_were_taken_down(world, seats, sentence):
    meeting = await gather(world)
    assert (await m.put(world, meeting, consensus="agreed", supported_by=name(*seats))).result == "carried"
    text, held = await read_minutes(world, meeting)
    assert sentence.format_map(held) in text
    assert text.count("Proposed by") + text.lower().count("seconded by") == bool(sentence)


async def test_the_council_model_records_agreed_with_neither_name(world):
    seats = dict(zip(("chair", "vice-chair", *(f"councillor-{n}" for n in range(1, 6))), PEOPLE.values(), strict=False))
    fill = {"country": "england", "seconder": "needed", "recused_present": "left-out"}
    await adopt(world, read_terms_data("council"), seats=seats, fill=fill, meetings=(), attendees={})
    meeting = await m.called(world, kind="extraordinary")
    world.now = m.HELD + timedelta(days=2)
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=tuple(seats)))
    motion = {"title": "Bench", "text": "That the bench be moved.", "decision_class": "ordinary", "declared": "Asked."}
    item = (await m.matters(world, meeting))[0].id
    assert (await world.do(put_with_all_in_favour, PutDecision, SECRETARY, item=item, **motion)).result == "carried"
    assert "Proposed by" not in (await read_minutes(world, meeting))[0]


async def test_a_show_of_hands_needs_no_names(world):
    item = (await m.matters(world, await gather(world)))[0].id
    motion = {"title": "Clinics", "text": "That we hold clinics.", "decision_class": "ordinary", "consensus": "vote"}
    assert (await world.do(put_for_show_of_hands, PutDecision, m.LEAD, item=item, declared="Asked.", **motion)).ref


async def test_a_vote_needs_the_names_only_while_members_can_cast_it_online(world):
    meeting = await gather(world)
    assert get_errors(await m.put(world, meeting)) == {"proposed_by": "supporter-not-there"}
    world.now = m.HELD + timedelta(days=2)
    assert (await m.put(world, meeting)).ref


async def test_anyone_who_is_named_must_have_been_able_to_support_it(world):
    meeting = await gather(world, NOT_THE_CHAIR)

    async def put(*seats):
        return await m.put(world, meeting, consensus="agreed", supported_by=name(*seats))

    assert get_errors(await put("lead")) == get_errors(await put("gp", "gp")) == {"seconded_by": "too-few-ask"}
    assert get_errors(await put("", "development-manager")) == {"seconded_by": "supporter-not-there"}
    assert (await put("gp")).ref


async def test_a_correction_removes_names_from_the_minutes_and_the_card(world):
    meeting = await gather(world, NOT_THE_CHAIR)
    motion = (await m.put(world, meeting, consensus="agreed", supported_by=name("gp", "dental"))).decision
    await finish_meeting(world, meeting)
    assert (await world.brief(motion, SECRETARY)).proposed_by == PEOPLE["gp"]
    refused = await draft(world, meeting, SupportChange(decision=motion, people=name("lead")))
    assert get_errors(refused) == {"seconders": "too-few-ask"}

    await correct(world, meeting, SupportChange(decision=motion, people=name("", "dental")))
    text, held = await read_minutes(world, meeting)
    assert f"Seconded by {held['dental']}." in text
    assert "Proposed by" not in text
    assert (await world.brief(motion, SECRETARY)).proposed_by == ""

    no_one = SupportChange(decision=motion, people=("",))
    await correct(world, meeting, no_one)
    assert "seconded by" not in (await read_minutes(world, meeting))[0].lower()
    brief = await world.ask(read_correcting, CorrectingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    assert describe_change(brief, no_one, words())[-1] == "No proposer or seconder is named."

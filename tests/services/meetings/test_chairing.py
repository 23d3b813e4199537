"""Who presides at a meeting, who may hand the chair over, and what goes with it: beginning, ties, ratification."""

from datetime import datetime, timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.console.screen import read_console
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.console.screen import render_console
from storage.facts import PresenceState
from tests.services.meetings.helpers.chairing import PLANNER, presides, tied
from tests.support.services.alternates.alternate_confirmations import named
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called, close, gathered, here, look, put
from tests.support.services.meetings.following import carried, prompted, ratifies
from tests.support.services.planning import CHAIR, VICE, planning_group
from tests.support.services.world import COLLEAGUE, MEETING, OTHER, PEOPLE, SECRETARY, refused


async def test_the_casting_vote_is_theirs_who_presided_when_the_vote_was_closed(either):
    meeting = await planning_group(either)
    decision = await tied(either, meeting)
    assert (await presides(either, meeting, "director-of-planning", SECRETARY)).presiding == "director-of-planning"
    facts = {"decision": decision, "choice": Choice.FOR}
    refused(await either.do(give_casting_vote, GiveCastingVote, PLANNER, **facts), "not-the-casting-voter", "6")
    given = await either.do(give_casting_vote, GiveCastingVote, CHAIR, **facts)
    assert (given.seat, given.result) == ("director-of-public-health", "carried")


async def test_nobody_takes_the_chair_from_a_chair_who_is_there(world):
    meeting = await planning_group(world)
    refused(await presides(world, meeting, "county-director", VICE), "chair-presides")
    decision = (await put(world, meeting, by=CHAIR)).decision
    refused(await presides(world, meeting, "director-of-planning", SECRETARY), "chair-presides")
    assert (await presides(world, meeting, "county-director", CHAIR)).presiding == "county-director"
    assert (await close(world, decision, VICE)).result == "lost"
    assert (await presides(world, meeting, "director-of-public-health", CHAIR)).presiding == "director-of-public-health"


async def test_the_vice_chair_presides_once_the_chair_has_left(world):
    meeting = await planning_group(world)
    await here(world, meeting, CHAIR, PresenceState.LEFT)
    assert (await presides(world, meeting, "county-director", VICE)).presiding == "county-director"


async def test_the_leads_named_alternate_begins_the_meeting_and_presides(world):
    meeting = await called(world)
    await named(world, meeting, "lead")
    await named(world, meeting, "gp", OTHER)
    world.now = HELD
    refused(await world.do(begin, Begin, OTHER, meeting=meeting), "not-running-it")
    assert (await world.do(begin, Begin, COLLEAGUE, meeting=meeting)).presiding == "lead"
    brief = await look(world, meeting)
    assert [(one.seat, one.person, one.state) for one in brief.presences] == [("lead", COLLEAGUE, "acting")]


@pytest.mark.parametrize("seat", ["lead", "gp"])
async def test_whoever_presides_is_asked_for_the_meetings_answer_and_records_it(world, seat):
    decision = await carried(world, decision_class="ordinary", amount="")
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await named(world, meeting, "lead")
    world.now = MEETING
    await world.do(begin, Begin, COLLEAGUE, meeting=meeting)
    for member in SEVEN:
        await here(world, meeting, member)
    if seat == "gp":
        await presides(world, meeting, "gp", COLLEAGUE)
    person = COLLEAGUE if seat == "lead" else PEOPLE["gp"]
    await prompted(world, MEETING)
    assert {p["to"] for p in await world.parcels("ratification-prompt")} - {SECRETARY} == {LEAD, person} - {SECRETARY}
    assert (await ratifies(world, decision, by=person)).ratified is True


async def test_a_clock_that_was_set_back_empties_no_room(either):
    """PostgreSQL's clock may be; SQLite's is held from it, but here the test holds both."""
    meeting = await gathered(either)
    either.now = HELD.replace(hour=13)
    answer = await put(either, meeting, consensus="agreed")
    assert answer.result == "carried"
    await here(either, meeting, "gp", PresenceState.LEFT)
    assert (await either.brief(answer.decision)).outcome.present == 7


async def test_nor_does_it_bring_a_former_presider_back(either):
    meeting = await planning_group(either)
    await presides(either, meeting, "county-director", CHAIR)
    either.now = HELD.replace(hour=13)
    decision = await tied(either, meeting, by=VICE)
    assert {p["to"] for p in await either.parcels("casting-request")} == {VICE}
    facts = {"decision": decision, "choice": Choice.FOR}
    refused(await either.do(give_casting_vote, GiveCastingVote, CHAIR, **facts), "not-the-casting-voter", "6")
    assert (await either.do(give_casting_vote, GiveCastingVote, VICE, **facts)).result == "carried"


async def test_nobody_notes_as_gone_whoever_presides_over_an_open_vote_and_answers(either):
    meeting = await gathered(either)
    decision = (await put(either, meeting)).decision
    away = {"meeting": meeting, "seats": {"lead": "left"}}
    finding = refused(await either.do(note_others, NoteOthers, SECRETARY, **away), "presides-over-a-vote")
    refused(await either.do(preside, Preside, SECRETARY, meeting=meeting, seat="gp"), "chair-presides")
    either.now += timedelta(minutes=10)
    await either.vote(decision, "lead")
    either.now = datetime.fromisoformat(finding.facts["begins_at"])
    refused(await either.do(note_others, NoteOthers, SECRETARY, **away), "presides-over-a-vote")
    either.now += timedelta(minutes=11)
    assert hasattr(await either.do(note_others, NoteOthers, SECRETARY, **away), "there"), "who fell silent is replaced"
    assert (await either.do(preside, Preside, SECRETARY, meeting=meeting, seat="gp")).presiding == "gp"


async def test_whoever_presides_says_themselves_that_they_leave_during_a_vote(world):
    meeting = await gathered(world)
    await put(world, meeting)
    assert hasattr(await here(world, meeting, "lead", PresenceState.LEFT), "there")
    assert (await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="gp")).presiding == "gp"


async def test_whoever_is_given_the_chair_and_whoever_had_it_hear_of_it(either):
    meeting = await gathered(either)
    decision = (await put(either, meeting)).decision
    await presides(either, meeting, "gp", LEAD)
    assert [p["to"] for p in await either.parcels("chair-handed")] == [PEOPLE["gp"]]
    reader = (await look(either, meeting, PEOPLE["gp"])).reader
    assert reader.presides
    assert not (await look(either, meeting, LEAD)).reader.presides
    assert hasattr(await close(either, decision, "gp"), "result")
    await presides(either, meeting, "pharmacy", SECRETARY)
    told = [p["to"] for p in await either.parcels("chair-handed")]
    assert sorted(told[1:]) == sorted([PEOPLE["gp"], PEOPLE["pharmacy"]])


async def test_handing_over_is_offered_only_to_those_who_can(world):
    meeting = await planning_group(world)

    async def list_offered():
        consoles = [await world.ask(read_console, MeetingQuery, by, meeting=meeting) for by in (CHAIR, VICE, SECRETARY)]
        return [
            console.reader for console in consoles if "meeting.preside" in str(render_console(console, words("en")))
        ]

    assert await list_offered() == [CHAIR, SECRETARY]
    await put(world, meeting, by=CHAIR)
    assert await list_offered() == [CHAIR]
    await presides(world, meeting, "county-director", CHAIR)
    assert await list_offered() == [CHAIR, VICE, SECRETARY]

"""What members are told when the quorum needs someone in person, or a group."""

import json
from dataclasses import replace

import pytest

from bot.documents.model.kept import said_in
from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms as VerifiedTerms
from bot.rules.decision.quorum_questions import find_needed_in_person
from bot.rules.engine.decide import decide
from bot.rules.terms.reading import read_terms
from bot.services.alternates.stand_ins import NameStandIn, name_stand_in
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.results.rules_input import serialize_record
from bot.text import words
from bot.views.decisions.card import list_quorum_risks
from bot.views.meetings.quorum import quorum_line
from bot.views.messages import AT_MEETINGS
from bot.views.papers.downloads import drawn
from storage.facts import PresenceState
from tests.services.meetings.helpers.in_person import needing
from tests.support.rules.proof.in_person import RULES, SLOTS
from tests.support.rules.proof.small import RICH, body, every, record, rich
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called, here, look
from tests.support.services.world import FILL, PEOPLE, SECRETARY

CHAIR = {"office": "chair", "in_person": True}


@pytest.mark.parametrize(
    ("who", "number", "needed"),
    [
        (CHAIR, 1, {"lead"}),
        ({"office": "chair"}, 1, set()),
        ({"seats": ["gp", "dental"], "in_person": True}, 1, set()),
        ({"seats": ["gp", "dental"], "in_person": True}, 2, {"gp", "dental"}),
    ],
)
def test_a_member_is_needed_only_if_no_one_else_will_do(who, number, needed):
    assert find_needed_in_person(read_terms(needing(who, number), FILL)) == needed


@pytest.mark.parametrize(("who", "is_quorate"), [(CHAIR, False), ({"office": "chair"}, True)])
async def test_a_meeting_under_a_stand_in(world, who, is_quorate):
    meeting = await called(await adopt(world, needing(who)))
    await world.do(name_stand_in, NameStandIn, LEAD, meeting=meeting, person=PEOPLE["gp"])
    world.now = HELD
    await world.do(begin, Begin, PEOPLE["gp"], meeting=meeting)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=dict.fromkeys(SEVEN, "present"))
    brief = await look(world, meeting)
    assert brief.quorum.met is is_quorate
    assert ("in person, who has not taken part" in quorum_line(brief, brief.quorum, words())) is not is_quorate


@pytest.mark.parametrize("presiding", ["lead", "gp"])
async def test_the_minutes_say_whether_the_chair_was_there_in_person(world, presiding):
    meeting = await called(await adopt(world, needing(CHAIR)))
    if presiding != "lead":
        await world.do(name_stand_in, NameStandIn, LEAD, meeting=meeting, person=PEOPLE[presiding])
    world.now = HELD
    await world.do(begin, Begin, PEOPLE[presiding], meeting=meeting)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=dict.fromkeys(SEVEN, "present"))
    await world.do(close_meeting, CloseMeeting, PEOPLE[presiding], meeting=meeting, confirmed=True)
    brief = await world.ask(
        document, DocumentQuery, "", document=Document.MINUTES, about=meeting, owed=True, body="talks"
    )
    minutes = said_in(drawn(brief, words()))
    assert ("The meeting was quorate" in minutes) is (presiding == "lead")
    for sentence in ("The meeting was not quorate", "The quorum needs Person U01 in person, who has not taken part"):
        assert (sentence in minutes) is (presiding != "lead")


async def test_apologies_from_a_member_needed_in_person_warn_them_and_the_officers(world):
    meeting = await called(await adopt(world, needing({"seats": ["gp"], "in_person": True})))

    async def read(kind, person):
        return AT_MEETINGS[kind](await look(world, meeting, person), {"seat": "gp"}, words()).text

    await here(world, meeting, "dental", PresenceState.APOLOGIES)
    assert not await world.parcels("chair-absent")
    await here(world, meeting, "gp", PresenceState.APOLOGIES)
    assert LEAD in [message["to"] for message in await world.parcels("chair-absent")]
    assert "The quorum needs you in person" in await read("absent-asked", PEOPLE["gp"])
    assert "The meeting will not be quorate" in await read("chair-absent", LEAD)
    await here(world, meeting, "gp", PresenceState.EXPECTED)
    assert "is now expected" in await read("chair-absent", LEAD)


@pytest.mark.parametrize(
    ("who", "card", "result"),
    [
        (CHAIR, "until the Lead takes part in person", "in person, who has not taken part"),
        ({"classes": ["general-practice"]}, "“general practice”", "“general practice” members, 0 took part"),
        ({"seats": ["gp"]}, "without more from {title}", "{title} must be present for a quorum, and did not take part"),
    ],
)
async def test_the_card_and_the_result_name_who_is_missing(world, who, card, result):
    decision = await (await adopt(world, needing(who))).opened()
    await world.votes(decision, SEVEN[1:])
    brief = await world.brief(decision)
    title = brief.terms.seat("gp").title
    assert card.format(title=title) in " ".join(list_quorum_risks(brief, words()))
    await world.close(decision)
    reasons = [words().finding(finding, brief.terms) for finding in (await world.brief(decision)).outcome.findings]
    assert result.format(title=title) in " ".join(reasons)


@pytest.mark.parametrize("name", RULES)
def test_the_verifier_counts_as_the_engine_does(name):
    data = body(2, quorum=RULES[name], **SLOTS)
    terms, verified = read_terms(data), VerifiedTerms({"terms": data, "fill": {}})
    for states in every(2, RICH):
        facts = replace(record(rich(states)), presiding="s2", stands_in=True)
        assert decided(verified, json.loads(serialize_record(facts))).result == decide(terms, facts).result, states

import json

from bot.services.briefs.meeting import meeting_brief
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import WitnessRecord, witness_record
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.decisions.result import result
from bot.views.messages import AT_MEETINGS
from bot.views.minutes.minutes import render_verification_code
from bot.views.votes.explanation import explanation
from tests.services.proof.helpers.checkpoints import latest, log
from tests.support.services.meeting_world import LEAD, gathered
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, refused
from tests.support.views.reading import buttons, read


async def asked(world, meeting, person):
    about = await world.ask(meeting_brief, MeetingQuery, person, meeting=meeting, reader=person, owed=True)
    return AT_MEETINGS["minutes-ready"](about, {"meeting": meeting}, words())


async def open_code(world, meeting, person):
    about = await world.ask(meeting_brief, MeetingQuery, person, meeting=meeting, reader=person)
    return render_verification_code(about, words())["blocks"]


async def test_after_a_meeting_the_chair_and_the_secretary_can_write_down_its_words_and_it_is_logged(world):
    meeting = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    taken = await latest(world)
    request = await asked(world, meeting, SECRETARY)
    assert taken.words not in str(request)
    assert "minutes.code" in [one["action_id"] for one in buttons(request.blocks)]
    before = await open_code(world, meeting, SECRETARY)
    assert f"on paper: {taken.words}. The minutes will carry a later one." in " ".join(read(before))
    assert "minutes.witness" in [one["action_id"] for one in buttons(before)]

    told = [await world.do(witness_record, WitnessRecord, SECRETARY, meeting=meeting) for _ in range(2)]
    assert {one.words for one in told} == {taken.words}
    seen = [json.loads(one.bytes) for one in await log(world) if one.type == "slack:checkpoint:witnessed"]
    assert [(one["actor"]["user"], one["data"]) for one in seen] == [
        (SECRETARY, {"size": taken.size, "root": taken.root, "words": taken.words})
    ]
    after = await asked(world, meeting, SECRETARY)
    assert f"You’ve kept the verification code: {taken.words}" in " ".join(read(after.blocks))
    assert "minutes.witness" not in [one["action_id"] for one in buttons(await open_code(world, meeting, SECRETARY))]
    assert "minutes.witness" in [one["action_id"] for one in buttons(await open_code(world, meeting, LEAD))]
    refused(await world.do(witness_record, WitnessRecord, PEOPLE["gp"], meeting=meeting), "not-running-it")


async def test_a_result_shows_the_words_of_the_record_as_it_was_at_the_close_and_keeps_them(world):
    decision = await world.opened()
    await world.votes(decision, SEATS[:9])
    await world.close(decision)
    then = (await latest(world)).words
    await world.opened(title="Another", date="2026-12-18", if_asked="different")
    assert (await latest(world)).words != then
    assert then not in str(result(await world.brief(decision), words()))
    assert f"Verification code: {then}" in read(explanation(await world.brief(decision), words())["blocks"])[-1]

"""A correction of draft minutes is answered: put right, or left as it is with a reason; and the member hears of it."""

import pytest

from bot.documents.model import Book
from bot.documents.model.kept import packed
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.documents.downloads import IssueFile, issue_file
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.corrections import AnswerCorrection, Correct, answer_correction, correct
from bot.services.minutes.minutes import SendMinutes, send_minutes
from tests.support.services.meeting_world import LEAD, gathered, look, matters
from tests.support.services.world import ATTENDING, COLLEAGUE, PEOPLE, SECRETARY, STRANGER, refused


@pytest.fixture
async def corrected(either):
    """A meeting whose draft minutes a member wants put right, and what was asked."""
    meeting = await gathered(either)
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await either.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    await either.do(correct, Correct, PEOPLE["gp"], meeting=meeting, words="I was there from the start.")
    (asked,) = (await look(either, meeting)).corrections
    return either, meeting, asked.id


async def answers(world, meeting, asked, by=SECRETARY, **facts):
    command = {"meeting": meeting, "correction": asked, "taken": True, **facts}
    return await world.do(answer_correction, AnswerCorrection, by, **command)


async def test_what_is_put_right_stands_in_the_notes_and_the_member_is_told(corrected):
    world, meeting, asked = corrected
    item = (await matters(world, meeting))[0].id
    assert (await answers(world, meeting, asked, notes={item: "Dr Pugh was there."})).taken
    brief = await look(world, meeting)
    assert {one.item.id: one.item.note for one in brief.items}[item] == "Dr Pugh was there."
    assert [(one.answers, one.taken) for one in brief.corrections] == [(None, None), (asked, True)]
    assert [p["to"] for p in await world.parcels("minutes-corrected")] == [PEOPLE["gp"]]
    refused(await answers(world, meeting, asked), "correction-answered")


async def test_what_is_left_as_it_is_needs_a_reason_and_changes_no_note(corrected):
    world, meeting, asked = corrected
    item = (await matters(world, meeting))[0].id
    assert set((await answers(world, meeting, asked, taken=False)).errors) == {"words"}
    answer = await answers(world, meeting, asked, taken=False, words="The list says half past.", notes={item: "No."})
    assert answer.taken is False
    assert "No." not in {one.item.note for one in (await look(world, meeting)).items}


async def test_only_whoever_runs_the_body_answers(corrected):
    world, meeting, asked = corrected
    refused(await answers(world, meeting, asked, by=PEOPLE["dental"]), "not-running-it")
    refused(await answers(world, meeting, "nothing"), "no-such-offer")


async def have(world, person, language="en", form="word"):
    """Somebody was sent these minutes as a file."""
    facts = {"body": world.body, "document": "minutes", "about": "2026-12-03", "language": language, "form": form}
    tree = packed(Book(title="Minutes", body="Cluster", lang="en-GB", sheets=(), at=world.now))
    await world.do(issue_file, IssueFile, person, **facts, tree=tree, sha256="0" * 64, person=person)


async def sent_again(world):
    """Who was told of another draft, and who was sent it as a file, since the secretariat had the first."""
    files = [p for p in await world.parcels("file") if p["data"].get("correction")]
    return [p["to"] for p in await world.parcels("minutes-redrafted")], files


async def test_whoever_has_the_draft_is_sent_the_next_one_once_and_nobody_else(corrected):
    world, meeting, asked = corrected
    item = (await matters(world, meeting))[0].id
    await have(world, PEOPLE["dental"])
    await have(world, PEOPLE["dental"], form="pdf")
    await have(world, STRANGER)
    await answers(world, meeting, asked, notes={item: "Dr Pugh was there."})
    told, files = await sent_again(world)
    assert sorted(told) == sorted({*PEOPLE.values(), *ATTENDING.values()} - {PEOPLE["gp"], PEOPLE["dental"]})
    assert [(p["to"], p["data"]["forms"], p["data"]["tongue"]) for p in files] == [
        (PEOPLE["dental"], "word pdf", "mine")
    ]
    assert {p["data"]["items"] for p in files} == {item}


@pytest.mark.parametrize(("languages", "tongue"), [(("cy",), "other"), (("en", "cy"), "both")])
async def test_the_next_draft_comes_in_the_languages_in_which_somebody_has_it(corrected, languages, tongue):
    world, meeting, asked = corrected
    for language in languages:
        await have(world, PEOPLE["gp"], language)
    await answers(world, meeting, asked)
    told, files = await sent_again(world)
    assert PEOPLE["gp"] not in told
    assert [(p["to"], p["data"]["tongue"]) for p in files] == [(PEOPLE["gp"], tongue)]


async def test_what_is_left_as_it_is_makes_no_other_draft(corrected):
    world, meeting, asked = corrected
    await have(world, PEOPLE["dental"])
    await answers(world, meeting, asked, taken=False, words="The list says half past.")
    assert await sent_again(world) == ([], [])


async def test_a_correction_before_the_draft_is_sent_tells_nobody_of_another(either):
    meeting = await gathered(either)
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await have(either, SECRETARY)
    await either.do(correct, Correct, PEOPLE["gp"], meeting=meeting, words="I was there from the start.")
    (asked,) = (await look(either, meeting)).corrections
    assert (await answers(either, meeting, asked.id)).taken
    assert await sent_again(either) == ([], [])


async def test_a_new_member_who_never_had_the_draft_is_sent_no_other(corrected):
    world, meeting, asked = corrected
    seat = {"body": world.body, "place": "seat:dental", "person": COLLEAGUE, "agreed": "The meeting"}
    assert (await world.do(appoint, Appoint, SECRETARY, **seat)).now
    await answers(world, meeting, asked)
    told, _ = await sent_again(world)
    assert COLLEAGUE not in told
    assert PEOPLE["dental"] not in told

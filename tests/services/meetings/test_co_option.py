"""Someone who is co-opted to a vacancy sits and votes from that item, live or in a write-up."""

from copy import deepcopy
from datetime import timedelta

import pytest

from bot.services.bodies.appointments import Appoint, appoint
from bot.services.briefs import attendance as summary
from bot.services.console.screen import read_console
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.participants.attendance_history import lapsed_by
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.papers.minute_attendance import list_attendance
from tests.support.services import past_meeting_world as past
from tests.support.services.deciding import adopt
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, gathered, look, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, FILL, PEOPLE, SEATS, SECRETARY, terms_data
from tests.support.services.write_up_world import LATER, answer, audit, enter_motion, finish_meeting, get_result

VACANT = "dental"
LIVE = timedelta(minutes=5)
DAY = HELD.date()
PRESENT = [seat for seat in SEATS if seat not in ("lead", VACANT)][:5]
"""With the Lead, six: a majority of the 11 in post, but not of 12 (clause 3.2.4)."""


async def start(world, delay, terms=None):
    seats = {seat: person for seat, person in PEOPLE.items() if seat != VACANT}
    await adopt(world, terms or terms_data(), seats=seats, fill=FILL, meetings=())
    meeting = await gathered(world, PRESENT)
    world.now = HELD + delay
    return meeting


async def co_opt(world, since=DAY, seat=VACANT):
    facts = {"place": f"seat:{seat}", "person": COLLEAGUE, "agreed": "Co-opted", "since": str(since or "")}
    appointed = accepted(await world.do(appoint, Appoint, SECRETARY, body=world.body, **facts))
    world.now += timedelta(seconds=1)
    return appointed


async def tick(world, meeting):
    return await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={VACANT: "present"})


async def get_figures(world, decision):
    outcome = (await world.brief(decision)).outcome
    return outcome.votes_for, outcome.base


@pytest.mark.parametrize("delay", [LATER, LIVE], ids=["later", "live"])
async def test_a_co_opted_member_counts_from_the_next_motion(world, tmp_path, delay):
    meeting = await start(world, delay)
    election = await enter_motion(world, meeting, 0)
    await co_opt(world)
    accepted(await tick(world, meeting))
    following = await enter_motion(world, meeting, 1)
    await finish_meeting(world, meeting)
    assert await past.list_entry_ids(world, meeting) == []  # It is carried without them, so nothing waits.
    assert [await get_figures(world, motion) for motion in (election, following)] == [(6, 11), (7, 12)]
    assert {await get_result(world, motion) for motion in (election, following)} == {("carried",)}
    brief = await look(world, meeting, SECRETARY)
    attendance = " ".join(run.words for part in list_attendance(brief, words()) for run in part.runs)
    assert brief.holders[VACANT] == COLLEAGUE
    assert "Vacant" not in attendance
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("delay", [LATER, LIVE], ids=["later", "live"])
async def test_a_result_that_depends_on_the_appointment_is_to_be_confirmed(world, tmp_path, delay):
    meeting = await start(world, delay)
    await co_opt(world)
    accepted(await tick(world, meeting))
    motion = await enter_motion(world, meeting, against=[VACANT])  # Six is a majority of 11, but not of 12.
    await finish_meeting(world, meeting)
    assert await get_result(world, motion) == ("undetermined", "confirmation")
    (request,) = await Inbox(world, "confirmation-request", "write-up-request").texts(LEAD)
    assert "whose appointment was entered after the meeting started" in request
    assert "Took part as a new member." in request
    accepted(await answer(world, "lead", motion))
    assert await get_result(world, motion) == ("lost",)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("days", "holder"), [(-1, COLLEAGUE), (0, COLLEAGUE), (1, None)])
async def test_a_later_appointment_counts_only_if_it_is_dated_by_the_meetings_day(world, days, holder):
    meeting = await start(world, LATER)
    await co_opt(world, DAY + timedelta(days=days))
    assert (await look(world, meeting)).holders[VACANT] == holder


@pytest.mark.parametrize("delay", [LATER, LIVE], ids=["later", "live"])
@pytest.mark.parametrize("takes_part", [False, True])
async def test_no_one_is_absent_from_the_meeting_that_co_opts_them(world, delay, takes_part):
    meeting = await start(world, delay)
    await co_opt(world)
    if takes_part:
        accepted(await tick(world, meeting))
    await finish_meeting(world, meeting)
    brief = await look(world, meeting, SECRETARY)
    lines = ("".join(run.words for run in part.runs) for part in list_attendance(brief, words()))
    (absent,) = (line for line in lines if line.startswith("Absent"))
    assert len(absent.split(", ")) == 5  # Six of the 11 earlier members came.
    own = await world.ask(summary.attendance, summary.AttendanceQuery, COLLEAGUE, body=world.body)
    assert [line.came for line in own.lines] == [("member",) if takes_part else ()]


async def test_that_meeting_does_not_count_towards_losing_a_vote(world):
    terms = deepcopy(terms_data())
    terms["meetings"]["missed"] = [{"clause": "2.9", "words": "x", "meetings": 1, "then": "no-vote"}]
    meeting = await start(world, LIVE, terms)
    await co_opt(world)
    await finish_meeting(world, meeting)
    lapsed = await world.look(lambda tx: lapsed_by(tx, world.body, tx.terms(tx.body(world.body).terms), world.now))
    assert set(lapsed.voteless) == set(SEATS) - {"lead", VACANT, *PRESENT}


async def test_backdating_replaces_a_member_at_an_open_meeting_but_not_at_a_closed_one(world):
    meeting = await start(world, LATER)
    await co_opt(world, seat="gp")
    assert (await look(world, meeting)).holders["gp"] == COLLEAGUE
    await finish_meeting(world, meeting)
    await co_opt(world)
    assert (await look(world, meeting)).holders[VACANT] is None


async def test_a_live_appointment_waits_until_tomorrow_during_a_vote(world):
    meeting = await start(world, LIVE)
    accepted(await put(world, meeting))
    assert (await co_opt(world)).since == str(DAY + timedelta(days=1))


async def test_the_newcomer_is_never_asked_to_confirm(world):
    meeting = await start(world, LATER)
    await co_opt(world)
    accepted(await tick(world, meeting))
    motion = await enter_motion(world, meeting, against=[VACANT], by=LEAD)
    assert set((await world.brief(motion)).confirming.confirmers) == {PEOPLE[seat] for seat in PRESENT}


async def test_the_form_is_offered_to_officers_even_with_no_vacancy_as_for_an_election(world):
    meeting = await start(world, LIVE)

    async def is_offered(reader):
        return (await world.ask(read_console, MeetingQuery, reader, meeting=meeting, reader=reader)).can_appoint

    assert [await is_offered(reader) for reader in (SECRETARY, LEAD, PEOPLE["gp"])] == [True, True, False]
    await co_opt(world)
    assert await is_offered(SECRETARY)


@pytest.mark.parametrize(
    ("is_correct", "result"), [(True, ("undetermined", "confirmation")), (False, ("undetermined",))]
)
async def test_a_refused_appointment_takes_with_it_the_results_that_counted_the_member(world, is_correct, result):
    meeting = await start(world, LATER)
    election = await enter_motion(world, meeting, 0)
    await co_opt(world)
    accepted(await tick(world, meeting))
    following = await enter_motion(world, meeting, 1, against=[VACANT])
    await finish_meeting(world, meeting)
    assert "after the meeting started, and is to be confirmed." in await past.read_minutes(world, meeting)
    (appointment,) = await past.list_entry_ids(world, meeting)
    accepted(await past.answer(world, "lead", appointment, is_correct=is_correct))
    assert [await get_result(world, motion) for motion in (election, following)] == [("carried",), result]
    assert ("and was not confirmed." in await past.read_minutes(world, meeting)) is not is_correct

"""A later meeting has the officers whom the committee elected, whenever their appointments are agreed."""

from datetime import timedelta

import pytest

from bot.services.bodies.handovers import AnswerHandover, answer_handover
from bot.services.console.screen import read_closing, read_console
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.meetings.chairing import Preside, preside
from bot.text import words
from bot.views.bodies.handovers import _list_changes
from bot.views.console.forms import describe_appointment
from bot.views.console.screen import render_console
from bot.views.console.steps import _describe_expected, render_end
from bot.views.console.write_up import render_closing
from bot.views.meetings.closing import closing
from bot.views.papers.minute_attendance import _describe_role
from tests.services.bodies.helpers.annual_meeting import AGAINST, VICE, cast
from tests.services.bodies.helpers.elections import move, read_minutes
from tests.services.bodies.helpers.office_moves import CHAIR, make_partnership, read_officers
from tests.support.services import meeting_world as m
from tests.support.services.bodies.boards import (
    ANN,
    BOB,
    CAT,
    DAN,
    EVE,
    agree,
    ask,
    elect,
    make_board,
    read_seats,
    start,
    sweep,
)
from tests.support.services.corrections.correcting import confirm, correct, read, voted
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import LATER, audit, finish_meeting


async def elect_both(world):
    """Cat is elected Chair and Dan Vice Chair, in place of Ann and Bob. No one has agreed it yet."""
    await make_board(world, "council", size=4)
    meeting = await start(world)
    election = await move(world, meeting)
    requests = [await ask(world, CAT, decision=election), await ask(world, DAN, VICE, decision=election)]
    await finish_meeting(world, meeting)
    await sweep(world)
    return requests


async def call_next(world, delay=timedelta()):
    day = (world.now + timedelta(days=14)).date().isoformat()
    meeting = await m.called(world, by=SECRETARY, kind="ordinary", date=day)
    world.now = (await world.look(lambda tx: tx.meeting(meeting))).held_at + delay
    return meeting


async def open_meeting(world, meeting, by=SECRETARY):
    present = tuple(await read_seats(world))
    accepted(await world.do(start_meeting, StartMeeting, by, meeting=meeting, present=present))


async def read_screen(world, meeting):
    console = await world.ask(read_console, m.MeetingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    return str(render_console(console, words()))


async def read_roles(world, meeting):
    brief = await m.look(world, meeting, SECRETARY)
    return {who: _describe_role(seat, who, brief, words()) for seat, who in brief.holders.items() if who}


async def read_presider(world, meeting):
    brief = await m.look(world, meeting, SECRETARY)
    return brief.holders[brief.sitting.presiding]


@pytest.mark.parametrize("delay", [timedelta(), LATER], ids=["live", "written-up"])
@pytest.mark.parametrize("when", ["before", "after-its-time", "during", "never"])
async def test_the_elected_chair_has_the_next_meetings_casting_vote(world, tmp_path, when, delay):
    async def agree_if(moment):
        for request in requests if when == moment else ():
            await agree(world, request)
        await sweep(world)

    requests = await elect_both(world)
    await agree_if("before")
    meeting = await call_next(world, delay)
    await agree_if("after-its-time")
    assert ("still needs a second person" in await read_screen(world, meeting)) == (when in ("during", "never"))
    await open_meeting(world, meeting)
    await agree_if("during")
    assert await read_presider(world, meeting) == CAT
    tie = await move(world, meeting, against=AGAINST)
    assert (await cast(world, ANN, tie)).finding.code == "not-the-casting-voter"
    assert accepted(await cast(world, CAT, tie)).result.value == "carried"
    await finish_meeting(world, meeting)
    drafted = await read_minutes(world, meeting)
    await sweep(world)
    assert await read_minutes(world, meeting) == drafted
    assert await read_roles(world, meeting) == {ANN: [], BOB: [], CAT: ["Chair"], DAN: ["Vice Chair"]}
    assert "in the chair" not in drafted
    assert await audit(world, tmp_path) == ""


async def test_the_old_chair_does_not_take_the_chair_by_starting_the_meeting(world):
    await elect_both(world)
    meeting = await call_next(world)
    await open_meeting(world, meeting, by=ANN)
    assert await read_presider(world, meeting) == CAT


@pytest.mark.parametrize("has_started", [False, True])
async def test_a_declined_appointment_leaves_the_old_chair_in_office(world, has_started):
    request, _ = await elect_both(world)
    meeting = await call_next(world)
    if has_started:
        await open_meeting(world, meeting)
    accepted(await world.do(answer_handover, AnswerHandover, request.asked[0], handover=request.handover, agree=False))
    if has_started:
        assert await read_presider(world, meeting) == CAT
        accepted(await world.do(preside, Preside, ANN, meeting=meeting, seat="chair"))
    else:
        await open_meeting(world, meeting)
    assert await read_presider(world, meeting) == ANN
    assert await read_roles(world, meeting) == {ANN: ["Chair"], BOB: [], CAT: [], DAN: ["Vice Chair"]}


async def test_a_later_election_overtakes_one_that_was_never_agreed(world):
    await elect_both(world)
    meeting = await call_next(world)
    await open_meeting(world, meeting)
    request = await ask(world, BOB, decision=await move(world, meeting))
    roles = {ANN: [], BOB: ["elected Chair"], CAT: ["outgoing Chair"], DAN: ["Vice Chair"]}
    assert (await read_presider(world, meeting), await read_roles(world, meeting)) == (BOB, roles)
    await finish_meeting(world, meeting)
    await agree(world, request)
    await sweep(world)
    third = await call_next(world)
    await open_meeting(world, third)
    assert await read_presider(world, third) == BOB


@pytest.mark.parametrize("delay", [timedelta(), LATER], ids=["live", "written-up"])
async def test_an_office_that_moves_among_delegates(world, tmp_path, delay):
    await make_partnership(world)
    first = await start(world)
    request = await ask(world, EVE, CHAIR, decision=await move(world, first))
    await finish_meeting(world, first)
    meeting = await call_next(world, delay)
    await open_meeting(world, meeting)
    await agree(world, request)
    assert await read_presider(world, meeting) == EVE
    await finish_meeting(world, meeting)
    drafted = await read_minutes(world, meeting)
    await sweep(world)
    assert (await read_officers(world), await read_minutes(world, meeting)) == ((EVE, BOB), drafted)
    roles = await read_roles(world, meeting)
    assert (roles[ANN], roles[EVE]) == (["Delegate / Parish"], ["Delegate / Wildlife", "Chair"])
    assert await audit(world, tmp_path) == ""


async def test_a_chair_who_was_elected_and_then_replaced_does_not_come_back(world):
    for request in await elect_both(world):
        await agree(world, request)
    await sweep(world, days=1)
    await agree(world, await ask(world, BOB))
    meeting = await call_next(world)
    await open_meeting(world, meeting)
    assert await read_presider(world, meeting) == BOB


async def test_an_appointment_that_no_meeting_made_is_mentioned_but_not_followed(world):
    await make_board(world, "council")
    await ask(world, CAT)
    meeting = await call_next(world)
    assert "hold that office at this meeting" in await read_screen(world, meeting)
    await open_meeting(world, meeting)
    assert await read_presider(world, meeting) == ANN


@pytest.mark.parametrize(("title", "is_election"), [("Election of Chair", True), ("Roads", False)])
async def test_a_tie_reminds_the_recorder_of_an_election_with_no_appointment(world, title, is_election):
    await make_board(world, "council", size=4)
    meeting = await start(world, LATER, matters=f"{title}\nRents")
    election = await move(world, meeting)
    await sweep(world)
    await move(world, meeting, 1, against=AGAINST)
    screen = await read_screen(world, meeting)
    assert ("Tied 2–2" in screen, "elect a new officer?" in screen, election in screen) == (True, *[is_election] * 2)
    brief = await m.look(world, meeting, SECRETARY)
    number = brief.labels[(await m.matters(world, meeting))[0].id].cited
    assert describe_appointment(brief, words(), election)["agreed"].endswith(f"item {number}")
    await ask(world, CAT, decision=election)
    assert "elect a new officer?" not in await read_screen(world, meeting)


async def open_without_appointment(world, delay):
    """Open a meeting under Ann, and return it with the day before it, its own day and the day after."""
    await make_board(world, "council", size=4)
    meeting = await start(world, delay, matters="Rents\nCharges")
    day = (await world.look(lambda tx: tx.meeting(meeting))).held_at.date()
    await sweep(world)
    return meeting, {offset: (day + timedelta(days=offset)).isoformat() for offset in (-1, 0, 1)}


@pytest.mark.parametrize("delay", [timedelta(), LATER], ids=["live", "written-up"])
@pytest.mark.parametrize(
    ("offset", "chair", "roles"),
    [(-1, CAT, ([], ["Chair"])), (0, CAT, (["outgoing Chair"], ["elected Chair"])), (1, ANN, (["Chair"], []))],
)
async def test_an_open_meeting_follows_an_agreed_change_that_covers_its_day(
    world, tmp_path, *, delay, offset, chair, roles
):
    meeting, days = await open_without_appointment(world, delay)
    request = await ask(world, CAT, since=days[offset])
    assert await read_presider(world, meeting) == ANN
    await agree(world, request)
    await sweep(world)
    tie = await move(world, meeting, against=AGAINST)
    assert not hasattr(await cast(world, ANN if chair == CAT else CAT, tie), "result")
    assert accepted(await cast(world, chair, tie)).result.value == "carried"
    await finish_meeting(world, meeting)
    drafted = await read_minutes(world, meeting)
    await sweep(world, days=2)
    found = await read_roles(world, meeting)
    assert ((found[ANN], found[CAT]), await read_minutes(world, meeting)) == (roles, drafted)
    assert (await read_seats(world))["chair"] == CAT
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("delay", "offset", "stands"), [(timedelta(), -1, True), (LATER, 0, True), (LATER, -1, False)])
async def test_a_late_change_undoes_a_casting_vote_only_in_a_write_up_that_it_wholly_covers(
    world, tmp_path, delay, offset, stands
):
    meeting, days = await open_without_appointment(world, delay)
    tie = await move(world, meeting, against=AGAINST)
    accepted(await cast(world, ANN, tie))
    await sweep(world)
    await elect(world, CAT, since=days[offset])
    brief = await m.look(world, meeting, SECRETARY)
    (outcome,) = (put.outcome for item in brief.items for put in item.put)
    assert (outcome.result.value == "carried", await read_presider(world, meeting)) == (stands, CAT)
    (told,) = await world.parcels("handover-answered")
    assert ("enter the motion again" in str(_list_changes(told["data"], words()))) != stands
    await finish_meeting(world, meeting)
    assert await audit(world, tmp_path) == ""


async def test_the_vice_chair_presides_if_the_late_chair_is_absent(world):
    await make_board(world, "council")
    meeting = await start(world, absent=(CAT,))
    await sweep(world)
    await elect(world, CAT, since=(world.now - timedelta(days=1)).date().isoformat())
    assert await read_presider(world, meeting) == BOB


async def test_a_backdated_change_leaves_a_closed_meeting_as_it_was(world):
    meeting, days = await open_without_appointment(world, LATER)
    await finish_meeting(world, meeting)
    drafted = await read_minutes(world, meeting)
    await sweep(world)
    await elect(world, CAT, since=days[-1])
    assert await read_minutes(world, meeting) == drafted


@pytest.mark.parametrize(("title", "is_election"), [("Election of Chair", True), ("Roads", False)])
async def test_the_closing_forms_mention_an_election_with_no_appointment(world, title, is_election):
    async def find_mentions():
        console, unfinished = await world.ask(read_closing, m.MeetingQuery, SECRETARY, meeting=meeting)
        forms = render_closing(console, unfinished, words()), closing(console.meeting, words())
        return ["elected a new officer" in str(form) for form in (*forms, render_end(console, None, words()))]

    await make_board(world, "council", size=4)
    meeting = await start(world, LATER, matters=title)
    election = await move(world, meeting)
    assert await find_mentions() == [is_election] * 3
    await ask(world, CAT, decision=election)
    assert await find_mentions() == [False] * 3


async def test_the_list_at_the_start_shows_who_acts_as_each_officer(world):
    await elect_both(world)
    meeting = await call_next(world)
    console = await world.ask(read_console, m.MeetingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    roles = {entry.person: _describe_expected(entry, console, words())[2] for entry in console.expected}
    assert (roles[ANN], roles[BOB], roles[CAT]) == ("outgoing Chair", "outgoing Vice Chair", "Chair")


async def test_an_appointment_whose_motion_fell_is_not_minuted_as_an_election(world):
    meeting, days = await open_without_appointment(world, LATER)
    motion = await move(world, meeting)
    await elect(world, CAT, decision=motion, since=days[0])
    await sweep(world)
    await finish_meeting(world, meeting)
    await sweep(world)
    if await correct(
        world, meeting, voted(motion, **{f"councillor-{number}": "against" for number in (1, 2)}, chair="against")
    ):
        accepted(await confirm(world, meeting, (await read(world, meeting)).waiting.confirmers[0]))
    await sweep(world, days=8)
    assert (await read_seats(world))["chair"] == ANN
    assert (await read_roles(world, meeting))[CAT] == []

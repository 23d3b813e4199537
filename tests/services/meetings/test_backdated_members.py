"""A meeting that is entered after a backdated change of members has the members of its own day."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.services.briefs.attendance import AttendanceQuery, attendance
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections.options import list_attendance
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.minutes.minutes import is_approval_unchecked
from bot.services.participants.meeting_roles import list_notified_seats, load_meeting
from tests.support.services import meeting_world as m
from tests.support.services.alternates import naming
from tests.support.services.bodies.boards import ANN, BOB, CAT, DAN, EVE, MEMBERS, ask, list_told, make_board, sweep
from tests.support.services.corrections.correcting import confirm
from tests.support.services.deciding import adopt
from tests.support.services.inbox import Inbox
from tests.support.services.participation.routes import Business
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import ATTENDING, COLLEAGUE, FILL, OTHER, PEOPLE, SEATS, SECRETARY, terms_data
from tests.support.services.write_up_world import answer, audit, enter_motion, finish_meeting, get_result

TRUSTEE = "role:trustee-1"


async def hold(world, size=5):
    """Call a charity's meeting, let a week pass after it, and return it with the days around it."""
    await make_board(world, "charity", size=size, places=size)
    meeting = await m.called(world, by=SECRETARY, kind="ordinary")
    held_at = (await world.look(lambda tx: tx.meeting(meeting))).held_at
    world.now = held_at + timedelta(days=8)
    return meeting, {days: str(held_at.date() + timedelta(days=days)) for days in (-1, 0, 1)}


async def resign(world, person, place=TRUSTEE, **dates):
    facts = {"body": world.body, "place": place, "person": person, "agreed": "Resigned"}
    accepted(await world.do(end_appointment, EndAppointment, SECRETARY, **facts, **dates))


async def write_up(world, meeting, *people):
    await sweep(world)
    holders = (await m.look(world, meeting)).holders
    present = tuple(seat for seat, person in holders.items() if person in people)
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=present))
    await sweep(world)


async def read_register(world):
    brief = await world.ask(document, DocumentQuery, SECRETARY, document=Document.REGISTERS, body=world.body)
    return {line.person for line in brief.about.attendance if line.meetings}


async def read_members(world, meeting):
    return set((await m.look(world, meeting)).holders.values()) - {None}


@pytest.mark.parametrize(
    ("field", "day", "is_member"), [("since", 0, False), ("since", 1, True), ("until", -1, False), ("until", 0, True)]
)
async def test_a_leaver_counts_only_up_to_their_last_day(world, field, day, is_member):
    meeting, days = await hold(world)
    await resign(world, EVE, **{field: days[day]})
    assert (EVE in await read_members(world, meeting)) is is_member
    await write_up(world, meeting, ANN, BOB)
    await finish_meeting(world, meeting)
    assert (EVE in await read_members(world, meeting)) is is_member


@pytest.mark.parametrize("is_present", [True, False])
@pytest.mark.parametrize("place", [TRUSTEE, "seat:trustee-4"])
async def test_the_successor_sits_in_place_of_the_leaver(world, tmp_path, place, is_present):
    meeting, days = await hold(world)
    if place == TRUSTEE:
        await resign(world, EVE, since=days[-1])
    accepted(await ask(world, COLLEAGUE, place, since=days[-1]))
    assert await read_members(world, meeting) == {ANN, BOB, CAT, DAN, COLLEAGUE}
    await write_up(world, meeting, ANN, BOB, CAT, COLLEAGUE if is_present else DAN)
    motion = await enter_motion(world, meeting)
    await finish_meeting(world, meeting)
    assert (await get_result(world, motion), (await world.brief(motion)).outcome.votes_for) == (("carried",), 4)
    assert await read_members(world, meeting) == {ANN, BOB, CAT, DAN, COLLEAGUE}
    assert await read_register(world) == {ANN, BOB, CAT, DAN, COLLEAGUE}
    assert await audit(world, tmp_path) == ""


async def test_the_register_leaves_a_leaver_out_of_an_earlier_meeting_that_is_entered_last(world):
    earlier, days = await hold(world)
    world.now -= timedelta(days=7)
    later = await m.called(world, by=SECRETARY, kind="ordinary", date=str(world.now.date() + timedelta(days=20)))
    world.now += timedelta(days=22)
    await write_up(world, later, ANN, BOB, EVE)
    await finish_meeting(world, later)
    await resign(world, EVE, since=days[-1])
    await write_up(world, earlier, ANN, BOB, CAT)
    await finish_meeting(world, earlier)
    brief = await world.ask(document, DocumentQuery, SECRETARY, document=Document.REGISTERS, body=world.body)
    assert {line.person: line.meetings for line in brief.about.attendance} == {ANN: 2, BOB: 2, CAT: 2, DAN: 2, EVE: 1}


async def test_a_backdated_member_takes_the_place_that_was_free_on_their_first_day(world):
    meeting, days = await hold(world)
    await resign(world, BOB)
    await resign(world, EVE, since=days[-1])
    accepted(await ask(world, COLLEAGUE, TRUSTEE, since=days[-1]))
    assert await read_members(world, meeting) == {ANN, BOB, CAT, DAN, COLLEAGUE}


@pytest.mark.parametrize(("present", "waits"), [((ANN, BOB), True), ((ANN, BOB, CAT), False)])
async def test_what_depends_on_the_departure_needs_a_second_person(world, tmp_path, present, waits):
    meeting, days = await hold(world, size=8)  # The quorum is three of eight, but two of seven.
    await resign(world, EVE, since=days[-1])
    await write_up(world, meeting, *present)
    assert await world.look(lambda tx: is_approval_unchecked(tx, load_meeting(tx, meeting, lock=False), ANN)) is waits
    motion = await enter_motion(world, meeting)
    await finish_meeting(world, meeting)
    if waits:
        assert await get_result(world, motion) == ("undetermined", "confirmation")
        (request,) = await Inbox(world, "confirmation-request", "write-up-request").texts(ANN)
        assert "whose departure was entered late" in request
        accepted(await answer(world, ANN, motion))
    assert await get_result(world, motion) == ("carried",)
    assert await audit(world, tmp_path) == ""


async def test_a_meeting_that_has_closed_keeps_its_members(world):
    meeting, days = await hold(world)
    await write_up(world, meeting, *MEMBERS)
    motion = await enter_motion(world, meeting)
    await finish_meeting(world, meeting)
    before = await read_minutes(world, meeting), (await world.brief(motion)).outcome
    await sweep(world)
    await resign(world, EVE, since=days[-1])
    accepted(await ask(world, COLLEAGUE, TRUSTEE, since=days[-1]))
    assert await read_members(world, meeting) == await read_register(world) == set(MEMBERS[:5])
    assert (await read_minutes(world, meeting), (await world.brief(motion)).outcome) == before


async def read_count(world, motion):
    outcome = (await world.brief(motion)).outcome
    return (*await get_result(world, motion), outcome.votes_for, outcome.present)


@pytest.mark.parametrize("has_successor", [True, False])
async def test_a_write_up_that_has_begun_leaves_the_leaver_out_throughout(world, tmp_path, has_successor):
    meeting, days = await hold(world)
    await write_up(world, meeting, *MEMBERS)
    first = await enter_motion(world, meeting)
    await sweep(world)
    await resign(world, EVE, since=days[-1])
    if has_successor:
        accepted(await ask(world, COLLEAGUE, TRUSTEE, since=days[-1]))
    await sweep(world)
    second = await enter_motion(world, meeting, 1)
    await finish_meeting(world, meeting)
    assert [await read_count(world, motion) for motion in (first, second)] == [("carried", 4, 4)] * 2
    members = {ANN, BOB, CAT, DAN} | ({COLLEAGUE} if has_successor else set())
    assert await read_members(world, meeting) == await read_register(world) == members
    assert f"Person {DAN}" in str(await read_minutes(world, meeting))
    assert EVE not in {stay.person for stay in (await m.look(world, meeting)).attendance.stays}
    assert await audit(world, tmp_path) == ""


async def test_the_check_step_can_preview_a_departure_that_corrects_a_meeting(world):
    meeting, days = await hold(world)
    await write_up(world, meeting, *MEMBERS)
    motion = await enter_motion(world, meeting)

    def preview(tx, command):
        with tx.rehearse() as trial:
            return end_appointment(trial, command)

    facts = {"body": world.body, "place": TRUSTEE, "person": EVE, "agreed": "Resigned", "since": days[-1]}
    assert (await world.do(preview, EndAppointment, SECRETARY, **facts)).is_backdated
    assert await read_count(world, motion) == ("carried", 5, 5)


async def enter_close_motion(world):
    """Write up a motion that is carried by three to two, with Eve in favour. Then record that she had left."""
    meeting, days = await hold(world)
    await write_up(world, meeting, *MEMBERS)
    motion = await enter_motion(world, meeting, against=("trustee-2", "trustee-3"))
    await sweep(world)
    await resign(world, EVE, since=days[-1])
    await sweep(world)
    return meeting, motion, days


async def test_a_result_that_was_already_entered_waits_for_a_second_person(world, tmp_path):
    meeting, motion, _ = await enter_close_motion(world)
    assert await get_result(world, motion) == ("undetermined", "confirmation")
    assert await read_count(world, await enter_motion(world, meeting, 1)) == ("carried", 4, 4)
    assert await audit(world, tmp_path) == ""
    (request,) = await Inbox(world, "correction-request").texts(ANN)
    assert "had left before the meeting" in request
    accepted(await confirm(world, meeting, ANN))
    outcome = (await world.brief(motion)).outcome
    assert (outcome.result, outcome.votes_for, outcome.votes_against) == (
        "undetermined",
        2,
        2,
    )  # The tie decides nothing.
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("was_confirmed", [True, False])
async def test_undoing_the_departure_restores_what_the_meeting_decided(world, tmp_path, was_confirmed):
    meeting, motion, days = await enter_close_motion(world)
    if was_confirmed:
        accepted(await confirm(world, meeting, ANN))
    accepted(await ask(world, EVE, TRUSTEE, since=days[-1]))
    if was_confirmed:
        accepted(await confirm(world, meeting, ANN))
    await sweep(world)
    assert await read_count(world, motion) == ("carried", 3, 5)
    assert await read_count(world, await enter_motion(world, meeting, 1)) == ("carried", 5, 5)
    await finish_meeting(world, meeting)
    assert await read_members(world, meeting) == set(MEMBERS[:5])
    assert await audit(world, tmp_path) == ""


async def test_a_departure_applies_to_the_open_motion_of_a_meeting_under_way(world, tmp_path):
    await adopt(world, terms_data(), seats=PEOPLE, fill=FILL, meetings=())
    meeting = await m.gathered(world, SEATS)
    motion = accepted(await m.put(world, meeting, decision_class="financial", amount="£6,000")).decision
    await world.votes(motion, SEATS[:9])
    await world.votes(motion, SEATS[9:], Choice.AGAINST)
    await sweep(world)
    await resign(world, PEOPLE["dental"], "seat:dental", until="2026-12-01")
    accepted(await m.close(world, motion))
    assert await get_result(world, motion) == ("undetermined", "confirmation")
    accepted(await answer(world, "lead", motion))
    outcome = (await world.brief(motion)).outcome
    assert (outcome.result, outcome.votes_for, outcome.needed, outcome.base) == ("lost", 8, 9, 11)
    await finish_meeting(world, meeting)
    assert PEOPLE["dental"] not in await read_register(world)
    assert await audit(world, tmp_path) == ""


async def list_offered(world, meeting):
    lines = await world.look(lambda tx: list_attendance(tx, load_meeting(tx, meeting, lock=False)))
    return {line.person for line in lines}


async def leave_after_voting(world, *leavers):
    """Carry a motion on which everyone votes in Slack. Then enter that some had left, which waits for their word."""
    await adopt(world, terms_data(), seats=PEOPLE, fill=FILL, meetings=())
    meeting = await m.gathered(world, SEATS)
    motion = accepted(await m.put(world, meeting, decision_class="ordinary", amount="")).decision
    await world.votes(motion, SEATS)
    await m.close(world, motion)
    for seat in leavers:
        await sweep(world)
        await resign(world, PEOPLE[seat], f"seat:{seat}", until="2026-12-01")
    await sweep(world)
    return meeting


@pytest.mark.parametrize("is_closed_first", [True, False])
@pytest.mark.parametrize("leavers", [("dental",), ("dental", "gp")])
async def test_the_minutes_never_say_that_a_former_member_walked_out(world, tmp_path, leavers, is_closed_first):
    meeting, people = await leave_after_voting(world, *leavers), {PEOPLE[seat] for seat in leavers}
    if is_closed_first:
        await finish_meeting(world, meeting)
        assert "left at" not in await read_minutes(world, meeting)
    assert people.isdisjoint(await list_offered(world, meeting))
    assert people.isdisjoint(entry.person for entry in (await m.look(world, meeting)).presences)
    for person in people:
        accepted(await confirm(world, meeting, person))
    if not is_closed_first:
        await finish_meeting(world, meeting)
    minutes = await read_minutes(world, meeting)
    assert f"Person {PEOPLE['nursing']}" in minutes
    assert not [person for person in people if f"Person {person} (" in minutes]
    assert people.isdisjoint(await list_offered(world, meeting) | await read_register(world))
    assert await audit(world, tmp_path) == ""


async def test_undoing_one_of_two_waiting_departures_brings_that_member_back(world):
    meeting = await leave_after_voting(world, "dental", "gp")
    accepted(await ask(world, PEOPLE["dental"], "seat:dental", since="2026-12-02", outgoing=""))
    assert set(SEATS) - (await world.look(lambda tx: tx.present_seats(meeting))).keys() == {"gp"}


@pytest.mark.parametrize("then", ["vacant", "succeeded", "undone"])
@pytest.mark.parametrize("is_named", [True, False])
async def test_a_deputy_who_voted_under_a_ruling_goes_with_the_member(world, tmp_path, then, is_named):
    await adopt(world, terms_data(), seats=PEOPLE, fill=FILL, meetings=())
    if is_named:
        accepted(await naming.answer(world, await naming.name(world)))
    meeting = await m.gathered(world, SEATS)
    motion = accepted(await m.put(world, meeting, decision_class="ordinary", amount="")).decision
    business = Business(world, motion, is_vote=True)
    assert await business.rule(await business.declare(PEOPLE["dental"]), PEOPLE["lead"], Ruling.SEND_ALTERNATE)
    await sweep(world)
    accepted(await world.do(note_acting, NoteActing, SECRETARY, meeting=meeting, seat="dental", person=COLLEAGUE))
    accepted(await world.vote(motion, COLLEAGUE))
    await world.votes(motion, [seat for seat in SEATS if seat != "dental"])
    await sweep(world)
    if then == "succeeded":
        accepted(await ask(world, OTHER, "seat:dental", since="2026-12-02", outgoing=""))
    else:
        await resign(world, PEOPLE["dental"], "seat:dental", until="2026-12-01")
    assert await list_told(world, "ballot-void") == [COLLEAGUE]
    assert not any(seat.recused or seat.awaits_alternate for seat in (await world.brief(motion)).seats)
    if is_named:
        (ended,) = await Inbox(world, "mandate-ended").texts(COLLEAGUE)
        assert "Votes cast before they left still count" in ended
        assert "already cast" not in ended
    await sweep(world)
    if then == "undone":
        accepted(await ask(world, PEOPLE["dental"], "seat:dental", since="2026-12-02", outgoing=""))
        await sweep(world)
    voters = {ballot.cast_by for ballot in await world.look(lambda tx: tx.ballots(motion))}
    assert (COLLEAGUE in voters) is (then == "undone")
    accepted(await m.close(world, motion))
    assert (await world.brief(motion)).outcome.votes_for == (12 if then == "undone" else 11)
    await finish_meeting(world, meeting)
    came = {stay.person for stay in (await m.look(world, meeting)).attendance.stays if stay.seat == "dental"}
    assert came == ({PEOPLE["dental"], COLLEAGUE} if then == "undone" else set())
    assert await audit(world, tmp_path) == ""


async def test_a_former_members_proxy_is_taken_out_of_a_motion_that_was_already_entered(world, tmp_path):
    await adopt(world, terms_data(), seats=PEOPLE, fill=FILL, meetings=())
    accepted(await naming.answer(world, await naming.lodge(world, instruction=Choice.FOR), "gp"))
    meeting = await m.gathered(world, [seat for seat in SEATS if seat != "dental"])
    motion = await enter_motion(world, meeting, decision_class="ordinary", amount="")
    assert (await world.brief(motion)).outcome.votes_for == 12
    await sweep(world)
    await resign(world, PEOPLE["dental"], "seat:dental", until="2026-12-01")
    outcome = (await world.brief(motion)).outcome
    assert (outcome.votes_for, outcome.needed, outcome.base) == (11, 6, 11)
    assert await audit(world, tmp_path) == ""


async def test_a_ratification_that_was_already_entered_is_counted_again(world, tmp_path):
    await adopt(world, terms_data(), seats=PEOPLE, fill=FILL, meetings=())
    vote = await world.opened(decision_class="ordinary", amount="")
    await world.votes(vote, SEATS)
    await world.close(vote)
    meeting = await m.called(world, kind="ordinary", date="2026-12-16")
    world.now = m.HELD + timedelta(days=20)
    await write_up(world, meeting, *(PEOPLE[seat] for seat in SEATS[:9]))
    count = {"against": tuple(SEATS[7:9]), "declared": "Asked aloud."}
    accepted(await world.do(ratify, Ratify, SECRETARY, decision=vote, ratified=True, **count))
    await sweep(world)
    await resign(world, PEOPLE["dental"], "seat:dental", until="2026-12-15")

    async def read_answer():
        answered = (await world.look(lambda tx: tx.ratification(vote))).vote
        return len(answered.present), len(answered.against), answered.not_voting, answered.vacant

    assert await read_answer() == (8, 2, (), ("dental",))
    assert await get_result(world, vote) == ("carried",)  # Six of 11 is still a majority.
    await sweep(world)
    accepted(await ask(world, PEOPLE["dental"], "seat:dental", since="2026-12-16", outgoing=""))
    assert await read_answer() == (9, 2, (), ())
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("last_day", "is_deputy"), [("2026-12-15", False), ("2026-12-16", True)])
@pytest.mark.parametrize("scope", ["period", "meeting", "standing"])
async def test_a_deputy_who_had_left_is_not_the_members_deputy_at_the_meeting(world, scope, last_day, is_deputy):
    await adopt(world, terms_data(), seats=PEOPLE, fill=FILL, meetings=())
    meeting, deputy = await m.called(world, kind="ordinary", date="2026-12-16"), ATTENDING["finance"]
    when = {"period": {"last": "2027-01-31"}, "meeting": {"meeting": meeting}, "standing": {}}[scope]
    accepted(await naming.answer(world, await naming.name(world, person=deputy, scope=scope, **when), deputy))
    world.now = m.HELD + timedelta(days=20)
    await resign(world, deputy, "attendee:finance", until=last_day)
    seats = await world.look(lambda tx: list_notified_seats(tx, load_meeting(tx, meeting, lock=False), deputy))
    assert set(seats) == ({"dental"} if is_deputy else set())


@pytest.mark.parametrize(("in_favour", "waits"), [(6, True), (7, False)])
async def test_a_ratification_that_depends_on_the_departure_needs_a_second_person(world, in_favour, waits):
    await adopt(world, terms_data(), seats=PEOPLE, fill=FILL, meetings=())
    vote = await world.opened(decision_class="ordinary", amount="")
    await world.votes(vote, SEATS)
    await world.close(vote)
    meeting = await m.called(world, kind="ordinary", date="2026-12-16")
    world.now = m.HELD + timedelta(days=20)
    await resign(world, PEOPLE[SEATS[-1]], f"seat:{SEATS[-1]}", until="2026-12-15")
    await write_up(world, meeting, *(PEOPLE[seat] for seat in SEATS[:9]))
    count = {"against": tuple(SEATS[in_favour:9]), "declared": "Asked aloud."}  # Six is a majority of 11, not of 12.
    recorded = await world.do(ratify, Ratify, SECRETARY, decision=vote, ratified=True, **count)
    assert accepted(recorded).is_unconfirmed is waits


async def test_a_vacancy_that_is_filled_after_the_close_is_not_an_absence(world):
    await adopt(world, terms_data(), fill=FILL, seats={seat: who for seat, who in PEOPLE.items() if seat != "dental"})
    meeting = await m.gathered(world, [seat for seat in SEATS if seat != "dental"])
    await finish_meeting(world, meeting)
    world.now += timedelta(days=4)
    post = {"place": "seat:dental", "person": COLLEAGUE, "agreed": "Elected", "since": "2026-12-02"}
    accepted(await world.do(appoint, Appoint, m.LEAD, body=world.body, **post))
    assert await read_register(world) == await read_members(world, meeting) == set(PEOPLE.values()) - {PEOPLE["dental"]}
    summary = await world.ask(attendance, AttendanceQuery, SECRETARY, body=world.body)
    assert [line.came for line in summary.lines if line.person == COLLEAGUE] == [()]

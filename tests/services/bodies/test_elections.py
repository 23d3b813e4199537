"""Electing an officer changes who holds the office, and never who is a member or who is present."""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice, Ruling
from bot.services.bodies.appointments import Appointed
from bot.services.bodies.handovers import AnswerHandover, answer_handover
from bot.services.bodies.holders import Place, Term, current, enrol, leave
from bot.services.bodies.members import CheckMembers, MembersQuery, check_members, members, read_double_roles
from bot.services.briefs.attendance import AttendanceQuery, attendance
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.console.changing_motions import RemoveMotion, remove_motion
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.duties.lists import DutiesQuery, duties_to_say
from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from bot.services.duties.tasks import to_do
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.attendance_history import Came
from bot.terms.reading import read_terms_data
from storage.facts import PlaceKind, PresenceState
from tests.services.bodies.helpers.elections import FIVE, day, leave_role, move, read_minutes
from tests.services.meetings.helpers.ratification_roll import carry
from tests.support.services import meeting_world as m
from tests.support.services.alternates import naming
from tests.support.services.bodies.boards import (
    ANN,
    BOB,
    CAT,
    DAN,
    EVE,
    MEMBERS,
    ROLES,
    agree,
    ask,
    elect,
    get_errors,
    list_told,
    make_board,
    read_seats,
    start,
    sweep,
)
from tests.support.services.corrections.correcting import confirm, correct, read, voted
from tests.support.services.deciding import adopt
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SECRETARY, Query, refused, terms_data
from tests.support.services.write_up_world import LATER, answer, audit, finish_meeting, get_result
from tests.support.upgrades import run_upgrade

ORDINARY = {"decision_class": "ordinary", "amount": ""}


async def list_tasks(world, name):
    duties = await world.look(lambda tx: to_do(tx, tx.body(world.body), tx.now(), tx.now(), only=SECRETARY))
    return [duty for duty in duties if duty.name == name]


@pytest.mark.parametrize(
    ("model", "delay"),
    [("council", timedelta()), ("council", LATER), ("school", LATER), ("charity", timedelta()), ("company", LATER)],
)
async def test_the_new_chair_has_the_casting_vote_and_takes_office_after_the_meeting(world, tmp_path, model, delay):
    await make_board(world, model, size=4)
    before = await read_seats(world)
    seats = {person: seat for seat, person in before.items()}
    meeting = await start(world, delay)
    request = await ask(world, CAT, decision=await move(world, meeting), since="2026-12-03")
    assert (request.succession.presides, request.succession.stays_as) == (True, ROLES[model].title())
    await agree(world, request)
    await sweep(world)
    assert await read_seats(world) == before

    tie = await move(world, meeting, 1, against=(seats[CAT], seats[DAN]))
    assert await get_result(world, tie) == ("tied", "casting-vote")
    assert (
        await world.do(give_casting_vote, GiveCastingVote, ANN, decision=tie, choice=Choice.FOR)
    ).finding.code == "not-the-casting-voter"
    accepted(await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=tie, choice=Choice.FOR))
    await finish_meeting(world, meeting)
    drafted = await read_minutes(world, meeting)
    await sweep(world)
    assert await read_seats(world) == before | {"chair": CAT, seats[CAT]: ANN}
    assert await read_minutes(world, meeting) == drafted
    accepted(await answer(world, CAT, tie))
    assert await get_result(world, tie) == ("carried",)
    assert (await list_told(world, "office-over"), await list_told(world, "appointment-over")) == ([ANN], [])
    assert await audit(world, tmp_path) == ""


async def test_filling_a_vacant_chair_leaves_everyone_present(world, tmp_path):
    await make_board(world, "council")
    await leave_role(world, "seat:chair")
    meeting = await start(world, LATER)
    await elect(world, CAT, decision=await move(world, meeting, by=(BOB, DAN)), since="2026-12-03")
    await sweep(world)
    later = await move(world, meeting, 1, by=(BOB, DAN))
    assert (await world.brief(later)).outcome.votes_for == 4
    await finish_meeting(world, meeting)
    drafted = await read_minutes(world, meeting)
    await sweep(world)
    assert await read_seats(world) == {"chair": CAT, "vice-chair": BOB, "councillor-2": DAN, "councillor-3": EVE}
    assert await read_minutes(world, meeting) == drafted
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_agreed_late", [False, True])
@pytest.mark.parametrize("step", [1, -1], ids=["chair-first", "vice-chair-first"])
async def test_both_offices_change_on_a_full_council(world, step, is_agreed_late):
    await make_board(world, "council", places=5)
    meeting = await start(world)
    requests = [
        await ask(world, person, place, by=ANN, decision=await move(world, meeting, number))
        for number, (person, place) in enumerate([(BOB, "seat:chair"), (CAT, "seat:vice-chair")][::step])
    ]
    for request in () if is_agreed_late else requests:
        await agree(world, request)
    await finish_meeting(world, meeting)
    for request in requests if is_agreed_late else ():
        await agree(world, request)
    await sweep(world)
    assert await read_seats(world) == FIVE | {"chair": BOB, "vice-chair": CAT, "councillor-1": ANN}
    assert await list_told(world, "appointment-over") == []


@pytest.mark.parametrize(("places", "seat"), [(6, "councillor-4"), (5, "vice-chair")])
async def test_the_old_chair_becomes_vice_chair_only_if_no_place_is_free_and_that_is_said(world, places, seat):
    await make_board(world, "council", places=places)
    request = await ask(world, BOB)
    assert request.succession.is_stopgap is (seat == "vice-chair")
    await agree(world, request)
    assert await read_seats(world) == {"chair": BOB, seat: ANN} | dict(list(FIVE.items())[2:])


@pytest.mark.parametrize("voters_before", [(), (ANN,), (CAT,), (ANN, CAT)])
async def test_a_written_resolution_still_needs_each_director_once(world, tmp_path, voters_before):
    await make_board(world, "company")
    needs_ann, passes = (
        await world.opened(**ORDINARY),
        await world.opened(**ORDINARY, title="Other", text="That we move."),
    )
    await world.votes(passes, voters_before)
    await world.votes(needs_ann, set(voters_before) - {ANN})
    await elect(world, CAT)
    await world.votes(passes, MEMBERS[:5])
    await world.votes(needs_ann, MEMBERS[1:5])
    cast = await world.look(lambda tx: {ballot.cast_by: ballot.seat for ballot in tx.ballots(passes)})
    assert (len(cast), cast[ANN], cast[CAT]) == (5, "chair", "director-2")
    for decision in (needs_ann, passes):
        await world.close(decision)
    assert [(await get_result(world, decision))[0] == "carried" for decision in (needs_ann, passes)] == [False, True]
    assert await audit(world, tmp_path) == ""


async def test_an_outgoing_chair_who_leaves_keeps_her_vote_and_no_one_else_gets_it(world):
    await make_board(world, "charity")
    decision = await world.opened(**ORDINARY)
    await world.votes(decision, [ANN])
    await elect(world, CAT, outgoing="leaves")
    assert ANN not in (await read_seats(world)).values()
    assert await list_told(world, "appointment-over") == [ANN]
    assert (await world.vote(decision, ANN, Choice.AGAINST)).finding.code == "seat-left"
    assert (await world.vote(decision, CAT)).seat == "trustee-2"
    assert len(await world.look(lambda tx: tx.ballots(decision))) == 2


async def test_someone_from_outside_needs_a_place_for_the_old_chair(world):
    await make_board(world, "council", places=6)
    accepted(await ask(world, COLLEAGUE, "role:councillor-1", since=day(world, 9)))
    assert get_errors(await ask(world, OTHER)) == {"outgoing": "no-place-to-stay"}
    await elect(world, OTHER, outgoing="leaves")
    assert await read_seats(world) == FIVE | {"chair": OTHER}


async def test_someone_from_outside_has_no_vote_on_what_was_open(world):
    await make_board(world, "charity")
    decision = await world.opened(**ORDINARY)
    await elect(world, OTHER)
    assert (await read_seats(world))["trustee-5"] == ANN
    assert (await world.vote(decision, ANN)).seat == "chair"
    assert (await world.vote(decision, OTHER)).finding.code == "no-seat"


@pytest.mark.parametrize("takes_part", [False, True])
async def test_someone_from_outside_presides_only_if_they_join_the_meeting(world, takes_part):
    await make_board(world, "council")
    meeting = await start(world)
    request = await ask(world, OTHER, decision=await move(world, meeting), takes_part=takes_part)
    assert request.succession.presides is takes_part
    await agree(world, request)
    assert (await world.brief(await move(world, meeting, 1))).outcome.votes_for == 5 + takes_part
    await finish_meeting(world, meeting)
    await sweep(world)
    assert await read_seats(world) == FIVE | {"chair": OTHER, "councillor-4": ANN}


async def test_a_re_election_needs_agreement_only_to_change_the_last_day(world):
    await make_board(world, "council")
    again = await ask(world, ANN)
    assert isinstance(again, Appointed)
    assert again.succession.is_reelection
    await elect(world, ANN, until=day(world, 3))
    await sweep(world, days=3)
    assert await read_seats(world) == FIVE
    await sweep(world, days=1)
    assert await read_seats(world) == dict(list(FIVE.items())[1:]) | {"councillor-4": ANN}


async def test_an_election_from_a_later_day_hands_nothing_over_until_then(world):
    await make_board(world, "council")
    meeting = await start(world)
    await elect(world, CAT, decision=await move(world, meeting), since=day(world, 7))
    assert (await m.look(world, meeting)).sitting.presiding == "chair"
    await finish_meeting(world, meeting)
    await sweep(world, days=6)
    assert await read_seats(world) == FIVE
    await sweep(world, days=1)
    assert await read_seats(world) == FIVE | {"chair": CAT, "councillor-1": ANN}


@pytest.mark.parametrize("stage", ["asked", "agreed", "in-office"])
async def test_an_election_that_is_corrected_to_not_carried(world, tmp_path, stage):
    await make_board(world, "council")
    meeting = await start(world)
    motion = await move(world, meeting)
    request = await ask(world, CAT, decision=motion, since=day(world, 0 if stage == "in-office" else 7))
    if stage != "asked":
        await agree(world, request)
    await finish_meeting(world, meeting)
    await sweep(world)
    assert await list_told(world, "not-appointed") == []
    if await correct(world, meeting, voted(motion, **{f"councillor-{number}": "against" for number in (1, 2, 3)})):
        accepted(await confirm(world, meeting, (await read(world, meeting)).waiting.confirmers[0]))
    await sweep(world, days=8)
    assert await audit(world, tmp_path) == ""
    approvers = () if stage == "asked" else (BOB,)
    told = [(message["to"], message["data"]["why"]) for message in await world.parcels("not-appointed")]
    assert told == [(person, "undone" if stage == "in-office" else "fell") for person in (*approvers, CAT, SECRETARY)]
    late = await world.do(answer_handover, AnswerHandover, BOB, handover=request.handover, agree=True)
    refused(late, "already-answered")
    assert await read_seats(world) == FIVE


async def test_an_election_waits_while_its_result_is_to_be_confirmed(world):
    await make_board(world, "council", size=4)
    meeting = await start(world)
    tie = await move(world, meeting, against=("councillor-1", "councillor-2"))
    accepted(await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=tie, choice=Choice.FOR))
    await elect(world, CAT, decision=tie)
    await finish_meeting(world, meeting)
    await sweep(world)
    assert (await read_seats(world))["chair"] == ANN
    accepted(await answer(world, ANN, tie))
    await sweep(world)
    assert (await read_seats(world))["chair"] == CAT


async def test_attendance_service_and_apologies_go_with_the_person(world):
    await make_board(world, "council")
    await finish_meeting(world, await start(world, absent=(CAT,)))
    coming = await m.called(world, by=SECRETARY, kind="ordinary", date="2027-01-14")
    accepted(await m.here(world, coming, ANN, PresenceState.APOLOGIES))
    await sweep(world, days=2)
    await elect(world, CAT)
    lines = (await world.ask(attendance, AttendanceQuery, SECRETARY, body=world.body)).lines
    came = {line.person: line.came for line in lines}
    assert (came[ANN], came[CAT]) == ((Came.MEMBER,), (Came.NEITHER,))
    (brief,) = await world.ask(members, MembersQuery, SECRETARY, body=world.body)
    assert {place.member_since for place in brief.places if place.people in {(ANN,), (CAT,)}} == {"2026-11-24"}
    listed = await world.look(lambda tx: load_attendance_list(tx, coming, tx.holders(world.body)))
    assert listed.apologies == {"councillor-1": ANN}


@pytest.mark.parametrize("is_named_first", [True, False])
async def test_a_deputy_acts_for_the_same_person_on_old_and_new_votes(world, tmp_path, is_named_first):
    await make_board(
        world, "company", alternates={"clause": "Article 22", "words": "A director may appoint an alternate."}
    )
    earlier = await world.opened(**ORDINARY)
    if is_named_first:
        await naming.answer(world, await naming.name(world, by=ANN))
    await elect(world, CAT)
    if not is_named_first:
        await naming.answer(world, await naming.name(world, by=ANN))
    later = await world.opened(**ORDINARY, title="Other", text="That we move.")
    assert [(await world.vote(vote, COLLEAGUE)).seat for vote in (earlier, later)] == ["chair", "director-2"]
    assert await list_told(world, "mandate-ended") == []
    assert await audit(world, tmp_path) == ""


async def test_the_cluster_must_say_what_happens_to_its_lead(world):
    lead, gp = PEOPLE["lead"], PEOPLE["gp"]
    await leave_role(world, "seat:dental")
    decision = await world.opened()
    assert get_errors(await ask(world, gp, "seat:lead", outgoing="unanswered")) == {"outgoing": "outgoing-needed"}
    assert get_errors(await ask(world, gp, "seat:lead", outgoing="seat:ahp")) == {"outgoing": "no-place-to-stay"}
    await elect(world, gp, "seat:lead", outgoing="seat:dental")
    assert await read_seats(world) == PEOPLE | {"lead": gp, "dental": lead}
    assert [(await world.vote(decision, person)).seat for person in (lead, gp)] == ["lead", "gp"]


async def test_a_cluster_lead_who_has_another_role_keeps_it_and_one_vote(world):
    lead, dentist = PEOPLE["lead"], PEOPLE["dental"]
    await adopt(world, terms_data(), seats=PEOPLE | {"gp": lead})
    decision = await world.opened()
    await elect(world, dentist, "seat:lead", outgoing="unanswered")
    assert await read_seats(world) == PEOPLE | {"gp": lead, "lead": dentist}
    assert [(await world.vote(decision, person)).seat for person in (lead, dentist)] == ["lead", "dental"]
    assert (await list_told(world, "office-over"), await list_told(world, "appointment-over")) == ([lead], [])


@pytest.mark.parametrize("place", ["role:councillor-1", "seat:councillor-4"], ids=["any", "form-left-open"])
async def test_two_people_co_opted_from_a_later_day_both_join_and_a_third_is_refused(world, place):
    await make_board(world, "council", places=7)
    for person in (OTHER, COLLEAGUE):
        accepted(await ask(world, person, place, since=day(world, 5)))
    assert get_errors(await ask(world, MEMBERS[9], place, since=day(world, 5))) == {"place": "no-free-place"}
    assert get_errors(await ask(world, OTHER, place)) == {"person": "already-member"}
    await sweep(world, days=5)
    assert await read_seats(world) == FIVE | {"councillor-4": OTHER, "councillor-5": COLLEAGUE}


async def test_a_leavers_place_is_free_from_the_day_they_go(world):
    await make_board(world, "council", places=5)
    assert get_errors(await leave_role(world, "role:councillor-1", person=ANN)) == {"person": "not-in-role"}
    accepted(await leave_role(world, "role:councillor-1", person=DAN, since=day(world, 5)))
    assert get_errors(await ask(world, OTHER, "role:councillor-1", since=day(world, 4))) == {"place": "no-free-place"}
    accepted(await ask(world, OTHER, "role:councillor-1", since=day(world, 5)))
    await sweep(world, days=5)
    assert await read_seats(world) == FIVE | {"councillor-2": OTHER}


async def test_a_place_that_an_earlier_release_promised_twice_removes_no_one(world):
    await make_board(world, "council")

    def promise(tx, _):
        place = Place(body=world.body, kind=PlaceKind.SEAT, name="councillor-4")
        for person in (OTHER, COLLEAGUE):
            enrol(tx, place, person, Term(since=day(world, 5)), coming=True)

    await world.do(promise, Query, SECRETARY)
    await sweep(world, days=5)
    assert set((await read_seats(world)).values()) == {*FIVE.values(), OTHER, COLLEAGUE}


async def elect_as_earlier_releases_did(world):
    def replace_chair(tx, _):
        place = Place(body=world.body, kind=PlaceKind.SEAT, name="chair")
        leave(tx, current(tx, place)[0], "succeeded")
        enrol(tx, place, CAT, Term(since=day(world, 0)))

    await world.do(replace_chair, Query, SECRETARY)


@pytest.mark.parametrize("belongs", [ANN, "vacant"])
async def test_the_secretary_is_asked_once_about_a_member_with_two_places(world, tmp_path, belongs):
    await make_board(world, "company")
    await run_upgrade(world.store, "members")
    assert await list_told(world, "check-members") == []
    decision = await world.opened(**ORDINARY)
    await elect_as_earlier_releases_did(world)
    for _ in range(2):
        await run_upgrade(world.store, "members")
    assert await list_told(world, "check-members") == [SECRETARY]
    assert (
        (await world.events()).count("sweep:members:check-asked") == len(await list_tasks(world, "check-members")) == 1
    )
    (case,) = await world.ask(read_double_roles, CheckMembers, SECRETARY, body=world.body)
    assert (case.person, case.former) == (CAT, ANN)

    facts = {"body": world.body, "answers": {case.seat: belongs}}
    assert (await world.do(check_members, CheckMembers, DAN, **facts)).finding.code == "not-in-charge"
    refused(
        await world.do(check_members, CheckMembers, SECRETARY, body=world.body, answers={case.seat: OTHER}),
        "step-changed",
    )
    accepted(await world.do(check_members, CheckMembers, SECRETARY, **facts))
    seats = await read_seats(world)
    assert (seats["chair"], seats.get("director-2", "vacant")) == (CAT, belongs)
    assert await list_tasks(world, "check-members") == []
    assert (await world.vote(decision, CAT)).seat == "director-2"
    if belongs == ANN:
        assert (await world.vote(decision, ANN)).seat == "chair"
    assert await audit(world, tmp_path) == ""


async def test_the_check_can_be_marked_as_done(world):
    await make_board(world, "company")
    await elect_as_earlier_releases_did(world)
    (task,) = await list_tasks(world, "check-members")
    assert task.key in [line.owed.key for line in await world.ask(duties_to_say, DutiesQuery, SECRETARY)]
    accepted(await world.do(say_duty_done, SayDutyDone, SECRETARY, body=world.body, duty=task.key))
    assert await list_tasks(world, "check-members") == []


@pytest.mark.parametrize(
    ("person", "seats"), [(CAT, {"chair": CAT, "member-1": ANN}), (BOB, {"chair": BOB, "treasurer": ANN})]
)
async def test_a_committee_with_its_own_roles(world, person, seats):
    roles = [{"id": name, "title": name.title()} for name in ("chair", "treasurer")]
    terms = read_terms_data("company") | {"seats": [*roles, {"id": "member", "title": "Member", "number": 2}]}
    del terms["titles"]
    before = {"chair": ANN, "treasurer": BOB, "member-1": CAT, "member-2": DAN}
    fill = {blank["name"]: blank["answers"][0]["name"] for blank in terms["blanks"]}
    await adopt(world, terms, seats=before, fill=fill, meetings=(), attendees={})
    await elect(world, person)
    assert await read_seats(world) == before | seats
    accepted(await ask(world, DAN, "seat:treasurer"))
    after = await read_seats(world)
    assert (after["treasurer"], sorted(after.values())) == (DAN, sorted(before.values()))


async def test_a_meeting_that_is_reopened_after_the_change_keeps_its_seats(world, tmp_path):
    await make_board(world, "council")
    meeting = await start(world)
    await elect(world, CAT, decision=await move(world, meeting))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    await sweep(world)
    assert (await read_seats(world))["chair"] == CAT
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Closed too soon"))
    later = await move(world, meeting, 1)
    assert await world.look(lambda tx: {ballot.seat: ballot.cast_by for ballot in tx.ballots(later)}) == FIVE
    await finish_meeting(world, meeting)
    assert {seat: who for seat, who in (await m.look(world, meeting)).holders.items() if who} == FIVE
    assert await audit(world, tmp_path) == ""


async def test_an_interest_still_bars_the_same_person_on_an_open_vote(world):
    await make_board(world, "company")
    decision = await world.opened(**ORDINARY)
    declared = await world.do(
        declare_conflict, DeclareConflict, CAT, decision=decision, kind="financial", nature="Shares"
    )
    accepted(await world.do(rule_on_conflict, RuleOnConflict, ANN, conflict=declared.conflict, ruling=Ruling.WITHDRAW))
    await elect(world, CAT)
    assert isinstance(await world.vote(decision, CAT), Refusal)
    assert (await world.vote(decision, ANN)).seat == "chair"


async def test_a_ratification_that_was_pending_counts_both_people_once(world, tmp_path):
    decision, meeting = await carry(world)
    await elect(world, PEOPLE["gp"], "seat:lead")
    assert await read_seats(world) == PEOPLE | {"lead": PEOPLE["gp"], "gp": PEOPLE["lead"]}
    world.now = (await world.look(lambda tx: tx.meeting(meeting))).held_at
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=tuple(PEOPLE)))
    accepted(await world.do(ratify, Ratify, PEOPLE["gp"], decision=decision, ratified=True, declared="Asked."))
    assert len((await world.look(lambda tx: tx.ratification(decision))).vote.present) == len(PEOPLE)
    assert await audit(world, tmp_path) == ""


async def test_a_re_election_that_no_one_agreed_cannot_take_the_office_back_later(world):
    await make_board(world, "council")
    assert isinstance(await ask(world, ANN, by=ANN, since=day(world, 5)), Appointed)
    await elect(world, CAT)
    await sweep(world, days=5)
    assert (await read_seats(world))["chair"] == CAT


async def test_agreeing_an_election_asks_no_one_else_to_agree_it(world):
    await make_board(world, "charity")
    request = await ask(world, CAT)
    await agree(world, request)
    sent = {message["to"]: message["data"]["state"] for message in await world.parcels("handover-asked")}
    assert sent == dict.fromkeys(request.asked, "agreed")


async def test_an_election_is_a_slip_only_until_its_appointment_is_asked_for(world):
    await make_board(world, "council")
    meeting = await start(world, LATER)
    accepted(await world.do(remove_motion, RemoveMotion, SECRETARY, decision=await move(world, meeting)))
    motion = await move(world, meeting)
    await ask(world, CAT, decision=motion, since="2026-12-03")
    refused(await world.do(remove_motion, RemoveMotion, SECRETARY, decision=motion), "step-changed")

"""Someone with two roles has one vote, one line of attendance, both roles' offices and any proxy."""

from copy import deepcopy

import pytest

from bot.rules.facts.record import EDITION, FOURTH_EDITION, Choice, Ruling
from bot.services.alternates.mandates import seat_in
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.bodies.members import MembersQuery, members
from bot.services.console.starting import StartMeeting, list_expected, start_meeting
from bot.services.corrections.options import list_attendance
from bot.services.meetings.attendance import NoteOthers, note, note_others
from bot.services.participants.attendance_history import Came, came_by_member
from bot.services.participants.meeting_roles import load_meeting
from bot.text import title_of, words
from bot.views.bodies.announcements import members_changed
from bot.views.papers import minute_attendance
from bot.views.people.members import members as render_members
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange
from tests.services.decisions.helpers.casting import gives
from tests.support.services import planning
from tests.support.services.alternates.naming import answer, lodge
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.corrections.correcting import confirm, correct, never_there
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called, close, look, put
from tests.support.services.planning import PCPG
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import FILL, PEOPLE, SECRETARY, Query, terms_data
from tests.support.services.write_up_world import audit, enter_motion, finish_meeting

SPONSOR, HEALTH = "executive-sponsor", "director-of-public-health"
BOTH = PCPG[HEALTH]
FOR = ("director-of-social-services", "county-director")
AGAINST = (HEALTH, "cvc-chief-officer", "chc-representative")


async def adopt_group(world, chair):
    """Adopt a planning group whose Director of Public Health is also the Health Board's Executive Sponsor."""
    terms = deepcopy(terms_data("pcpg"))
    terms["channels"]["remote"] |= {"allowed": True, "opened_by": ["member"]}
    fill = planning.FILL | {"chair": chair, "executive_sponsor_organisation": "health-board"}
    people = {"seats": PCPG | {SPONSOR: BOTH}, "attendees": {}, "officers": {"secretariat": (SECRETARY,)}}
    await adopt(world, terms, fill=fill, meetings=(), **people)


async def start(world, present, by):
    meeting = await called(world, by=by, **({} if by == LEAD else {"kind": "ordinary"}))
    world.now = HELD
    await world.do(start_meeting, StartMeeting, by, meeting=meeting, present=present)
    return meeting


async def cast_votes(world, decision, against):
    await world.votes(decision, map(PCPG.get, FOR))
    await world.votes(decision, map(PCPG.get, against), Choice.AGAINST)


@pytest.mark.parametrize(("edition", "count"), [(EDITION, ("lost", 2, 3)), (FOURTH_EDITION, ("tied", 2, 2))])
async def test_the_role_that_casts_an_organisations_vote_counts_in_new_votes_only(world, tmp_path, edition, count):
    await adopt_group(world, chair=FOR[0])
    decision = await world.opened(by=BOTH, decision_class="ordinary", amount="")
    await world.do(lambda tx, _: tx.update_decision(decision, edition=edition), Query, "U00")
    await cast_votes(world, decision, AGAINST)
    closed = await world.close(decision)
    assert (closed.result, closed.votes_for, closed.votes_against) == count
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("edition", "against"), [(EDITION, AGAINST[:2]), (FOURTH_EDITION, AGAINST)])
async def test_a_chair_keeps_the_casting_vote_between_meetings(world, tmp_path, edition, against):
    await adopt_group(world, chair=SPONSOR)
    decision = await world.opened(by=BOTH, decision_class="ordinary", amount="")
    await world.do(lambda tx, _: tx.update_decision(decision, edition=edition), Query, "U00")
    await cast_votes(world, decision, against)
    assert (await world.close(decision)).result == "tied"
    assert (await gives(world, decision, BOTH)).result == "carried"
    assert await audit(world, tmp_path) == ""


async def test_a_chair_who_counts_in_another_role_presides_and_breaks_a_tie(world, tmp_path):
    await adopt_group(world, chair=SPONSOR)
    meeting = await start(world, (*FOR, *AGAINST[:2]), by=BOTH)
    motion = (await put(world, meeting, by=BOTH)).decision
    await cast_votes(world, motion, AGAINST[:2])
    assert (await close(world, motion, by=BOTH)).result == "tied"
    assert (await gives(world, motion, BOTH, Choice.AGAINST)).result == "lost"
    assert await audit(world, tmp_path) == ""


async def test_a_motion_from_before_the_upgrade_keeps_its_count_in_a_correction(world, tmp_path):
    await adopt_group(world, chair=FOR[0])
    chair, absent = PCPG[FOR[0]], "senior-nurse"
    meeting = await start(world, (*FOR, *AGAINST[1:], "cluster-lead", absent), by=chair)
    motion = (await put(world, meeting, by=chair)).decision

    def enter_as_before(tx, _):
        tx.update_decision(motion, edition=FOURTH_EDITION)
        note(tx, load_meeting(tx, meeting), SPONSOR, BOTH, PresenceState.PRESENT, tx.now())

    await world.do(enter_as_before, Query, chair)
    await cast_votes(world, motion, AGAINST)
    await world.votes(motion, [PCPG["cluster-lead"]])
    await close(world, motion, by=chair)
    await finish_meeting(world, meeting)
    change = AttendanceChange(seat=absent, person=PCPG[absent], state=PresenceState.APOLOGIES)
    if await correct(world, meeting, change):
        await confirm(world, meeting, by=chair)
    outcome = (await world.brief(motion, SECRETARY)).outcome
    assert (outcome.result, outcome.votes_for, outcome.votes_against) == ("carried", 3, 2)
    assert await audit(world, tmp_path) == ""


async def test_a_later_appointment_and_the_list_of_members_say_which_role_counts(world):
    await planning.call_planning_meeting(world)
    role = {"place": "seat:head-of-partnerships", "person": PCPG["cvc-chief-officer"], "agreed": "In November"}
    await world.do(appoint, Appoint, SECRETARY, body=world.body, **role)
    (post,) = (post for post in await world.parcels("members-changed") if not post["data"]["ended"])
    announced = str(members_changed(None, post["data"], words("en")))
    assert "votes once, as Chief Officer CVC" in announced
    assert "The secretary can choose" in announced
    briefs = await world.ask(members, MembersQuery, SECRETARY, body=world.body)
    assert "votes once, as Chief Officer CVC" in str(render_members(briefs, words("en")))


async def test_a_ruling_bars_both_roles(world):
    await adopt_group(world, chair=FOR[0])
    decision = await world.opened(by=PCPG[FOR[0]], decision_class="ordinary", amount="")
    await cast_votes(world, decision, AGAINST)
    await rule(world, await declare(world, decision, BOTH), Ruling.WITHDRAW, who=PCPG[FOR[0]])
    assert (await world.close(decision)).votes_against == 2


async def test_a_deputy_is_named_for_the_role_that_counts(world):
    await adopt_group(world, chair=FOR[0])
    body = await world.look(lambda tx: tx.body(world.body))
    assert await world.look(lambda tx: seat_in(tx, body, tx.terms(body.terms), BOTH)) == HEALTH


@pytest.mark.parametrize("ticked", [("lead",), ("gp",), ("lead", "gp")])
async def test_either_role_gives_one_line_of_attendance(world, ticked):
    await adopt(world, terms_data(), fill=FILL, seats=PEOPLE | {"gp": LEAD})
    meeting = await start(world, (*ticked, *SEVEN[1:]), by=LEAD)
    facts = await world.look(lambda tx: load_meeting(tx, meeting, lock=False))
    for rows in await world.look(lambda tx: (list_expected(tx, facts, LEAD), list_attendance(tx, facts))):
        assert [row.seat for row in rows if row.person == LEAD] == ["lead"]
    brief = await look(world, meeting, SECRETARY)
    assert (brief.quorum.met, brief.quorum.present) == (True, 6)
    assert (await world.look(lambda tx: came_by_member(tx, facts.meeting)))["gp"] is Came.MEMBER
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={ticked[0]: "left"})
    assert (await look(world, meeting)).quorum.present == 5


async def test_a_show_of_hands_and_its_correction_count_the_member_once(world, tmp_path):
    await adopt(world, terms_data(), fill=FILL, seats=PEOPLE | {"ahp": PEOPLE["gp"]}, meetings=())
    meeting = await start(world, ("lead", *SEVEN, "medicines"), by=LEAD)
    motion = await enter_motion(world, meeting, against=("dental",))
    await finish_meeting(world, meeting)
    brief = await look(world, meeting, SECRETARY)
    present = "".join(run.words for run in minute_attendance.list_attendance(brief, words("en"))[0].runs)
    assert f"{title_of(brief.terms, 'gp')}; {title_of(brief.terms, 'ahp')}" in present
    assert (await world.brief(motion, SECRETARY)).outcome.votes_for == 6
    if await correct(world, meeting, never_there("gp")):
        await confirm(world, meeting)
    assert (await world.brief(motion, SECRETARY)).outcome.votes_for == 5
    assert await audit(world, tmp_path) == ""


async def test_a_proxy_survives_its_giver_taking_a_second_role(world, tmp_path):
    await answer(world, await lodge(world, instruction=Choice.AGAINST), "gp")
    role = {"place": "seat:pharmacy", "person": PEOPLE["dental"], "agreed": "At the last meeting"}
    assert (await world.do(appoint, Appoint, SECRETARY, body=world.body, **role)).now
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, ("lead", "gp", "optometry", "nursing", "ahp", "medicines"))
    assert (await world.close(decision)).votes_against == 1
    assert await audit(world, tmp_path) == ""


async def test_a_chair_whose_vote_is_in_another_role_can_take_a_chairs_action(world, tmp_path):
    terms = deepcopy(terms_data("pcpg"))
    terms["channels"]["urgent"] = {
        "allowed": True,
        "alone": True,
        "opened_by": ["chair"],
        "clause": "6",
        "words": "The Chair may act.",
    }
    fill = planning.FILL | {"chair": SPONSOR}
    await adopt(world, terms, fill=fill, seats=PCPG | {SPONSOR: BOTH}, attendees={}, officers={}, meetings=())
    action = await world.opened(by=BOTH, **URGENT | {"decision_class": "ordinary", "amount": ""})
    assert (await world.brief(action, BOTH)).outcome.result == "carried"
    assert await audit(world, tmp_path) == ""

"""Where roles represent someone or are named by a rule, an election moves the office and no one changes role."""

from datetime import timedelta

import pytest

from bot.rules.terms.offices import map_attached_offices
from bot.rules.terms.reading import read_terms
from bot.services.bodies.members import MembersQuery, members
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.bodies.terms import BringIntoForce, NewVersion, add_version, bring_into_force
from bot.services.console.screen import read_console
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Preside, preside
from bot.services.participants.body_roles import as_written
from bot.services.setup.drafts import StartDraft, start_draft
from bot.text import words
from bot.views.bodies.handovers import asked
from bot.views.console.screen import render_console
from bot.views.people import members as views
from storage.facts import Draft, Person, PersonKind
from tests.services.bodies.helpers.elections import day, leave_role, move, read_minutes
from tests.services.bodies.helpers.office_moves import (
    CHAIR,
    DELEGATES,
    GOVERNORS,
    VICE,
    make_partnership,
    make_school,
    read_needed,
    read_officers,
    read_rules,
)
from tests.support.services import meeting_world as m
from tests.support.services import planning
from tests.support.services.bodies.boards import (
    ANN,
    BOB,
    CAT,
    DAN,
    EVE,
    agree,
    ask,
    elect,
    get_errors,
    list_told,
    read_seats,
    start,
    sweep,
)
from tests.support.services.world import OTHER, SECRETARY, TEAM, Query
from tests.support.services.write_up_world import LATER, audit, finish_meeting


async def test_the_new_chair_presides_at_once_and_still_represents_their_organisation(world, tmp_path):
    await make_partnership(world)
    meeting = await start(world, LATER)
    for member in DELEGATES.values():
        known = Person(team=TEAM, id=member, name=f"Member {member}", kind=PersonKind.MEMBER)
        await world.do(remember_person, RememberPerson, member, person=known)
    request = await ask(world, CAT, CHAIR, decision=await move(world, meeting), since="2026-12-03")
    assert (request.succession.presides, ANN in request.asked) == (True, False)
    text = asked(None, (await world.parcels("handover-asked"))[0]["data"], words()).text
    for line in ("becomes Chair after", "keeps their role as Delegate / Trust", "committee as Delegate / Parish"):
        assert line in text
    await agree(world, request)
    await sweep(world)
    assert (await read_officers(world), (await m.look(world, meeting)).sitting.presiding) == ((ANN, BOB), "trust")
    await finish_meeting(world, meeting)
    drafted = await read_minutes(world, meeting)
    await sweep(world)
    assert await read_minutes(world, meeting) == drafted
    assert all(part in str(drafted) for part in ("Delegate / Trust", "elected Chair", "outgoing Chair"))
    assert (await read_officers(world), await read_seats(world)) == ((CAT, BOB), DELEGATES)
    assert (await list_told(world, "office-over"), await list_told(world, "appointment-over")) == ([ANN], [])
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("days", [0, 2])
async def test_the_new_version_names_who_entered_the_election_and_who_agreed_it(world, days):
    await make_partnership(world)
    request = await ask(world, CAT, CHAIR, since=(world.now + timedelta(days=days)).date().isoformat())
    await agree(world, request)
    await sweep(world, days=days)
    _, version = await world.look(lambda tx: tx.versions(world.body))
    assert (version.entered_by, version.confirmed_by) == (SECRETARY, request.asked[0])


async def test_the_form_offers_the_office_apart_from_the_role_and_no_swap(world):
    await make_partnership(world)
    (brief,) = await world.ask(members, MembersQuery, SECRETARY, body=world.body)
    form = str(views.appointing(brief, words()))
    assert all(part in form for part in ("'office:chair'", "'Chair (", "'seat:parish'", "'Delegate / Parish ("))
    assert "old role" not in form
    assert "Delegate / Wildlife" in views.members([brief], words()).text


async def test_what_an_attached_office_refuses(world):
    await make_partnership(world)
    assert get_errors(await ask(world, CAT, "seat:parish")) == {"outgoing": "office-not-role"}
    assert get_errors(await ask(world, OTHER, CHAIR)) == {"person": "office-needs-member"}
    assert get_errors(await ask(world, CAT, CHAIR, until=day(world, 9))) == {"until": "office-has-no-end"}
    assert get_errors(await leave_role(world, CHAIR)) == {"place": "office-needs-successor"}
    assert (await ask(world, ANN, CHAIR)).succession.is_reelection
    assert (await ask(world, OTHER, "seat:parish", outgoing="leaves")).succession.carries == "chair"


async def test_an_outgoing_chair_can_leave(world):
    await make_partnership(world)
    await elect(world, CAT, CHAIR, outgoing="leaves")
    assert (await read_officers(world), "parish" in await read_seats(world)) == ((CAT, BOB), False)


async def test_a_quorum_of_either_officer_follows_the_offices(world):
    await make_partnership(world, {"seats": ["parish", "museum"]})
    request = await ask(world, BOB, CHAIR)
    assert request.succession.exchanged == "vice-chair"
    await agree(world, request)
    assert await read_officers(world) == (BOB, ANN)
    await elect(world, DAN, VICE)
    assert (await read_officers(world), await read_needed(world)) == ((BOB, DAN), {"museum", "boaters"})


async def test_someone_who_leaves_before_their_first_day_does_not_take_office(world):
    await make_partnership(world)
    await elect(world, CAT, CHAIR, since=day(world, 3))
    await leave_role(world, "seat:trust")
    await sweep(world, days=3)
    assert (await read_officers(world), CAT in await list_told(world, "not-appointed")) == ((ANN, BOB), True)


async def test_rules_that_were_approved_earlier_do_not_bring_back_the_old_chair(world):
    await make_partnership(world)
    data, fill = as_written(await read_rules(world))
    new = NewVersion(terms=data | {"title": "New"}, fill=fill, holds_from=day(world, 5), agreed="AGM", entered_by=ANN)
    await world.do(lambda tx, _: add_version(tx, tx.body(world.body), new) and None, Query, SECRETARY)
    await elect(world, CAT, CHAIR)
    await sweep(world, days=5)
    await world.do(bring_into_force, BringIntoForce, "", request="", body=world.body)
    assert ((await read_rules(world)).title, await read_officers(world)) == ("New", (CAT, BOB))


@pytest.mark.parametrize(
    ("role", "person", "title"), [("parent", CAT, "Parent Governor"), ("treasurer", DAN, "Treasurer")]
)
@pytest.mark.parametrize("is_absent", [False, True])
async def test_a_chair_whom_the_quorum_needs_still_counts_and_the_old_chair_does_not(
    world, role, person, title, is_absent
):
    await make_school(world, role)
    request = await ask(world, person)
    assert (request.succession.keeps, request.succession.stays_as) == (title, "Governor")
    await agree(world, request)
    assert (await read_officers(world), await read_seats(world)) == ((person, BOB), GOVERNORS)
    meeting = await start(world, absent=(person if is_absent else ANN,))
    assert (await m.look(world, meeting)).quorum.met is (not is_absent)


async def test_a_rule_that_names_the_chair_follows_every_election(world, tmp_path):
    await make_school(world, "chair", "treasurer")
    first = await read_rules(world)
    await elect(world, DAN)
    assert await read_needed(world) == {"treasurer"}
    await elect(world, EVE, CHAIR)
    assert await read_needed(world) == {"governor-1", "treasurer"}
    await elect(world, ANN, CHAIR)
    assert (await read_rules(world)).source_bytes == first.source_bytes
    assert await audit(world, tmp_path) == ""


async def test_an_outgoing_chair_is_not_given_a_vacant_role_that_the_quorum_names(world):
    await make_school(world, "parent")
    await elect(world, OTHER)
    assert await read_seats(world) == GOVERNORS | {"chair": OTHER, "governor-2": ANN}


async def test_the_planning_group_elects_its_chair(world):
    await planning.call_planning_meeting(world)
    seats = await read_seats(world)
    assert map_attached_offices(await read_rules(world)).keys() == {"chair", "vice-chair"}
    await elect(world, seats["cvc-chief-officer"], CHAIR)
    assert ((await read_rules(world)).chair, await read_seats(world)) == ("cvc-chief-officer", seats)


async def test_an_open_draft_of_the_rules_gets_the_new_chair(world):
    await make_partnership(world)
    started = await world.do(start_draft, StartDraft, SECRETARY, body=world.body)
    await elect(world, CAT, CHAIR)
    draft = await world.look(lambda tx: tx.get(Draft, started.draft))
    assert read_terms(draft.terms, draft.fill).chair == "trust"


async def test_the_chair_is_offered_to_an_officer_who_arrives_but_not_to_one_who_handed_it_over(world):
    async def is_offered():
        console = await world.ask(read_console, m.MeetingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
        return "has arrived" in str(render_console(console, words()))

    await make_partnership(world)
    meeting = await start(world, absent=(ANN,))
    assert not await is_offered()
    world.now += timedelta(minutes=5)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"parish": "present"})
    assert await is_offered()
    for seat in ("parish", "trust"):
        await world.do(preside, Preside, SECRETARY, meeting=meeting, seat=seat)
        assert not await is_offered()


@pytest.mark.parametrize(("days", "announcements"), [(2, 1), (4, 2)])
async def test_a_future_election_is_announced_again_only_if_it_starts_on_another_day(world, days, announcements):
    await make_partnership(world)
    await elect(world, CAT, CHAIR, since=day(world, 2))
    await sweep(world, days=days)
    assert await read_officers(world) == (CAT, BOB)
    assert await list_told(world, "appointed") == [CAT] * announcements
    assert len(await list_told(world, "members-changed")) == announcements


@pytest.mark.parametrize("days", [-1, 2])
async def test_an_office_is_not_said_to_move_before_it_is_agreed(world, days):
    await make_partnership(world)
    await elect(world, CAT, CHAIR, since=day(world, days))
    (answer,), (notice,) = await world.parcels("handover-answered"), await world.parcels("appointed")
    text = asked(None, answer["data"], words()).text
    assert notice["data"]["since"] == day(world, max(days, 0))
    assert ("applies from" in text, "changes only once agreed" in text) == (days > 0, days < 0)

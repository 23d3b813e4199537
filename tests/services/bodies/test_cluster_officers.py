"""A cluster changes its Lead, secretary and signatory, and its records name each person's job."""

import pytest

from bot.services.agenda.order import find_elected_office
from bot.services.bodies.members import MembersQuery, members
from bot.services.registers.registers import Register, registers
from bot.services.registers.scope import Asked
from bot.terms.reading import read_terms_data
from bot.text import words
from bot.views.bodies.handovers import asked, receipt
from bot.views.people.members import members as render_members
from tests.services.bodies.helpers.elections import day
from tests.support.rules.editing.editing import load, read
from tests.support.services.bodies.boards import ANN, BOB, agree, ask, elect, get_errors, start, sweep
from tests.support.services.deciding import adopt
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.world import COLLEAGUE, FILL, OTHER, PEOPLE, SEATS, SECRETARY, SIGNATORY
from tests.support.services.write_up_world import audit, finish_meeting

EACH_OFFICE = pytest.mark.parametrize(("office", "holder"), [("secretariat", SECRETARY), ("signatory", SIGNATORY)])


async def read_officers(world, office):
    return set(await world.look(lambda tx: tx.officers(world.body, office)))


async def read_request(world):
    return str(asked(None, (await world.parcels("handover-asked"))[-1]["data"], words()).blocks)


@EACH_OFFICE
@pytest.mark.parametrize("days", [0, 1])
async def test_an_officer_who_leaves_loses_the_office_when_the_new_one_starts(world, tmp_path, office, holder, days):
    request = await ask(world, OTHER, f"office:{office}", by=ANN, outgoing="leaves", since=day(world, days))
    assert request.leaving == (holder,)
    assert holder not in request.asked
    assert "stops being" in await read_request(world)
    assert "continues as" not in await read_request(world)
    await agree(world, request)
    assert await read_officers(world, office) == {holder if days else OTHER}
    await sweep(world, days=days)
    assert await read_officers(world, office) == {OTHER}
    assert await audit(world, tmp_path) == ""


@EACH_OFFICE
async def test_otherwise_both_people_are_told_that_the_office_is_shared(world, office, holder):
    request = await ask(world, OTHER, f"office:{office}", outgoing="unanswered")
    assert "continues as" in receipt(request, words())
    assert "continues as" in await read_request(world)
    await agree(world, request)
    assert await read_officers(world, office) == {holder, OTHER}


async def test_which_of_two_signatories_leaves_is_not_guessed(world):
    await elect(world, OTHER, "office:signatory")
    response = await ask(world, COLLEAGUE, "office:signatory", outgoing="leaves")
    assert get_errors(response) == {"outgoing": "office-shared"}


async def test_a_successor_does_not_extend_an_earlier_last_day(world):
    await elect(world, OTHER, "office:signatory", outgoing="leaves", until=day(world, 1))
    await elect(world, COLLEAGUE, "office:signatory", outgoing="leaves", since=day(world, 5))
    await sweep(world, days=2)
    assert await read_officers(world, "signatory") == set()


def test_an_election_is_recognised_by_the_committees_own_title():
    terms = read(load("cluster"))
    for motion, office in [
        ("That Gaynor Pugh be elected Cluster Lead", "lead"),
        ("Ethol Arweinydd y Clwstwr", "lead"),
        ("That Huw be appointed Dental Lead", ""),
        ("That Huw be appointed Deputy Cluster Lead", ""),
        ("That the Cluster Lead be appointed to the panel", ""),
    ]:
        assert find_elected_office(terms, motion, "Item") == office, motion


async def test_minutes_give_the_job_of_two_people_who_share_it(world):
    data = read_terms_data("cluster")
    data["seats"][1]["number"] = 2
    seats = {seat: person for seat, person in PEOPLE.items() if seat != "gp"} | {"gp-1": BOB, "gp-2": OTHER}
    await adopt(world, data, seats=seats, fill=FILL | {"members": 13, "quorum": 5, "three_quarters": 10})
    meeting = await start(world, by=ANN)
    await finish_meeting(world, meeting)
    assert (await read_minutes(world, meeting)).count("(General Practice Collaborative Lead)") == 2


async def test_someone_with_two_roles_is_one_member_without_a_deputy(world):
    await elect(world, BOB, "seat:lead", outgoing="leaves")
    briefs = await world.ask(members, MembersQuery, SECRETARY, body=world.body)
    assert "11 members have no deputy" in str(render_members(briefs, words()).blocks)


async def test_someone_with_two_roles_missed_no_vote_in_the_attendance_register(world):
    def read_votes(tx):
        body = tx.body(world.body)
        lines = registers(
            tx, Asked(body=body, terms=tx.terms(body.terms), now=world.now), [Register.ATTENDANCE]
        ).attendance
        return {(line.asked, line.voted) for line in lines if line.person == ANN}

    await adopt(world, read_terms_data("cluster"), seats={**PEOPLE, "gp": ANN}, fill=FILL)
    decision = await world.opened()
    await world.votes(decision, SEATS[:1])
    await world.close(decision)
    assert await world.look(read_votes) == {(1, 1)}
    await elect(world, PEOPLE["nursing"], "seat:lead", outgoing="unanswered")
    assert await world.look(read_votes) == {(1, 1)}

"""An election in which everyone stays keeps the same people, organisations and quorum."""

from random import Random

import pytest

from bot.rules.editing.roles import find_chair_word
from bot.rules.terms.offices import is_named_after_office
from bot.services.bodies.handovers import HandoverAsked
from bot.services.bodies.members import MembersQuery, members
from bot.services.bodies.seating import Election, seat_elected
from bot.services.imports.name_matching import find_ordinary_role
from bot.terms.reading import read_terms_data
from bot.text import words
from bot.views.bodies.handovers import asked
from bot.views.people.members import appointing
from tests.services.bodies.helpers.elections import day, move
from tests.services.bodies.helpers.office_moves import VICE, adopt_school, make_school, read_needed, read_officers
from tests.support.rules.editing.editing import change, get_answers, load, read, start_own
from tests.support.services.bodies.boards import (
    ANN,
    BOB,
    CAT,
    DAN,
    MEMBERS,
    agree,
    ask,
    elect,
    make_board,
    read_seats,
    start,
    sweep,
)
from tests.support.services.deciding import adopt
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import FILL, OTHER, PEOPLE, SECRETARY
from tests.support.services.write_up_world import LATER, audit, finish_meeting


async def make_association(world, places, third="librarian"):
    """Ann is Chair, Bob is Treasurer and Cat is Librarian. There are two other trustees."""
    chair, trustees = read_terms_data("charity")["seats"]
    roles = [{"id": role, "title": role.title()} for role in ("treasurer", third)]
    await make_board(world, "charity", places=places, seats=[chair, *roles, trustees], attendees=[], titles={})


async def appoint(world, person, place):
    """Appoint from tomorrow, so that several appointments take effect together, as after a meeting."""
    if isinstance(response := accepted(await ask(world, person, place, since=day(world, 1))), HandoverAsked):
        await agree(world, response)


@pytest.mark.parametrize("places", [5, 7])
@pytest.mark.parametrize("order", [1, -1])
async def test_the_outgoing_chair_becomes_treasurer_and_the_old_treasurer_stays(world, places, order):
    await make_association(world, places)
    for person, place in [(DAN, "seat:chair"), (ANN, "seat:treasurer")][::order]:
        await appoint(world, person, place)
    await sweep(world, days=1)
    seats = await read_seats(world)
    assert (seats["chair"], seats["treasurer"]) == (DAN, ANN)
    assert sorted(seats.values()) == sorted(MEMBERS[:5])


async def test_a_chair_who_is_elected_treasurer_is_still_chair(world):
    await make_association(world, 7)
    await appoint(world, ANN, "seat:treasurer")
    await sweep(world, days=1)
    seats = await read_seats(world)
    assert (seats["chair"], seats["treasurer"], BOB in seats.values()) == (ANN, ANN, True)


@pytest.mark.parametrize("seed", range(8))
async def test_years_of_elections_keep_the_same_people(world, seed):
    random, people = Random(seed), MEMBERS[:5]
    await make_association(world, random.choice([5, 6, 8]))
    for _ in range(3):
        before = await read_seats(world)
        roles = random.sample(["chair", "treasurer", "librarian"], random.randint(1, 3))
        slate = zip(roles, random.sample(people, 3), strict=False)
        elected = {role: person for role, person in slate if before.get(role) != person}
        for role, person in elected.items():
            await appoint(world, person, f"seat:{role}")
        await sweep(world, days=1)
        seats = await read_seats(world)
        assert set(seats.values()) == set(people)
        assert elected.items() <= seats.items()


@pytest.mark.parametrize("title", ["Healthwatch Chair", "Chair of Healthwatch", "Chair (Healthwatch)"])
async def test_a_job_title_with_chair_in_it_is_still_needed_for_the_quorum(world, title):
    people = {"chair": ANN, "healthwatch": BOB, "medical": CAT}
    titles = ("Chair", title, "Medical Director")
    seats = [{"id": seat, "title": name} for seat, name in zip(people, titles, strict=True)]
    offices = [{"office": "chair", "seat": "chair"}, {"office": "vice-chair", "seat": "healthwatch"}]
    await adopt_school(world, people, {"seats": ["healthwatch"]}, seats=seats, offices=offices)
    await appoint(world, CAT, VICE)
    await sweep(world, days=1)
    assert await read_officers(world) == (ANN, CAT)
    assert (await read_seats(world), await read_needed(world)) == (people, {"healthwatch"})


@pytest.mark.parametrize("title", ["Independent Chair", "Town Mayor", "Chair of Governors", "Cadeirydd"])
def test_a_title_that_is_only_the_office_is_the_office(title):
    terms = read(start_own(voters=f"{title}\n7 x Member"))
    assert is_named_after_office(terms, terms.seat(terms.chair))
    assert find_chair_word(title) in title.split()


def test_two_gps_do_not_make_a_cluster_a_board_of_gps():
    roles = get_answers(load("cluster"), "members")["voters"].replace("General Practice", "2 x General Practice")
    terms = read(change(load("cluster"), "members", voters=roles))
    assert find_ordinary_role(terms) is None
    gp = next(seat.id for seat in terms.seats if seat.kind)
    seats, _ = seat_elected(terms, {"lead": ANN, gp: BOB}, [Election("lead", BOB, "leaves")])
    assert seats == {"lead": BOB, gp: BOB}


def test_a_committees_own_words_for_its_chair_name_the_office():
    terms = read(load("cluster"))
    assert is_named_after_office(terms, terms.seat("lead"))


async def test_a_lead_who_is_one_of_two_gps_is_still_a_gp_afterwards_and_nothing_is_preset(world):
    data = read_terms_data("cluster")
    data["seats"][1]["number"] = 2
    seats = {seat: person for seat, person in PEOPLE.items() if seat != "gp"} | {"gp-1": BOB}
    await adopt(world, data, seats=seats, fill=FILL | {"members": 13, "quorum": 5, "three_quarters": 10})
    assert "initial_option" not in await read_field(world, "outgoing")
    accepted(await ask(world, ANN, "role:gp-1", outgoing="unanswered"))
    await elect(world, CAT, "seat:lead", outgoing="unanswered")
    assert await read_seats(world) == seats | {"lead": CAT, "gp-2": ANN}


async def test_a_parent_governor_who_becomes_treasurer_still_counts_as_a_parent(world):
    await make_school(world, "parent")
    accepted(await ask(world, CAT, "seat:treasurer"))
    seats = await read_seats(world)
    assert (seats["parent-1"], seats["treasurer"], seats["governor-2"]) == (CAT, CAT, DAN)


@pytest.mark.parametrize("outgoing", ["stays", "leaves"])
async def test_the_answer_is_obeyed_when_the_new_treasurer_comes_from_outside(world, outgoing):
    await make_association(world, 7)
    accepted(await ask(world, OTHER, "seat:treasurer", outgoing=outgoing))
    assert (BOB in (await read_seats(world)).values()) == (outgoing == "stays")


async def test_the_answer_is_obeyed_where_no_role_is_numbered(world):
    accepted(await ask(world, CAT, "seat:gp"))
    assert await read_seats(world) == PEOPLE | {"gp": CAT, "pharmacy": BOB}


async def test_an_election_that_leaves_the_old_treasurer_in_the_chair_needs_a_second_person(world):
    await make_association(world, 5)
    assert isinstance(await ask(world, ANN, "seat:treasurer"), HandoverAsked)


async def read_field(world, name):
    (brief,) = await world.ask(members, MembersQuery, SECRETARY, body=world.body)
    return next(block["element"] for block in appointing(brief, words())["blocks"] if block.get("block_id") == name)


async def read_secretaries(world):
    return set(await world.look(lambda tx: tx.officers(world.body, "secretariat")))


async def make_cat_secretary(world, places=7):
    await make_association(world, places, "secretary")
    await elect(world, CAT, "office:secretariat")


@pytest.mark.parametrize(("person", "outgoing"), [(DAN, "stays"), (OTHER, "leaves"), (SECRETARY, "stays")])
async def test_the_secretarys_powers_follow_the_role_once_a_second_person_agrees(world, tmp_path, person, outgoing):
    await make_cat_secretary(world)
    request = await ask(world, person, "seat:secretary", by=CAT, outgoing=outgoing)
    assert "powers in Quorate pass" in asked(None, (await world.parcels("handover-asked"))[-1]["data"], words()).text
    assert await read_secretaries(world) == {SECRETARY, CAT}
    await agree(world, request)
    assert await read_secretaries(world) == {SECRETARY, person}
    assert await audit(world, tmp_path) == ""


async def test_the_old_secretary_records_the_rest_of_the_meeting_that_replaces_them(world):
    await make_cat_secretary(world)
    meeting = await start(world, LATER)
    motion = await move(world, meeting)
    await elect(world, DAN, "seat:secretary", decision=motion)
    await sweep(world)
    assert await read_secretaries(world) == {SECRETARY, CAT}
    await finish_meeting(world, meeting)
    await sweep(world)
    assert await read_secretaries(world) == {SECRETARY, DAN}


async def test_an_election_that_no_second_person_agreed_moves_no_powers(world):
    await make_association(world, 7, "secretary")
    meeting = await start(world, LATER)
    accepted(await ask(world, DAN, "seat:secretary", decision=await move(world, meeting)))
    await elect(world, CAT, "office:secretariat")
    await finish_meeting(world, meeting)
    await sweep(world)
    assert ((await read_seats(world))["secretary"], await read_secretaries(world)) == (DAN, {SECRETARY, CAT})


async def test_the_title_of_secretary_gives_no_powers_that_its_last_holder_lacked(world):
    await make_association(world, 7, "secretary")
    accepted(await ask(world, DAN, "seat:secretary"))
    assert ((await read_seats(world))["secretary"], await read_secretaries(world)) == (DAN, {SECRETARY})


async def test_the_form_tells_the_role_of_secretary_from_its_powers(world):
    await make_cat_secretary(world)
    labels = {option["value"]: option["text"]["text"] for option in (await read_field(world, "place"))["options"]}
    assert labels["seat:secretary"].startswith("Secretary (")
    assert labels["office:secretariat"].startswith("Secretary’s powers only (")

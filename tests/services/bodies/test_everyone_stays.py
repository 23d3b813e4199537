"""An election in which everyone stays keeps the same people, organisations and quorum."""

from random import Random

import pytest

from bot.rules.terms.offices import is_named_after_office
from bot.services.bodies.handovers import HandoverAsked
from bot.services.bodies.seating import Election, seat_elected
from bot.services.imports.known import find_ordinary_role
from bot.terms.reading import read_terms_data
from tests.rules.editing.editing import change, get_answers, load, read, start_own
from tests.services.bodies.boards import ANN, BOB, CAT, DAN, MEMBERS, agree, ask, make_board, read_seats, sweep
from tests.services.bodies.test_elections import day
from tests.services.bodies.test_office_moves import VICE, adopt_school, read_needed, read_officers
from tests.services.secrecy.months import accepted


async def make_association(world, places):
    """Ann is Chair, Bob is Treasurer and Cat is Librarian. There are two other trustees."""
    chair, trustees = read_terms_data("charity")["seats"]
    roles = [{"id": role, "title": role.title()} for role in ("treasurer", "librarian")]
    await make_board(world, "charity", places=places, seats=[chair, *roles, trustees])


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


def test_two_gps_do_not_make_a_cluster_a_board_of_gps():
    roles = get_answers(load("cluster"), "members")["voters"].replace("General Practice", "2 x General Practice")
    terms = read(change(load("cluster"), "members", voters=roles))
    assert find_ordinary_role(terms) is None
    gp = next(seat.id for seat in terms.seats if seat.kind)
    seats, _ = seat_elected(terms, {"lead": ANN, gp: BOB}, [Election("lead", BOB, "leaves")])
    assert seats == {"lead": BOB, gp: BOB}

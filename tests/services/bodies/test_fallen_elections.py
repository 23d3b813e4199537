"""An election that is corrected to not carried is undone, even if the officer has taken office."""

import pytest

from bot.services.bodies.holders import Place, current
from storage.facts import PlaceKind
from tests.services.bodies.helpers.elections import FIVE, day, leave_role, move
from tests.services.bodies.helpers.office_moves import CHAIR, DELEGATES, make_partnership, read_officers
from tests.support.services.bodies.boards import ANN, BOB, CAT, elect, list_told, make_board, read_seats, start, sweep
from tests.support.services.corrections.correcting import confirm, correct, read, voted
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, refused
from tests.support.services.write_up_world import audit, finish_meeting


async def take_office(world, person, place="seat:chair", **more):
    """Elect someone at a meeting, and return the meeting and motion once that has taken effect."""
    meeting = await start(world)
    motion = await move(world, meeting)
    await elect(world, person, place, decision=motion, **more)
    await finish_meeting(world, meeting)
    await sweep(world, days=1)
    return meeting, motion


async def enter_defeat(world, meeting, motion, seats=("councillor-1", "councillor-2", "councillor-3")):
    """Correct three of the five votes to against, and return who is asked to confirm that."""
    assert await correct(world, meeting, voted(motion, **dict.fromkeys(seats, "against")))
    await sweep(world)
    return (await read(world, meeting)).waiting.confirmers


async def defeat(world, meeting, motion, **more):
    accepted(await confirm(world, meeting, (await enter_defeat(world, meeting, motion, **more))[0]))
    await sweep(world)


async def test_the_chair_loses_the_office_once_someone_else_confirms(world, tmp_path):
    await make_board(world, "council", places=5)
    meeting, motion = await take_office(world, CAT)
    confirmers = await enter_defeat(world, meeting, motion)
    assert confirmers == (ANN,)
    refused(await confirm(world, meeting, CAT), "not-asked-to-confirm")
    assert (await read_seats(world))["chair"] == CAT
    accepted(await confirm(world, meeting, ANN))
    await sweep(world)
    assert await read_seats(world) == FIVE
    assert ANN in await list_told(world, "appointed")
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("has_left_since", [True, False])
async def test_the_office_is_vacant_if_the_old_chair_has_left(world, has_left_since):
    await make_board(world, "council")
    meeting, motion = await take_office(world, CAT, outgoing="stays" if has_left_since else "leaves")
    if has_left_since:
        accepted(await leave_role(world, "seat:councillor-1"))
    await defeat(world, meeting, motion)
    assert await read_seats(world) == {seat: person for seat, person in FIVE.items() if seat != "chair"}


async def test_someone_who_joined_only_as_chair_leaves(world, tmp_path):
    await make_board(world, "council")
    meeting, motion = await take_office(world, COLLEAGUE)
    assert (await read_seats(world))["chair"] == COLLEAGUE
    await defeat(world, meeting, motion)
    assert await read_seats(world) == FIVE
    assert await list_told(world, "appointment-over") == [COLLEAGUE]
    assert await audit(world, tmp_path) == ""


async def test_a_vice_chair_goes_back_to_that_office(world):
    await make_board(world, "council", places=5)
    meeting, motion = await take_office(world, BOB)
    await defeat(world, meeting, motion)
    assert await read_seats(world) == FIVE


async def test_a_re_elected_chair_gets_their_earlier_last_day(world):
    await make_board(world, "council")
    earlier, later = day(world, 100), day(world, 465)
    await elect(world, ANN, until=earlier)
    meeting, motion = await take_office(world, ANN, until=later)
    place = Place(body=world.body, kind=PlaceKind.SEAT, name="chair")
    assert [post.until for post in await world.look(lambda tx: current(tx, place))] == [later]
    await defeat(world, meeting, motion)
    assert [(post.person, post.until) for post in await world.look(lambda tx: current(tx, place))] == [(ANN, earlier)]


@pytest.mark.parametrize(("outgoing", "chair"), [("stays", ANN), ("leaves", None)])
async def test_an_office_that_moved_to_another_role_moves_back(world, tmp_path, outgoing, chair):
    await make_partnership(world)
    meeting, motion = await take_office(world, CAT, CHAIR, outgoing=outgoing)
    assert await read_officers(world) == (CAT, BOB)
    await defeat(world, meeting, motion, seats=tuple(DELEGATES)[2:])
    assert await read_officers(world) == (chair, BOB)
    assert await audit(world, tmp_path) == ""


async def test_the_office_does_not_change_during_a_meeting(world):
    await make_board(world, "council")
    meeting, motion = await take_office(world, CAT)
    later = await start(world, date="2027-01-14")
    await defeat(world, meeting, motion)
    assert (await read_seats(world))["chair"] == CAT
    await finish_meeting(world, later)
    await sweep(world)
    assert await read_seats(world) == FIVE

"""An annual meeting that changes both officers can still fill its one vacancy."""

from datetime import timedelta

import pytest

from tests.services.bodies.helpers.elections import FIVE, move
from tests.support.services.bodies.boards import (
    ANN,
    BOB,
    CAT,
    agree,
    ask,
    get_errors,
    make_board,
    read_seats,
    start,
    sweep,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, OTHER
from tests.support.services.write_up_world import LATER, audit, finish_meeting

DAY, COUNCILLOR = "2026-12-03", "role:councillor-1"


@pytest.mark.parametrize(("delay", "step"), [(timedelta(), 1), (LATER, -1)], ids=["live", "written-up"])
async def test_a_co_option_takes_the_vacancy_once_the_old_chair_has_another_place(world, tmp_path, delay, step):
    await make_board(world, "council", places=6)
    meeting = await start(world, delay)
    requests = [await ask(world, BOB, decision=await move(world, meeting), since=DAY)]
    assert get_errors(await ask(world, OTHER, COUNCILLOR, since=DAY)) == {"place": "no-free-place"}
    world.now += timedelta(minutes=1)
    requests.append(await ask(world, CAT, "seat:vice-chair", decision=await move(world, meeting, 1), since=DAY))

    accepted(await ask(world, OTHER, COUNCILLOR, since=DAY, takes_part=True))
    assert get_errors(await ask(world, COLLEAGUE, COUNCILLOR, since=DAY)) == {"place": "no-free-place"}
    await finish_meeting(world, meeting)
    for request in requests[::step]:
        await agree(world, request)
    await sweep(world)
    changes = {"chair": BOB, "vice-chair": CAT, "councillor-1": ANN, "councillor-4": OTHER}
    assert await read_seats(world) == FIVE | changes
    assert await audit(world, tmp_path) == ""

"""A board that has no free place says what follows, and how to add one."""

from dataclasses import replace

import pytest

from bot.services.bodies.members import MembersQuery, members
from bot.terms.reading import read_terms_data
from bot.text import words
from bot.views.people.members import appointing, describe_check
from tests.support.services.bodies.boards import ANN, BOB, CAT, ask, elect, get_errors, make_board
from tests.support.services.world import SECRETARY


async def make_charity(world):
    """Ann is the Chair, and Bob the Treasurer."""
    chair, trustees = read_terms_data("charity")["seats"]
    await make_board(world, "charity", places=5, seats=[chair, {"id": "treasurer", "title": "Treasurer"}, trustees])
    (brief,) = await world.ask(members, MembersQuery, SECRETARY, body=world.body)
    return brief


@pytest.mark.parametrize("waits", [True, False])
async def test_the_check_says_that_the_old_chair_becomes_treasurer_and_how_to_avoid_it(world, waits):
    brief = await make_charity(world)
    request = await ask(world, BOB)
    request = replace(request, succession=replace(request.succession, waits=waits))
    check = str(describe_check(request, brief, words()))
    assert "becomes Treasurer" in check
    assert "add a place" in check


async def test_a_treasurer_who_cannot_be_a_trustee_is_told_how_to_add_a_place(world):
    await make_charity(world)
    await elect(world, BOB)
    refused = await ask(world, ANN, "role:trustee-1")
    assert get_errors(refused) == {"place": "no-free-place"}
    assert "/quorate terms" in words().field_error(refused.errors["place"], None)


async def test_a_trustee_is_refused_a_second_place_in_whole_sentences(world):
    await make_charity(world)
    refused = await ask(world, CAT, "role:trustee-1")
    assert "Choose someone else. This person is already" in words().field_error(refused.errors["person"], None)


async def test_the_secretarys_office_and_place_in_attendance_have_different_labels(world):
    form = appointing(await make_charity(world), words())
    (field,) = (block for block in form["blocks"] if block.get("block_id") == "place")
    titles = [option["text"]["text"].partition(" (")[0] for option in field["element"]["options"]]
    assert titles == ["Chair", "Treasurer", "Trustee", "Secretary, in attendance", "Secretary", "Authorised signatory"]

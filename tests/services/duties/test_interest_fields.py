"""Every field of a registered interest survives each way of changing it."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest

from bot.handlers.votes.conflicts import read_register_fields
from bot.services.interests.declarations import ChangeInterest, change_interest
from bot.services.interests.form import Declared
from bot.text import words
from bot.views.people.interests import changing
from storage.facts import Interest
from tests.services.duties.helpers.interests import SHOP, declare, end
from tests.support.services.world import PEOPLE
from tests.support.type_graph import field_names

ANSWERS = {**SHOP, "starts_on": "2026-10-01", "ends_on": "2027-12-31", "changed_on": "2026-11-02"}


@pytest.fixture
async def interest(world):
    """Return an interest whose member has answered every question of the form that changes it."""
    first = await declare(world, kind="personal", nature="Friend", organisation="")
    answers = read_register_fields(SimpleNamespace(entered=ANSWERS.get))
    changed = await world.do(change_interest, ChangeInterest, PEOPLE["pharmacy"], interest=first.interest, **answers)
    return await world.look(lambda tx: tx.get(Interest, changed.interest))


def read_initial_value(element):
    return element.get("initial_value") or element.get("initial_date") or element.get("initial_option", {}).get("value")


async def test_every_answer_is_stored(interest):
    assert {name: str(getattr(interest, name)) for name in field_names(Declared)} == ANSWERS


async def test_the_form_for_a_change_has_every_answer_but_the_date_of_the_last_change(interest):
    inputs = (block for block in changing(interest, words())["blocks"] if block["type"] == "input")
    entered = {block["block_id"]: read_initial_value(block["element"]) for block in inputs}
    assert entered == {**ANSWERS, "changed_on": None}


async def test_a_future_last_day_keeps_everything_else_that_was_declared(world, interest):
    world.now += timedelta(days=1)
    ended = await end(world, interest.id, ends_on="2027-06-30")
    version = await world.look(lambda tx: tx.get(Interest, ended.interest))
    differing = (name for name in field_names(Interest) if getattr(version, name) != getattr(interest, name))
    assert {name: getattr(version, name) for name in differing} == {
        "id": ended.interest,
        "replaces": interest.id,
        "declared_at": world.now,
        "changed_on": None,
        "ends_on": date(2027, 6, 30),
    }

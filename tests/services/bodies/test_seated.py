"""Whoever is refused an act reads of people by name, if they may see who sits where."""

from bot.services.participants.viewers import SeatedQuery, seated
from tests.support.services.world import CHANNEL, PEOPLE, STRANGER


async def test_a_member_is_told_of_others_by_name_and_of_their_own_seats(world):
    found = await world.ask(seated, SeatedQuery, PEOPLE["gp"], channel=CHANNEL)
    people = await world.look(lambda tx: tx.people(PEOPLE.values()))
    assert found.held == {seat: people[one].name for seat, one in PEOPLE.items()}
    assert found.mine == {"gp"}


async def test_a_stranger_reads_the_words_of_the_terms_and_no_name(world):
    body = (await world.look(lambda tx: tx.body_in_channel(CHANNEL))).id
    found = await world.ask(seated, SeatedQuery, STRANGER, body=body)
    assert (found.terms.words["alternate"], found.held, found.mine) == ("deputy", {}, frozenset())
    assert await world.ask(seated, SeatedQuery, STRANGER) is None


async def test_where_several_bodies_could_be_meant_nobody_is_named(world):
    assert await world.ask(seated, SeatedQuery, PEOPLE["gp"]) is not None
    await world.adopt(key="north", channel="C0NORTH", seats={"lead": PEOPLE["gp"]}, attendees={}, officers={})
    assert await world.ask(seated, SeatedQuery, PEOPLE["gp"]) is None

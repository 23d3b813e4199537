"""A deputy has no more of a vote than their member."""

import pytest

from tests.services.participation.routes import name_deputy
from tests.services.world import COLLEAGUE, PEOPLE, terms_data


@pytest.mark.parametrize("votes", [False, True])
async def test_a_deputy_is_asked_to_vote_only_for_a_member_who_has_a_vote(world, votes):
    terms = terms_data()
    terms["seats"] = [{**seat, "votes": votes} if seat["id"] == "dental" else seat for seat in terms["seats"]]
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms)).body
    await name_deputy(world, COLLEAGUE, PEOPLE["dental"], last="2026-12-31")
    decision = await world.opened()
    asked = {message["to"] for message in await world.parcels() if message["decision"] == decision}
    assert (COLLEAGUE in asked) is votes

"""Only people with a vote are asked for one. A deputy has no more of a vote than their member."""

import pytest

from bot.text import words
from bot.views.decisions.card import card
from tests.support.services.participation.routes import name_deputy
from tests.support.services.world import ATTENDING, COLLEAGUE, PEOPLE, SECRETARY, terms_data


@pytest.mark.parametrize("votes", [False, True])
async def test_a_deputy_is_asked_to_vote_only_for_a_member_who_has_a_vote(world, votes):
    terms = terms_data()
    terms["seats"] = [{**seat, "votes": votes} if seat["id"] == "dental" else seat for seat in terms["seats"]]
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms)).body
    await name_deputy(world, COLLEAGUE, PEOPLE["dental"], last="2026-12-31")
    decision = await world.opened()
    asked = {message["to"] for message in await world.parcels() if message["decision"] == decision}
    assert (COLLEAGUE in asked) is votes


@pytest.mark.parametrize(
    ("reader", "can_vote"), [(None, True), (PEOPLE["gp"], True), (ATTENDING["finance"], False), (SECRETARY, False)]
)
async def test_a_private_card_has_the_vote_buttons_only_for_someone_who_can_vote(world, reader, can_vote):
    shown = str(card(await world.brief(await world.opened(), reader), words()).blocks)
    assert ("vote.for" in shown, "conflict.declare" in shown, "decision.needed" in shown) == (can_vote, can_vote, True)

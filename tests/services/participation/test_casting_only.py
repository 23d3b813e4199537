"""A Chair who votes only to break a tie is told so, and is not listed among the hands."""

from __future__ import annotations

import pytest

from bot.services.meetings.ratification import AskedToRatify, Ratify, find_ratifying_meeting
from bot.services.meetings.ratification_hands import add_hands, list_hands
from bot.services.votes.show_of_hands import HandsEntered
from bot.text import words
from bot.views.votes.receipts import render_own_vote
from bot.views.votes.requests import render_request
from tests.services.meetings.test_ratification_roll import carry, convene
from tests.services.world import PEOPLE, SEATS, terms_data
from tests.views.reading import read

LEAD, WARNING = PEOPLE["lead"], "your vote is not counted for or against"


@pytest.fixture
async def south(world):
    terms = terms_data()
    terms["tie"] = {"casting_vote": True, "only_vote": True, "clause": "3.2.3"}
    terms["readings"] = [row for row in terms["readings"] if not row.get("setting", "").startswith("tie")]
    world.body = (await world.adopt(key="south", name="South", channel="C0SOUTH", terms=terms)).body
    return world


@pytest.mark.parametrize(("seat", "is_warned"), [("lead", True), ("gp", False)])
async def test_the_request_and_the_receipt_warn_only_the_chair(south, seat, is_warned):
    decision = await south.opened()
    request = render_request(await south.brief(decision, PEOPLE[seat]), words())
    await south.vote(decision, seat)
    receipt = render_own_vote(await south.brief(decision, PEOPLE[seat]), words())
    assert [WARNING in " ".join(read(shown.blocks)) for shown in (request, receipt)] == [is_warned] * 2


async def test_a_show_of_hands_on_a_ratification_leaves_out_the_chair(south):
    decision, meeting = await carry(south)
    await convene(south, meeting, 10)
    asked = await south.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    assert [hand.key for hand in list_hands(decision, asked).hands] == [seat for seat in SEATS[:10] if seat != "lead"]
    command = add_hands(Ratify(act=None, decision=decision, ratified=True), asked, HandsEntered(most="for"))
    assert command.not_voting == ()

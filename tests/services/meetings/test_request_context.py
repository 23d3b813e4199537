"""A request to confirm a result says which item it is about, and whether it is over budget."""

from datetime import UTC, datetime

import pytest

from tests.support.services.bodies.budgets import carried, enters
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, matters
from tests.support.services.write_up_world import enter_motion, finish_meeting, start_write_up

STOCK = {"title": "", "text": "That the recommendations be approved.", "decision_class": "financial"}


async def read_request(world, meeting, amount):
    inbox = Inbox(world, "confirmation-request")
    await enter_motion(world, meeting, amount=amount, **STOCK)
    await finish_meeting(world, meeting)
    (request,) = await inbox.texts(LEAD)
    return request


async def test_a_stock_wording_is_shown_with_its_item(world):
    meeting = await start_write_up(world)
    item, _ = await matters(world, meeting)
    assert f"{item.title} · £900" in await read_request(world, meeting, "900")


@pytest.mark.parametrize(("amount", "is_over"), [("20,000", False), ("20,001", True)])
async def test_the_confirmer_is_warned_of_overspending(world, amount, is_over):
    meeting = await start_write_up(world)
    await enters(world)
    request = await read_request(world, meeting, amount)
    assert ("£20,000 left" in request, "This is £1 over budget." in request) == (is_over, is_over)


@pytest.mark.parametrize("reason", ["", "Commercial"])
async def test_the_warning_leaves_out_confidential_spending(world, reason):
    meeting = await start_write_up(world)
    await enters(world)
    earlier = await carried(world, confidential=reason, date="2026-12-18")
    await world.close(earlier, at=datetime(2026, 12, 19, tzinfo=UTC))
    assert ("£7,500 left" in await read_request(world, meeting, "10,000")) == (not reason)

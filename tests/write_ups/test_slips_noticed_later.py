"""A slip can be seen and put right some items later, and then shows in no receipt or register."""

from datetime import timedelta

import pytest

from bot.rules.terms.interests import NOT_DESCRIBED
from bot.services.briefs.messages import ReceiptQuery, read_receipt
from bot.text import words
from bot.views.meetings.interests import ruled, ruling_asked
from bot.views.minutes.write_ups import render_receipt
from tests.support.views.reading import read
from tests.write_ups.meetings.committees import BEN, CAT
from tests.write_ups.meetings.playing import identify
from tests.write_ups.models import STARTS, close, open_write_up, read_record, start

pytestmark = pytest.mark.e2e
AGENDA = ("Roads", "Parks", "Lighting")
VERGE, GATE = "That the verge be cut.", "That the gate be painted."


async def test_a_live_meeting_changes_an_earlier_decision_and_carries_on(tmp_path):
    async with open_write_up(tmp_path, AGENDA, delay=timedelta()) as (council, screen):
        await start(screen)
        await screen.open_business()
        assert "Change decision" not in str(screen.view)
        await screen.agree("Roads", VERGE, amount="£6,000")
        await screen.next_item()
        await screen.agree("Parks", GATE)
        await screen.next_item()
        await screen.write("Two lamps are out.")
        before = screen.taps
        assert "£6,000" in await screen.press("console.change")
        await screen.press_row("Roads")
        await screen.submit(amount="£600")
        await screen.next_item()
        assert screen.taps - before <= 6
        screen.expect("Lighting")
        await screen.next_item()
        await screen.close_meeting()
        record = await read_record(council)
        assert "£600" in record.find("Roads")
        assert "£6,000" not in record.part_one
        assert "Two lamps are out." in record.find("Lighting")


async def test_the_receipt_and_register_follow_the_meeting_and_not_the_typing(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.tap_row("Roads", "Record interest")
        await screen.submit(member=CAT, nature="Lives there", ruling="Left the room")
        await screen.add_decision("Parks", GATE)
        await screen.add_decision("Roads", VERGE)
        await screen.tap_row("Roads", "Record interest")
        await screen.press_row("Roads")
        await screen.submit(member=BEN)
        await close(screen, untouched="Dealt with")
        register = (await read_record(council)).sheets["interests"]
        assert [(row["name"], row["declared_on"]) for row in register if row["interest"]] == [(BEN, STARTS.date())]

        typed = await council.read(lambda tx: tuple(row.id for row in sorted(tx.decisions(), key=lambda row: row.ref)))
        act = council.make_act(CAT)
        query = ReceiptQuery(act=act, meeting=council.meeting, reader=act.person, batch="", entries=typed)
        brief = await council.workspace.demo.bot.store.read(read_receipt, query)
        receipt = "\n".join(read(render_receipt(brief, {}, words("en")).blocks))
        assert receipt.index("verge") < receipt.index("gate")


@pytest.mark.parametrize("render", [ruled, ruling_asked])
@pytest.mark.parametrize(("nature", "is_quoted"), [("Lives there", True), (NOT_DESCRIBED, False)])
def test_only_a_described_interest_is_quoted(render, nature, is_quoted):
    data = {"conflict": "C1", "title": "Roads", "person": identify(BEN), "recorded_by": identify(CAT), "nature": nature}
    assert (nature in "\n".join(read(render(None, data, words("en")).blocks))) is is_quoted

"""Someone can say that an item is no longer part of its heading. Renumbering alone spreads no safeguard."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import ChangeRuling, change_ruling
from bot.services.meetings.agenda_editing import EditItem, edit_item
from tests.services.agenda.helpers.agenda_check import KEPT, list_codes, show
from tests.services.agenda.helpers.pasted import titles
from tests.services.agenda.helpers.sub_items import (
    NUMBERED,
    STYLES,
    act_on,
    find,
    list_confidential,
    list_rulings,
    mark,
    read_headings,
    renumber,
)
from tests.storage.released.moor import rule_out
from tests.support.services.conflicts.item_conflicts import declare
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, called, put
from tests.support.services.meetings.proxy_world import DENTIST, NURSE, instruct, start
from tests.support.services.world import PEOPLE


async def separate(world, meeting, **changes):
    heading = await find(world, meeting, "Staff")
    return await act_on(world, meeting, "Pay", edit_item, EditItem, leaves_heading=heading, **changes)


@pytest.mark.parametrize("text", STYLES)
async def test_a_separated_item_keeps_its_bar_and_stays_confidential(world, text):
    meeting = await called(world, matters=text)
    await rule_out(world, "gp", await find(world, meeting, "Staff"))
    await mark(world, meeting, "Staff")
    await separate(world, meeting)
    await mark(world, meeting, "Staff", "")
    assert await read_headings(world, meeting) == {"Grievance": "Staff", "Roof": "Hall"}
    assert "part of" not in " ".join(await titles(world, meeting))
    assert await list_confidential(world, meeting) == ["Pay"]
    assert await list_rulings(world, meeting, "Pay") == [Ruling.WITHDRAW]
    (told,) = await Inbox(world, "earlier-ruling").texts(LEAD)
    assert "Pay" in told
    pay = await find(world, meeting, "Pay")
    (entry,) = await world.look(lambda tx: tx.item_conflicts(meeting, pay))
    await world.do(change_ruling, ChangeRuling, LEAD, conflict=entry.id, ruling=Ruling.TAKE_PART, reason="Unrelated")
    assert await list_rulings(world, meeting, "Pay") == [Ruling.TAKE_PART]
    assert await list_rulings(world, meeting, "Staff") == [Ruling.WITHDRAW]


async def test_an_interest_without_a_ruling_gets_a_request_of_its_own(world):
    meeting = await called(world, matters=NUMBERED)
    await declare(world, await find(world, meeting, "Staff"))
    await separate(world, meeting)
    assert any("Pay" in text for text in await Inbox(world, "item-ruling").texts(LEAD))


async def test_a_proxy_vote_on_the_heading_stops_applying_and_its_member_is_told(world):
    meeting = await called(world, matters=NUMBERED)
    staff = await find(world, meeting, "Staff")
    pay = await find(world, meeting, "Pay")
    await instruct(world, meeting, {staff: "against"})
    await instruct(world, meeting, {staff: "against", pay: "for"}, NURSE, PEOPLE["pharmacy"])
    inbox = Inbox(world, "proxy-votes")
    await separate(world, meeting, label="4.2")
    assert (await read_headings(world, meeting))["Pay"] == "Hall"
    assert "no longer counts on this item: 4.2 Pay" in (await inbox.texts(DENTIST))[-1]
    assert "Pay" not in (await inbox.messages(DENTIST))[-1].text
    assert len(await inbox.texts(NURSE)) == 1
    await start(world, meeting, 9)
    motion = await put(world, meeting, item=pay)
    proxies = await world.look(lambda tx: tx.proxies(motion.decision))
    assert {proxy.grantor: proxy.instruction for proxy in proxies} == {"dental": None, "nursing": "for"}


async def test_a_kept_heading_does_not_gain_parts_by_renumbering(world):
    meeting = await called(world, matters="3. Staff\n3.1 Pay\n4.1 Nurses")
    await instruct(world, meeting, {await find(world, meeting, "Staff"): "against"})
    lines = ("3. Staff", "4. Pay", "4.1 Nurses")
    assert list_codes(await renumber(world, meeting, "Pay", "4.")) == ["heading-spreads"]
    assert list_codes(await (await show(world, meeting, *lines)).answer()) == ["heading-spreads"]
    await (await show(world, meeting, "3.1 Pay", "a) Nights")).answer({"3. Staff": KEPT})
    await separate(world, meeting)
    await (await show(world, meeting, *lines)).answer()
    assert await read_headings(world, meeting) == {"Nurses": "Pay", "Nights": "Pay"}

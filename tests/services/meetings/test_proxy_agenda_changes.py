"""No proxy vote vanishes: its member is told if its item is renamed or removed, or if it was not used."""

from datetime import timedelta

import pytest

from bot.services.agenda.adding_items import LeaveOut, leave_out
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.decisions.recorded_attendance import tell_unused
from bot.services.meetings.agenda_editing import RemoveItem, remove_item
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.text import words
from bot.views.meetings import agenda_editing, pages
from storage.facts import ItemState
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, called, here, look
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    NURSE,
    OTHERS,
    SIGNATURE,
    SPENDING,
    WAITING,
    add_under,
    agree,
    ask_to_ratify,
    count_hands,
    instruct,
    list_errors,
    lodge,
    plan_parts,
    rename,
    start,
    write,
)
from tests.support.services.meetings.roll import rule_out
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import audit, finish_meeting, get_result


async def test_renaming_several_items_sends_one_message_with_the_titles_that_were_voted_on(world):
    meeting, _, rooms, staff = await plan_parts(world)
    inbox = Inbox(world, "proxy-votes")
    await instruct(world, meeting, {rooms: "for", staff: "against"})
    await instruct(world, meeting, {rooms: "none"}, NURSE, PEOPLE["pharmacy"])
    await inbox.deliver()
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=staff, reason="Staffing"))
    await rename(world, {rooms: "Rooms, £16,000", staff: "Locums"})
    earlier, later = await inbox.texts(DENTIST)
    assert "£16,000" not in earlier
    for line in ("Rooms: For", "New title: Rooms, £16,000", "Staff: Against", "New title: Locums"):
        assert line in later
    notification = (await inbox.messages(DENTIST))[-1].text
    assert notification.startswith("Check your proxy votes")
    assert not any(word in notification for word in ("Staff", "Locums", "Against"))
    assert len(await inbox.texts(NURSE)) == 1


@pytest.mark.parametrize(
    ("then", "result"),
    [("nothing", WAITING), ("new holder", WAITING), ("officer", WAITING), ("member", SIGNATURE), ("undone", SIGNATURE)],
)
async def test_only_the_member_can_stand_by_a_for_on_a_renamed_item(world, tmp_path, then, result):
    meeting, _, rooms, _ = await plan_parts(world)
    await instruct(world, meeting, {rooms: "for"})
    await rename(world, {rooms: "Premises"})
    if then == "new holder":
        accepted(await instruct(world, meeting, {}, holder=PEOPLE["pharmacy"]))
    elif then == "undone":
        await rename(world, {rooms: "Rooms"})
    elif then != "nothing":
        accepted(await (lodge if then == "officer" else instruct)(world, meeting, {rooms: "for"}))
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, rooms)) == result
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize("route", [(remove_item, RemoveItem), (leave_out, LeaveOut)])
async def test_removing_an_item_warns_the_officer_and_tells_the_member_then_and_at_the_close(world, route):
    meeting, _, rooms, staff = await plan_parts(world)
    inbox = Inbox(world, "proxy-votes", "write-up-receipt")
    await instruct(world, meeting, {rooms: "against"})
    brief = await look(world, meeting, LEAD)
    forms = {entry.item.id: str(agenda_editing.remove_item(brief, entry, words())) for entry in brief.items}
    assert {item for item, form in forms.items() if "has a proxy vote" in form} == {rooms}
    accepted(await world.do(*route, LEAD, item=rooms))
    assert "no longer on the agenda" in (await inbox.texts(DENTIST))[1]
    await start(world, meeting, 8)
    accepted(await agree(world, meeting, staff))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    receipt = (await inbox.texts(DENTIST))[2]
    assert "was not used" in receipt
    assert "Rooms: Against" in receipt
    assert "Rooms" not in (await inbox.messages(DENTIST))[2].text


async def test_leaving_out_a_late_item_asks_first_only_if_it_has_a_vote(world):
    meeting, _, rooms, _ = await plan_parts(world)
    await write(world, lambda tx: tx.update_item(rooms, state=ItemState.PROPOSED, late=True))
    assert "has a proxy vote" not in str(pages.waiting(await look(world, meeting, LEAD), words()))
    await instruct(world, meeting, {rooms: "for"})
    assert "has a proxy vote" in str(pages.waiting(await look(world, meeting, LEAD), words()))


async def test_one_receipt_has_both_the_used_and_the_unused_votes_and_is_sent_once(world):
    meeting, _, rooms, staff = await plan_parts(world)
    await instruct(world, meeting, {rooms: "for", staff: "abstain"})
    await start(world, meeting, 8)
    accepted(await agree(world, meeting, rooms))
    await finish_meeting(world, meeting)
    await write(world, lambda tx: tell_unused(tx, tx.meeting(meeting)))
    (receipt,) = await Inbox(world, "write-up-receipt").texts(DENTIST)
    used, unused = receipt.split("was not used")
    assert "was counted" in used
    assert "Staff: Abstain" in unused
    assert "Rooms" not in unused


async def test_a_vote_is_unused_if_its_member_came_after_all(world):
    meeting, _, rooms, _ = await plan_parts(world)
    await instruct(world, meeting, {rooms: "against"})
    await start(world, meeting, 8)
    await here(world, meeting, "dental")
    accepted(await agree(world, meeting, rooms))
    await finish_meeting(world, meeting)
    assert "was not used" in (await Inbox(world, "write-up-receipt").texts(DENTIST))[0]


@pytest.mark.parametrize("is_on_heading", [False, True])
async def test_a_vote_comes_back_with_an_item_that_had_moved_to_a_cancelled_meeting(world, is_on_heading):
    meeting = await called(world, kind="ordinary", date="2026-12-09")
    decision = await world.opened(**SPENDING)
    await world.votes(decision, ("lead", *OTHERS[:8]))
    await world.close(decision)
    (item,) = (entry.item.id for entry in (await look(world, meeting)).items if entry.item.decision == decision)
    inbox = Inbox(world, "proxy-votes")
    heading = await add_under(world, meeting, None, "Finance")
    await write(world, lambda tx: tx.update_item(item, heading=heading))
    await instruct(world, meeting, {heading if is_on_heading else item: "against"})
    sooner = await called(world, kind="ordinary", date="2026-12-08")
    _, told = await inbox.texts(DENTIST)
    assert "no longer on the agenda" in told
    accepted(await world.do(stand_down, StandDown, LEAD, meeting=sooner, reason="Snow"))
    await start(world, meeting, 7, late=timedelta(days=6))
    assert "against" in list_errors(await ask_to_ratify(world, decision))
    assert "no longer on the agenda" not in (await inbox.texts(DENTIST))[-1]


async def test_a_member_who_has_been_ruled_out_is_shown_neither_title_of_a_confidential_item(world):
    meeting, _, _, staff = await plan_parts(world)
    await instruct(world, meeting, {staff: "for"})
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=staff, reason="Personal"))
    await rule_out(world, staff, "dental")
    await rename(world, {staff: "Locums"})
    await start(world, meeting, 8)
    assert await get_result(world, await count_hands(world, meeting, staff)) == ("lost",)
    await finish_meeting(world, meeting)
    lodged, receipt = await Inbox(world, "proxy-votes", "write-up-receipt").texts(DENTIST)
    assert "was not used" in receipt
    assert not any(title in lodged + receipt for title in ("Staff", "Locums"))

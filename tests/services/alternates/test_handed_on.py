"""What one meeting leaves comes to the next that is held, whatever becomes of the meetings in between."""

from datetime import timedelta

from bot.rules.facts.record import Choice
from bot.services.agenda.adding_items import LeaveOut, leave_out
from bot.services.agenda.guests import Invite, invite
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import MoveMeeting, StandDown, move_meeting, stand_down
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import words
from bot.views.meetings.agenda import agenda_asked
from storage.facts import ItemKind, ItemState
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, not_agreed, partners
from tests.support.services.meeting_world import (
    HELD,
    LEAD,
    add,
    agree,
    begun,
    called,
    close,
    gathered,
    here,
    look,
    matters,
    put,
)
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import COLLEAGUE, MEETING
from tests.support.views.reading import buttons


async def test_an_urgent_decision_is_noted_at_the_next_meeting_that_is_held(world):
    await world.opened(**URGENT)
    await called(world)
    world.now = MEETING
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    await world.do(begin, Begin, LEAD, meeting=meeting)
    assert ItemKind.NOTING in {one.item.kind for one in (await look(world, meeting)).items}


async def test_an_item_put_off_survives_a_meeting_that_is_stood_down(either):
    second, third = [await called(either, date=f"2026-12-0{day}", matters="Other") for day in (5, 7)]
    first = await begun(either, matters="Car park")
    item = (await matters(either, first))[0].id
    await either.do(settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DEFERRED)
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=first, confirmed=True)
    await either.do(stand_down, StandDown, LEAD, meeting=second, reason="No room")
    assert [one.title for one in await matters(either, third)] == ["Other", "Other", "Car park"]


async def test_a_second_attempt_stays_the_second_when_it_is_withdrawn_and_put_again(world):
    first, second = await partners(world)
    item = (await add(world, first, CHIEF, title="Pooled budget")).item
    assert (await not_agreed(world, first, item, HELD)).result == "referred"
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    world.now = MEETING
    await world.do(begin, Begin, CHIEF, meeting=second)
    for person in (COUNCIL, FINANCE):
        await here(world, second, person)
    item = (await matters(world, second))[0].id
    slip = (await put(world, second, by=CHIEF, item=item, if_asked="replaces")).decision
    await world.do(withdraw_decision, WithdrawDecision, CHIEF, decision=slip, reason="A slip")
    again = (await put(world, second, by=CHIEF, item=item, if_asked="replaces")).decision
    await world.vote(again, COUNCIL)
    await world.vote(again, FINANCE, Choice.AGAINST)
    assert (await close(world, again, CHIEF)).result == "disputed"


async def test_thirty_late_items_are_two_messages_to_each_who_sets_the_agenda(either):
    meeting = await called(either)
    for seat in ("lead", "development-manager"):
        await agree(either, meeting, seat)
    before = len(await either.parcels("agenda-asked"))
    items = [(await add(either, meeting, by="U22", title=f"Item {number}")).item for number in range(30)]
    assert len(await either.parcels("agenda-asked")) == before + 4
    asked = agenda_asked(await look(either, meeting, LEAD), {"after": items[0]}, words("en"))
    offered = [button["value"] for button in buttons(asked.blocks)]
    assert offered == [*items[:10], meeting, meeting]
    await either.do(leave_out, LeaveOut, LEAD, item=items[5])
    for seat in ("lead", "development-manager"):
        either.now += timedelta(minutes=1)
        await agree(either, meeting, seat)
    owed = [p for p in await either.parcels("agenda-asked") if any(item in p["key"] for item in items)]
    assert len(owed) == 4
    settled = agenda_asked(await look(either, meeting, LEAD), {"after": items[0]}, words("en"))
    assert "Item 5: This item was left off the agenda by" in settled.text
    assert "button" not in str(settled.blocks)


async def test_an_item_put_off_goes_to_the_nearest_meeting_though_that_is_called_later_and_to_no_other(either):
    """It stood on the agenda of the one after already, since that was the next when it was put off."""
    meeting = await gathered(either)
    item = (await matters(either, meeting))[0]
    await either.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DEFERRED)
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    far = (await either.look(lambda tx: tx.meetings(either.body)))[-1].id
    await either.do(invite, Invite, LEAD, item=(await matters(either, far))[0].id, person=COLLEAGUE)
    either.now = MEETING - timedelta(days=6)
    assert await open_on(either, far) == [item.title, "Flu clinics"]
    await move_on(either, far)
    near = await called(either, date="2026-12-15", matters="Rota")
    assert await open_on(either, near) == [item.title, "Flu clinics", "Rota"]
    assert await open_on(either, far) == []
    assert COLLEAGUE in {one.person for one in await either.look(lambda tx: tx.invitations(near))}
    await either.do(stand_down, StandDown, LEAD, meeting=near, reason="Snow")
    assert await open_on(either, far) == [item.title, "Flu clinics", "Rota"]


async def open_on(world, meeting):
    return [one.title for one in await matters(world, meeting) if one.state is ItemState.ACCEPTED]


async def move_on(world, meeting):
    away = {"meeting": meeting, "date": "2027-01-20", "time": "14:00", "reason": "The hall is flooded"}
    assert hasattr(await world.do(move_meeting, MoveMeeting, LEAD, **away), "held_at")

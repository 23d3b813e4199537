"""The agenda of a meeting: who sets it, what comes late, and what comes on it by itself."""

from bot.services.agenda.adding_items import LeaveOut, leave_out
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from storage.facts import ItemKind, ItemState, SittingState
from tests.support.services.meeting_world import LEAD, SEVEN, add, agree, called, gathered, here, look, matters
from tests.support.services.world import ATTENDING, DEADLINE, MEETING, PEOPLE, refused


async def test_the_agenda_is_set_by_those_whom_the_terms_name_and_then_sent(world):
    meeting = await called(world)
    refused(await agree(world, meeting, "gp"), "not-agreed", "5.4")
    assert (await agree(world, meeting, "lead")).missing == ("development-manager",)
    assert [p["to"] for p in await world.parcels("agenda-asked")] == [PEOPLE["development-manager"]]
    assert await world.parcels("agenda") == []
    assert (await agree(world, meeting, "development-manager")).missing == ()
    assert sorted(p["to"] for p in await world.parcels("agenda")) == sorted(
        ["C0CLUSTER", *PEOPLE.values(), *ATTENDING.values()]
    )
    refused(await agree(world, meeting, "lead"), "agenda-already-set")


async def test_an_item_that_comes_after_the_agenda_was_set_waits_for_those_who_set_it(world):
    meeting = await called(world)
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
    late = await add(world, meeting, papers="https://example.org/paper")
    assert late.late is True
    state = {i.title: i.state for i in await matters(world, meeting)}
    assert state["A new item"] is ItemState.PROPOSED
    await agree(world, meeting, "lead")
    await agree(world, meeting, "development-manager")
    assert {i.title: i.state for i in await matters(world, meeting)}["A new item"] is ItemState.ACCEPTED
    other = await add(world, meeting, title="Not this time")
    refused(await world.do(leave_out, LeaveOut, PEOPLE["gp"], item=other.item), "not-agreed", "5.4")
    await world.do(leave_out, LeaveOut, LEAD, item=other.item)
    assert [p["to"] for p in await world.parcels("item-left-out")] == [PEOPLE["gp"]]
    assert {i.title: i.left_off_by for i in await matters(world, meeting)}["Not this time"] == LEAD


async def test_a_remote_decision_that_waits_comes_on_the_agenda_by_itself(world):
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, ("lead", *SEVEN))
    await world.close(decision)
    assert DEADLINE < MEETING
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await add(world, meeting)
    kinds = [(one.item.kind, one.item.decision) for one in (await look(world, meeting)).items]
    assert (ItemKind.RATIFICATION, decision) in kinds


async def test_the_financial_log_comes_before_the_close_and_the_rest_goes_on_the_next_agenda(world):
    meeting = await gathered(world)
    refused(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting), "financial-log", "3.3.3")
    refused(await world.do(close_meeting, CloseMeeting, PEOPLE["gp"], meeting=meeting, confirmed=True), "may-not-close")
    item = (await matters(world, meeting))[0]
    await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE, note="Noted.")
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert (await look(world, meeting)).sitting.state is SittingState.CLOSED
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    brief = await look(world, following)
    assert [one.item.title for one in brief.items if one.item.kind is ItemKind.MATTER] == ["Flu clinics"]
    assert ItemKind.MINUTES in {one.item.kind for one in brief.items}
    refused(await here(world, meeting, "gp"), "meeting-over")

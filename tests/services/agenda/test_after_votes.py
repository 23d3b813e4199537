"""A vote between meetings without a quorum goes on the next agenda by one tap, linked to the decision, and once."""

from datetime import datetime, timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.services.agenda.adding_items import BringToMeeting, LeaveOut, bring_to_meeting, leave_out
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import words
from bot.views.meetings.agenda import brought
from storage.facts import ItemKind, ItemState
from tests.support.services.meeting_world import LEAD, agree, attended, called, put
from tests.support.services.world import ATTENDING, DEADLINE, MEETING, PEOPLE, SECRETARY, SIGNATORY, STRANGER, refused


async def inquorate(world, **changes):
    """Closed with one vote."""
    decision = await world.opened(papers="https://files.example/rota", **changes, if_asked="different")
    await world.votes(decision, ["gp"])
    await world.close(decision)
    return decision


async def brings(world, decision, by=PEOPLE["gp"]):
    return await world.do(bring_to_meeting, BringToMeeting, by, decision=decision)


async def linked(world, decision):
    """Items of any agenda that are about the decision, with their meetings."""

    def found(tx):
        at = [(one, item) for one in tx.meetings(world.body) for item in tx.items(one.id)]
        return [(one, item) for one, item in at if item.decision == decision and item.kind is ItemKind.MATTER]

    return await world.look(found)


async def test_one_tap_puts_it_on_the_next_agenda_with_its_words_and_papers_and_another_says_so(either):
    decision = await inquorate(either)
    answer = await brings(either, decision)
    assert (datetime.fromisoformat(answer.held_at), answer.before) == (MEETING, False)
    ((meeting, item),) = await linked(either, decision)
    assert meeting.held_at == MEETING
    assert (item.title, item.papers) == ("Wound clinic at the hub", "https://files.example/rota")
    assert item.words == "That we fund a wound clinic at the hub for a year."
    assert brought(answer, "", words()) == ("Added to the agenda for Thu 10 Dec 2026.", [])
    again = await brings(either, decision, SECRETARY)
    assert again.before
    assert brought(again, "", words())[0].startswith("This is already on the agenda for Thu 10 Dec")
    assert len(await linked(either, decision)) == 1


async def test_what_was_left_off_can_be_brought_again(world):
    decision = await inquorate(world)
    await brings(world, decision)
    ((_, item),) = await linked(world, decision)
    await world.do(leave_out, LeaveOut, LEAD, item=item.id)
    assert not (await brings(world, decision)).before


async def test_the_meeting_decides_on_the_same_matter_and_not_on_a_second_attempt(world):
    decision = await inquorate(world)
    await brings(world, decision)
    ((meeting, item),) = await linked(world, decision)
    world.now = MEETING
    await world.do(begin, Begin, LEAD, meeting=meeting.id)
    await attended(world, meeting.id)
    answer = await put(
        world,
        meeting.id,
        item=item.id,
        text=item.words,
        decision_class="financial",
        amount="£12,500",
        if_asked="replaces",
    )
    kept = await world.look(lambda tx: tx.decision(answer.decision))
    assert (kept.again_of, kept.attempt) == (decision, 1)
    refused(await brings(world, decision), "overtaken")


@pytest.mark.parametrize(("after", "planned"), [(timedelta(seconds=-1), True), (timedelta(0), False)])
async def test_where_no_meeting_is_planned_nothing_is_done_and_one_can_be_called(world, after, planned):
    decision = await inquorate(world)
    world.now = MEETING + after - timedelta(microseconds=1)
    answer = await brings(world, decision)
    assert bool(answer.held_at) is planned
    if not planned:
        assert await linked(world, decision) == []
        said, (row,) = brought(answer, world.body, words())
        assert said.startswith("Not added, as no meeting that can take it is planned. Call one")
        assert [one["action_id"] for one in row["elements"]] == ["meeting.call"]
        assert brought(answer, "", words())[1] == []


async def test_those_of_the_body_bring_it_once_it_has_closed_and_nobody_else(world):
    decision = await world.opened()
    refused(await brings(world, decision), "decision-still-open")
    await world.close(decision, DEADLINE)
    for person in (STRANGER, SIGNATORY):
        assert isinstance(await brings(world, decision, person), Refusal)
    assert (await brings(world, decision, ATTENDING["finance"])).held_at


async def test_after_the_agenda_was_set_those_who_set_it_are_asked(world):
    late = await world.opened(title="Another clinic")
    first = await inquorate(world)
    await world.close(late)
    await brings(world, first)
    ((meeting, _),) = await linked(world, first)
    for seat in ("lead", "development-manager"):
        await agree(world, meeting.id, seat)
    answer = await brings(world, late)
    assert (answer.waits, answer.before) == (True, False)
    assert brought(answer, "", words())[0].endswith("Those who agree the agenda will decide.")
    assert (await brings(world, late)).before


@pytest.mark.parametrize("was_noted", [False, True], ids=["not reached", "only noted"])
async def test_what_a_meeting_did_not_decide_ends_up_on_the_later_agenda(world, was_noted):
    decision = await inquorate(world)
    await brings(world, decision)
    ((meeting, item),) = await linked(world, decision)
    await called(world, kind="ordinary", date="2027-02-11", matters="")
    world.now = MEETING
    await world.do(begin, Begin, LEAD, meeting=meeting.id)
    if was_noted:
        await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting.id, confirmed=True)
    again = await brings(world, decision)
    assert (again.held_at[:10], again.before) == ("2027-02-11", not was_noted)

"""PMG 4.3: what is not agreed a second time follows the dispute procedure, and only a vote after that settles it."""

from datetime import date, timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.duties.marking_done import SayDutyDone, TakeBackDuty, say_duty_done, take_back_duty
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.motions import PutDecision, put_decision
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.services.agenda.helpers.leftovers import matters_of, refused_once
from tests.services.agenda.helpers.unfinished import call_ordinary, finish, start
from tests.services.duties.owing import named, owed
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, not_agreed
from tests.support.services.meeting_world import add, close, here, look
from tests.support.services.world import MEETING, refused

FACTS = {"title": "Pool", "text": "That we pay it.", "decision_class": "ordinary"}
THIRD = MEETING.replace(year=2027, month=2, day=3)


async def says(world, duty, note="", by=CHIEF):
    return await world.do(say_duty_done, SayDutyDone, by, body=world.body, duty=duty, note=note)


async def refused_twice(world):
    """The decision that was not agreed a second time, at a meeting that is still being held, and its item."""
    first, second, _ = await refused_once(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    item = (await matters_of(world, second))["Falls pilot"].id
    ended = await not_agreed(world, second, item, MEETING)
    assert ended.result == "disputed"
    return second, item, ended.decision


async def test_notice_of_the_dispute_is_owed_and_then_the_word_that_it_has_ended(either):
    _, _, decision = await refused_twice(either)
    (notice,) = named(await owed(either), "dispute-notice")
    assert (set(notice.owners), notice.clause, notice.on) == ({CHIEF}, "4.3", date(2026, 12, 17))
    refused(await says(either, f"dispute-end:{decision}"), "duty-not-owed")
    await says(either, notice.key, "Letter to the Authorised Officers")
    assert named(await owed(either), "dispute-notice") == []
    assert (await says(either, f"dispute-end:{decision}", "Mediated: the council pays a third")).duty
    assert named(await owed(either, THIRD), "dispute-end") == []


async def test_it_is_not_put_again_while_the_dispute_procedure_deals_with_it(world):
    meeting, item, decision = await refused_twice(world)
    refused(await world.do(put_decision, PutDecision, CHIEF, item=item, **FACTS), "item-settled")
    await finish(world, meeting)
    third = await call_ordinary(world, "2027-02-03")
    await start(world, third, THIRD)
    by_hand = (await add(world, third, FINANCE, title="Falls pilot", if_asked="same")).item
    refused(await world.do(put_decision, PutDecision, CHIEF, item=by_hand, **FACTS), "still-in-dispute", "4.3")
    await says(world, f"dispute-notice:{decision}")
    refused(await world.do(put_decision, PutDecision, CHIEF, item=by_hand, **FACTS), "still-in-dispute", "4.3")


async def ended_and_met(world):
    """The dispute procedure has ended, and a third meeting is held."""
    meeting, _, decision = await refused_twice(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=meeting)
    await says(world, f"dispute-notice:{decision}")
    said = await says(world, f"dispute-end:{decision}", "Mediated")
    facts = {"body": world.body, "kind": "ordinary", "date": "2027-02-03", "time": "14:00"}
    third = (await world.do(call_meeting, CallMeeting, CHIEF, **facts)).meeting
    world.now = THIRD
    await world.do(begin, Begin, CHIEF, meeting=third)
    for person in (COUNCIL, FINANCE):
        await here(world, third, person)
    return third, decision, said.done


@pytest.mark.parametrize(("choice", "result"), [(Choice.FOR, "carried"), (Choice.AGAINST, "disputed")])
async def test_once_it_has_ended_the_matter_is_on_the_next_agenda_and_a_vote_ends_the_dispute(world, choice, result):
    third, disputed, _ = await ended_and_met(world)
    brief = await look(world, third)
    one = next(one for one in brief.items if one.item.title == "Falls pilot")
    assert (one.in_dispute.decision.id, one.in_dispute.ended.note) == (disputed, "Mediated")
    decision = (
        await world.do(put_decision, PutDecision, CHIEF, item=one.item.id, **FACTS, if_asked="replaces")
    ).decision
    assert (await world.brief(decision)).in_place_of.disputed is True
    await world.vote(decision, COUNCIL)
    await world.vote(decision, FINANCE, choice)
    assert (await close(world, decision, CHIEF)).result == result
    left = {one.decision for one in named(await owed(world, world.now + timedelta(days=30)), "dispute-notice")}
    assert left == (set() if result == "carried" else {decision})


async def test_where_its_end_was_said_by_mistake_it_cannot_be_put(world):
    third, _, said = await ended_and_met(world)
    item = (await matters_of(world, third))["Falls pilot"].id
    await world.do(take_back_duty, TakeBackDuty, CHIEF, done=said)
    refused(await world.do(put_decision, PutDecision, CHIEF, item=item, **FACTS), "still-in-dispute")

"""PMG 1.1 has two alternate Chairs. The Chair's business goes to the one who presides."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.duties.tasks import owed_by
from bot.services.meetings.apologies import ShareView, share_view
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.motions import PutDecision, put_decision
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.support.services.conflicts.item_conflicts import declare
from tests.support.services.meeting_world import HELD, add, close, here, look
from tests.support.services.world import MEETING


async def start(world, meeting, chair, now):
    world.now = now
    await world.do(begin, Begin, chair, meeting=meeting)
    for person in (CHIEF, COUNCIL, FINANCE):
        await here(world, meeting, person)


async def list_owners(world, name):
    tasks = await world.look(lambda tx: owed_by(tx, tx.body(world.body), world.now, world.now + timedelta(days=200)))
    return [task.owners for task in tasks if task.name.startswith(name)]


@pytest.mark.parametrize(("chair", "other"), [(CHIEF, COUNCIL), (COUNCIL, CHIEF)])
async def test_the_last_to_preside_rules_until_the_other_takes_the_chair(world, chair, other):
    first, second = await partners(world)
    await start(world, first, chair, HELD)
    await world.do(close_meeting, CloseMeeting, chair, meeting=first)
    await declare(world, (await add(world, second, chair)).item, FINANCE)
    assert await list_owners(world, "rule-on") == [(chair,)]
    await start(world, second, other, MEETING)
    assert await list_owners(world, "rule-on") == [(other,)]


async def test_the_one_who_presides_does_not_rule_on_their_own_interest(world):
    first, second = await partners(world)
    await start(world, first, COUNCIL, HELD)
    await world.do(close_meeting, CloseMeeting, COUNCIL, meeting=first)
    await declare(world, (await add(world, second, COUNCIL)).item, COUNCIL)
    assert await list_owners(world, "rule-on") == [(CHIEF,)]


@pytest.mark.parametrize("chairs", [(CHIEF, COUNCIL), (COUNCIL, CHIEF)])
async def test_the_chair_of_the_last_attempt_gives_notice_of_the_dispute(world, chairs):
    meetings = await partners(world)
    await add(world, meetings[0], CHIEF, title="Pool")
    for meeting, chair, now in zip(meetings, chairs, (HELD, MEETING), strict=True):
        await start(world, meeting, chair, now)
        item = next(entry.item.id for entry in (await look(world, meeting)).items if entry.item.title == "Pool")
        facts = {"item": item, "title": "Pool", "text": "That we pool the budget.", "decision_class": "ordinary"}
        decision = (await world.do(put_decision, PutDecision, chair, **facts, if_asked="replaces")).decision
        await world.vote(decision, COUNCIL, Choice.FOR)
        await world.vote(decision, FINANCE, Choice.AGAINST)
        await close(world, decision, chair)
        await world.do(close_meeting, CloseMeeting, chair, meeting=meeting)
    assert await list_owners(world, "dispute-notice") == [(chairs[1],)]


@pytest.mark.parametrize("chair", [CHIEF, COUNCIL])
async def test_an_absent_members_views_go_to_the_last_to_preside(world, chair):
    first, second = await partners(world)
    await start(world, first, chair, HELD)
    await world.do(close_meeting, CloseMeeting, chair, meeting=first)
    await world.do(share_view, ShareView, FINANCE, meeting=second, words="We support the plan.")
    assert [row["to"] for row in await world.parcels("view-given")] == [chair]

"""A view of the past leaves out what happened later, and each act respects the time that voting opens or closes."""

from datetime import timedelta

from bot.rules.facts.record import Choice
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.briefs.papers import report, reports
from bot.services.decisions.interests import join_matters
from bot.services.decisions.reminders import Remind, remind
from bot.services.duties.parent_reports import SendUp, send_up
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.ledger.budgets import budgets_of
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.registers.registers import interest_lines
from storage.facts import ItemKind, ItemState
from tests.services.conflicts.helpers.matters import VAN, lost_after_ruling
from tests.support.services.bodies.budgets import enters
from tests.support.services.decisions.spending import ask_register, begin_meeting, carry
from tests.support.services.meeting_world import LEAD
from tests.support.services.meetings.following import carried, prompted, signs
from tests.support.services.reminded import london
from tests.support.services.running.own_terms import where
from tests.support.services.votes.recording import counted, objects, takes_down
from tests.support.services.world import DEADLINE, PEOPLE, SEATS, SECRETARY, Query

HOUR = timedelta(hours=1)


async def list_budgets(world, until=None):
    return await world.look(lambda tx: budgets_of(tx, tx.body(world.body), until))


async def list_balances(world, until=None):
    return [budget.left // 100 for budget in await list_budgets(world, until)]


async def count_reminders(world, decision, at):
    world.now = at
    return (await world.do(remind, Remind, "", decision=decision)).count


async def test_a_past_balance_leaves_out_later_top_ups_and_budgets(world):
    budget, then = (await enters(world)).budget, world.now
    await enters(world, adds_to=budget, amount="5,000")
    await enters(world, name="Winter fund", amount="700")
    assert (await list_balances(world, then), await list_balances(world)) == ([20_000], [25_000, 700])


async def test_a_past_balance_is_not_partial_because_of_later_confidential_spending(world):
    await enters(world)
    decision = await carry(world, 4_000, confidential="It names staff.")
    (before,), (after,) = await list_budgets(world, world.now - HOUR), await list_budgets(world, world.now)
    assert (before.left_out, [entry.id for entry in after.left_out]) == ((), [decision])


async def test_a_past_balance_ignores_a_later_refusal_to_sign(world):
    await enters(world)
    larger = await carry(world, 9_000)
    await signs(world, larger)
    dearer, then = await carry(world, 12_000, after=larger), world.now
    await signs(world, dearer, signed=False, reason="The quote has expired.")
    assert (await list_balances(world, then), await list_balances(world)) == ([8_000], [11_000])


async def test_a_sent_report_leaves_out_what_was_decided_later_that_day(world):
    await world.do(name_parent, NameParent, SECRETARY, body=world.body, parent="outside", name="Health Board")
    earlier, later = await world.opened(time="15:00"), await world.opened(**VAN)
    await world.close(earlier, DEADLINE - 2 * HOUR)
    await world.do(send_up, SendUp, LEAD, body=world.body, duty="", title="Update", words="All is well.", asks="note")
    await world.close(later)
    (sent,) = await world.look(lambda tx: reports(tx, world.body))
    brief = await ask_register(world, lambda tx, asked: report(tx, asked, sent.id))
    assert [line.decision.id for line in brief.decided] == [earlier]


async def test_a_past_register_leaves_out_interests_that_were_declared_later(world):
    for nature in ("Trustee", "Landlord"):
        await world.do(declare_interest, DeclareInterest, PEOPLE["gp"], body=world.body, kind="personal", nature=nature)
        world.now += 24 * HOUR
    lines = await ask_register(world, interest_lines, until=london(11, 24).date())
    assert [line.interest.nature for line in lines if line.interest] == ["Trustee"]


async def test_a_meeting_that_has_just_closed_is_asked_for_its_answer_and_not_to_start(world):
    await carried(world)
    meeting = await begin_meeting(world)
    (item,) = [item for item in await world.look(lambda tx: tx.items(meeting)) if item.kind is ItemKind.RATIFICATION]
    await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert await prompted(world, world.now + HOUR) == 1
    prompts = await world.parcels("ratification-prompt")
    assert [(prompt["to"], prompt["data"].get("held")) for prompt in prompts] == [(LEAD, True)]


async def test_a_reminder_that_falls_in_the_discussion_is_never_sent(world):
    reminders = [{"days_before": 6}, {"days_before": 1}]
    await where(world, remote={"discussion": {"clause": "8", "for_days": 2}, "reminders": reminders})
    decision = await world.opened()  # Voting runs from Thursday 26 November to Tuesday 1 December.
    assert await count_reminders(world, decision, london(11, 25, 17, 30)) == 0
    assert await count_reminders(world, decision, london(11, 26, 10)) == 0
    assert await count_reminders(world, decision, london(11, 30, 17, 30)) == len(SEATS)


async def test_a_weekend_reminder_is_not_moved_back_into_the_discussion(world):
    await where(world, remote={"discussion": {"clause": "8", "for_days": 4}, "reminders": [{"days_before": 2}]})
    decision = await world.opened()  # Voting opens on Saturday 28 November.
    assert await count_reminders(world, decision, london(11, 29, 17, 30)) == len(SEATS)


async def test_an_objection_after_the_deadline_voids_nothing_although_the_vote_is_not_yet_closed(world):
    decision = await world.opened()
    await takes_down(world, decision)
    world.now = DEADLINE
    assert (await objects(world, decision)).voided is False
    assert await counted(world, decision) == {"dental": Choice.FOR}


async def test_an_earlier_ruling_does_not_reach_a_vote_whose_deadline_has_passed(world):
    earlier = await lost_after_ruling(world)
    later = await world.opened(date="2026-12-09")
    await world.vote(later, "dental")
    world.now = london(12, 9, 17)
    matters = await world.look(lambda tx: [tx.decision(decision).matter for decision in (later, earlier)])
    await world.do(lambda tx, _: join_matters(tx, *matters), Query, LEAD)
    assert await counted(world, later) == {"dental": Choice.FOR}

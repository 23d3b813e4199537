"""What was already committed stays in view, and is asked for whenever spending that could start is stopped."""

import re
from datetime import timedelta

import pytest

from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.text import words
from bot.views.bodies.budgets import budgets
from bot.views.papers.minutes import minutes
from bot.views.votes import explanation, signature
from storage.facts.around_meetings import Denies
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.conflicts.denying import says
from tests.support.services import past_meeting_world as past
from tests.support.services.bodies.budgets import enters
from tests.support.services.corrections.correcting import confirm, correct, list_told
from tests.support.services.decisions.spending import answer, begin_meeting, carry, get_spent, refuse_ratification
from tests.support.services.meeting_world import LEAD, look
from tests.support.services.meetings.following import ratifies, signs
from tests.support.services.meetings.past_meetings import carry_vote, record_ratification
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import ATTENDING, MEETING, SEATS


async def read_budgets(world):
    return budgets(await world.ask(budgets_shown, BudgetsQuery, LEAD, body=world.body), words()).text


async def read_form(world, decision, reader=LEAD):
    return str(signature.render_form(await world.brief(decision, reader), words()))


async def read_answers(world, decision, reader=LEAD):
    page = str(explanation.render_modal(await world.brief(decision, reader), words()))
    return re.findall(r"£[\d,]+ was recorded[^.]*\.(?: A later[^.]*\.)?", page)


async def carry_signed(world, amount, **changes):
    decision = await carry(world, amount, **changes)
    accepted(await signs(world, decision))
    return decision


async def stop_twice(world, **changes):
    """£9,000 is cut to £6,000 after £1,500 was committed. A meeting then refuses to ratify the £6,000."""
    await enters(world)
    first = await carry_signed(world, 9000)
    second = await carry(world, 6000, after=first, **changes)
    assert "was recorded" not in await read_form(world, first)
    accepted(await answer(world, first, "1500"))
    world.now += timedelta(minutes=1)
    accepted(await signs(world, second))
    await refuse_ratification(world, second)
    world.now += timedelta(minutes=1)
    return first, second


async def test_an_earlier_figure_is_shown_before_it_is_replaced_and_stays_on_record(world):
    first, second = await stop_twice(world)
    form = await read_form(world, second)
    assert "£1,500 was recorded under cluster-2026-1. Your answer replaces that figure." in form
    assert "Enter less only if £1,500 was wrong." in form

    accepted(await answer(world, second, "1000"))

    assert await get_spent(world) == 1000
    assert "£1,000 was recorded under cluster-2026-2." in await read_form(world, second)
    for decision in (first, second):
        assert await read_answers(world, decision) == [
            "£1,500 was recorded as already committed under cluster-2026-1. A later figure replaced it.",
            "£1,000 was recorded as already committed under cluster-2026-2.",
        ]


async def test_no_figure_is_shown_on_the_public_version_of_confidential_spending(world):
    first, second = await stop_twice(world, confidential="It names staff.")
    accepted(await answer(world, second, "1234"))
    assert "£1,234" in await read_form(world, second)
    for decision in (first, second):
        assert await read_answers(world, decision, ATTENDING["finance"]) == []
        assert "£" not in await read_form(world, decision, ATTENDING["finance"])


async def test_a_sum_that_awaits_an_answer_is_listed_under_the_decision_that_allowed_it(world):
    _, second = await stop_twice(world)
    assert "£6,000, not ratified but counted as committed (cluster-2026-2)" in await read_budgets(world)
    request = signature.render_request(await world.brief(second, LEAD), {}, words()).text
    assert "All £6,000 counts as spent" in request


async def test_the_budget_marks_a_ratification_while_it_is_disputed(world):
    await enters(world)
    decision = await carry_signed(world, 9000)
    world.now = MEETING
    await ratifies(world, decision, present=SEATS[:9])
    await says(world, decision, SEATS[2])
    assert "£9,000 (cluster-2026-1). Carried, not yet final. Its ratification is disputed." in await read_budgets(world)
    await says(world, decision, SEATS[2], Denies.NOTHING)
    assert (await read_budgets(world)).endswith("£9,000 (cluster-2026-1)")


async def test_the_budget_marks_a_refusal_to_ratify_that_is_to_be_confirmed(world):
    await past.set_up(world)
    await enters(world)
    decision = await carry_vote(world)
    await past.write_up(world)
    assert "to be confirmed" not in await read_budgets(world)
    accepted(await record_ratification(world, decision, ratified=False))
    assert "A refusal to ratify it is to be confirmed. Do not spend." in await read_budgets(world)


@pytest.mark.parametrize("signed", ["before the meeting", "after the meeting", "never"])
async def test_the_chair_is_asked_when_a_correction_takes_away_a_ratification(world, signed):
    await enters(world)
    decision = await (carry_signed if signed == "before the meeting" else carry)(world, 9000)
    meeting = await begin_meeting(world)
    accepted(await ratifies(world, decision))
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    world.now += timedelta(days=1)
    if signed == "after the meeting":
        accepted(await signs(world, decision))
    world.now += timedelta(days=1)

    assert await correct(world, meeting, ResultChange(decision=decision, how=HowDecided.REFUSED))
    accepted(await confirm(world, meeting))

    expected = (0, []) if signed == "never" else (9000, [LEAD])
    assert (await get_spent(world), await list_told(world, "committed-request")) == expected
    accepted(await answer(world, decision, "1500"))
    assert await get_spent(world) == 1500


@pytest.mark.parametrize("is_late", [False, True])
async def test_the_minutes_give_the_amount_committed_even_if_it_was_recorded_after_the_meeting(world, is_late):
    await enters(world)
    decision = await carry_signed(world, 6000)
    meeting = await refuse_ratification(world, decision)
    if not is_late:
        accepted(await answer(world, decision, "1000"))
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    world.now += timedelta(days=1)
    if is_late:
        accepted(await answer(world, decision, "1000"))

    text = str(minutes(await look(world, meeting), words()))

    assert "Already committed: £1,000." in text


async def test_the_chair_is_asked_again_when_a_refusal_comes_back_after_spending_could_resume(world):
    await enters(world)
    decision = await carry_signed(world, 5000)
    meeting = await refuse_ratification(world, decision)
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    world.now += timedelta(hours=1)
    accepted(await answer(world, decision, "1200"))
    for how in (HowDecided.AGREED, HowDecided.REFUSED):
        world.now += timedelta(days=2)
        assert await correct(world, meeting, ResultChange(decision=decision, how=how))
        accepted(await confirm(world, meeting))
        assert await get_spent(world) == 5000
    world.now += timedelta(hours=1)
    accepted(await answer(world, decision, "3000"))
    assert await get_spent(world) == 3000

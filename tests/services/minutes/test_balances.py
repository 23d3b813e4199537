"""The minutes say when their balances were taken, because a late write-up's include what was decided since."""

from datetime import timedelta

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.ledger.budgets import budgets_of
from bot.services.ledger.spending import EVERYONE, Coverage
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.support.services.bodies.budgets import enters
from tests.support.services.corrections.correcting import TEN, confirm, correct, never_there
from tests.support.services.corrections.slips import never_put
from tests.support.services.decisions.spending import answer, carry, get_spent
from tests.support.services.meeting_world import HELD, gathered, matters
from tests.support.services.meetings.following import signs
from tests.support.services.secrecy.months import accepted
from tests.support.services.votes.urgent import URGENT, withdraws
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import SPENDING, enter_motion, finish_meeting, start_write_up
from tests.support.views.papers.reading import lines

RESTATED = "The balances allow for later corrections to the record."


async def read_minutes(world, meeting, **part):
    asked = {"document": Document.MINUTES, "body": world.body, "about": meeting}
    brief = await world.ask(document, DocumentQuery, SECRETARY, **asked, **part)
    return " ".join(lines(drawn(brief, words("en")))).replace("\u00a0", " ")


@pytest.mark.parametrize("days", [0, 1])
async def test_balances_are_dated_if_the_meeting_was_closed_on_a_later_day(world, days):
    meeting = await start_write_up(world, delay=timedelta(days=days, hours=1))
    await enters(world)
    await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)

    text = await read_minutes(world, meeting)
    when = f"{HELD + timedelta(days=1):%-d %B %Y}" if days else "the close of the meeting"
    assert f"These balances are as at {when}" in text
    assert RESTATED not in text


async def carry_by_nine_hands(world, confidential=""):
    """Carry £6,000 of a £20,000 budget with no vote to spare, and close the meeting."""
    await world.adopt(meetings=())
    await enters(world)
    meeting = await gathered(world, TEN)
    if confidential:
        item = (await matters(world, meeting))[0].id
        accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason=confidential))
    decision = await enter_motion(world, meeting, against=("gp",), **SPENDING)
    await finish_meeting(world, meeting)
    world.now += timedelta(days=1)
    return meeting, decision


async def remove_a_hand(world, meeting):
    world.now += timedelta(days=1)
    if await correct(world, meeting, never_there("medicines")):
        accepted(await confirm(world, meeting))


async def test_the_minutes_and_the_budget_agree_on_signed_spending_that_falls(world):
    meeting, motion = await carry_by_nine_hands(world)
    await signs(world, motion)
    await remove_a_hand(world, meeting)
    for spent in (6000, 2500, 0):
        if spent < 6000:
            accepted(await answer(world, motion, str(spent)))
        text = await read_minutes(world, meeting)
        assert await get_spent(world) == spent
        assert f"£{20_000 - spent:,} left" in text
        assert RESTATED in text
        assert "do not reflect it" not in text


async def test_unsigned_spending_that_falls_counts_nowhere(world):
    meeting, _ = await carry_by_nine_hands(world)
    await remove_a_hand(world, meeting)
    text = await read_minutes(world, meeting)
    assert await get_spent(world) == 0
    assert "£20,000 left" in text
    assert RESTATED in text


async def test_a_later_decisions_balance_still_counts_what_fell(world):
    meeting, motion = await carry_by_nine_hands(world)
    await signs(world, motion)
    later = await carry(world, 1000, title="Leaflets", text="That we print leaflets.", if_asked="different")
    await remove_a_hand(world, meeting)
    funding = (await world.brief(later)).funding
    assert (funding.left, funding.after) == (1_400_000, 1_300_000)
    assert "£14,000 left" in await read_minutes(world, meeting)


async def test_part_one_says_nothing_of_confidential_spending_that_falls(world):
    meeting, motion = await carry_by_nine_hands(world, confidential="A tender")
    await signs(world, motion)
    await remove_a_hand(world, meeting)
    part_one, part_two = await read_minutes(world, meeting), await read_minutes(world, meeting, part_two=True)
    assert "£20,000 left" in part_one
    assert RESTATED not in part_one
    assert words().say("balance-partial") in part_one
    assert "£14,000 left" in part_two
    assert f"These balances are as at the close of the meeting. {RESTATED}" in part_two


async def read_balance(world, reader):
    (budget,) = await world.look(lambda tx: budgets_of(tx, tx.body(world.body), reader=reader))
    return budget.left, budget.coverage


async def test_a_public_balance_says_that_it_leaves_out_a_withdrawn_confidential_action(world):
    await enters(world)
    action = await world.opened(**URGENT | SPENDING, confidential="A tender")
    await signs(world, action)
    accepted(await withdraws(world, action))
    assert await read_balance(world, SECRETARY) == (1_400_000, Coverage.CONFIDENTIAL)
    assert await read_balance(world, EVERYONE) == (2_000_000, Coverage.PARTIAL)


async def test_confidential_spending_that_was_never_put_stays_out_of_a_public_balance(world):
    meeting, motion = await carry_by_nine_hands(world, confidential="A tender")
    await signs(world, motion)
    if await correct(world, meeting, never_put(motion)):
        accepted(await confirm(world, meeting))
    assert await read_balance(world, SECRETARY) == (1_400_000, Coverage.CONFIDENTIAL)
    assert await read_balance(world, EVERYONE) == (2_000_000, Coverage.PARTIAL)
    assert "£20,000 left" in await read_minutes(world, meeting)

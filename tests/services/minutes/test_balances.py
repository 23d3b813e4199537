"""Balances and the next financial log allow for money that was spent under a motion that a correction undid."""

from datetime import timedelta

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.ledger.budgets import budgets_of
from bot.services.ledger.spending import EVERYONE, Coverage
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.support.services.bodies import boards
from tests.support.services.bodies.budgets import enters
from tests.support.services.corrections.correcting import TEN, confirm, correct, never_there
from tests.support.services.corrections.slips import never_put
from tests.support.services.decisions.spending import answer, carry, get_spent
from tests.support.services.meeting_world import LEAD, gathered, matters
from tests.support.services.meetings.following import signs
from tests.support.services.secrecy.months import accepted
from tests.support.services.votes.urgent import URGENT, withdraws
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import SPENDING, enter_motion, finish_meeting
from tests.support.views.papers.reading import lines


async def read_next_minutes(world):
    """Hold another meeting, and return both parts of its minutes."""
    meeting = await boards.start(world, date="2027-02-11", by=LEAD)
    await finish_meeting(world, meeting)
    asked = {"document": Document.MINUTES, "about": meeting, "part_two": True}
    text = " ".join(lines(drawn(await world.ask(document, DocumentQuery, SECRETARY, **asked), words("en"))))
    return text.replace("\u00a0", " ")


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


async def test_the_next_minutes_and_the_budget_agree_on_signed_spending_that_falls(world):
    meeting, motion = await carry_by_nine_hands(world)
    await signs(world, motion)
    await remove_a_hand(world, meeting)
    assert await get_spent(world) == 6000
    for spent in (0, 2500):
        accepted(await answer(world, motion, str(spent)))
        assert await get_spent(world) == spent
    assert "Already committed: £2,500." in await read_next_minutes(world)


async def test_unsigned_spending_that_falls_counts_nowhere(world):
    meeting, _ = await carry_by_nine_hands(world)
    await remove_a_hand(world, meeting)
    assert await get_spent(world) == 0
    assert "£6,000" not in await read_next_minutes(world)


async def test_a_later_decisions_balance_still_counts_what_fell(world):
    meeting, motion = await carry_by_nine_hands(world)
    await signs(world, motion)
    later = await carry(world, 1000, title="Leaflets", text="That we print leaflets.", if_asked="different")
    await remove_a_hand(world, meeting)
    funding = (await world.brief(later)).funding
    assert (funding.left, funding.after) == (1_400_000, 1_300_000)


async def test_part_one_says_nothing_of_confidential_spending_that_falls(world):
    meeting, motion = await carry_by_nine_hands(world, confidential="A tender")
    await signs(world, motion)
    await remove_a_hand(world, meeting)
    part_one, _, part_two = (await read_next_minutes(world)).partition("Part II financial log")
    assert ("£6,000" in part_one, "£6,000" in part_two) == (False, True)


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
    assert "£6,000" not in (await read_next_minutes(world)).partition("Part II financial log")[0]

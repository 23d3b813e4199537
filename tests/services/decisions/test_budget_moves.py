"""An officer moves spending to another budget, with a reason."""

from datetime import date, timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.decisions.budgets import MovableQuery, list_movable
from bot.services.ledger.spending import find_budget
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.text import words
from bot.views.decisions.wording import list_background
from bot.views.meetings.closing import money_lines
from tests.services.minutes.stored_world import Held, approve, send, text
from tests.support.services.bodies.budgets import enters
from tests.support.services.budget_years import enter_years, list_decided, move, read_log, show_budgets
from tests.support.services.decisions.spending import carry, finish, say_spending, start
from tests.support.services.meeting_world import LEAD, gathered, look, put
from tests.support.services.registers.a_year import asked, rows
from tests.support.services.world import ATTENDING, PEOPLE, SECRETARY, refused

SECRET = {"confidential": "It names staff.", "title": "Settlement", "text": "That we settle."}
OUTSIDER = ATTENDING["finance"]


async def test_spending_is_moved_to_next_year_and_back(either):
    current, coming = await enter_years(either, 2026, 2027)
    decision = await carry(either, 12_000, budget=current)
    assert (await move(either, decision, coming)).name == "2027/28"
    assert await list_decided(either) == [0, 12_000, 0]
    assert "moved this from 2026/27 to 2027/28 on 30 Nov 2026. Reason: It starts in April." in (
        await show_budgets(either)
    ).text.replace("\xa0", " ")
    this_year, next_year = await read_log(either, 2026), await read_log(either, 2027)
    assert (len(rows(this_year, "log")), len(rows(next_year, "log"))) == (0, 1)
    (row,) = rows(this_year, "log-moves")
    assert (row["moved_from"], row["moved_to"], row["moved_on"]) == ("2026/27", "2027/28", date(2026, 11, 30))
    assert (row["moved_by"], row["moved_why"]) == (
        (await either.look(lambda tx: tx.person(SECRETARY))).name,
        "It starts in April.",
    )
    assert rows(next_year, "log-moves") == [row]
    (line,) = list_background(await either.brief(decision), words())
    assert "to 2027/28" in line
    await move(either, decision, current, by=LEAD, reason="It started early.")
    assert await list_decided(either) == [12_000, 0, 0]
    assert (await either.events()).count("slack:money:moved") == 2


async def test_spending_from_before_its_budget_is_added_to_it_and_taken_out_again(world):
    decision = await carry(world, 900)
    world.now += timedelta(days=200)
    (budget,) = await enter_years(world, 2026)
    movable = await world.ask(list_movable, MovableQuery, SECRETARY, body=world.body)
    assert ([line.decision.id for line in movable.commitments], await list_decided(world)) == ([decision], [0, 900])
    await move(world, decision, budget)
    assert await list_decided(world) == [900, 0]
    assert [row["decided"] for row in rows(await read_log(world, 2026), "budgets")] == [900_00]
    await move(world, decision, "-")
    assert await list_decided(world) == [0, 900]


async def test_a_move_to_no_budget_is_listed_as_having_none(world):
    await enter_years(world, 2026)
    await move(world, await carry(world, 900), "-")
    assert await list_decided(world) == [0, 900]
    assert [row["budget"] for row in rows(await read_log(world, 2026), "log")] == ["No budget"]


async def test_a_move_covers_every_version_so_far_and_no_earlier_moment(world):
    current, coming = await enter_years(world, 2026, 2027)
    first = await carry(world, 900, budget=current)
    second = await carry(world, 1500, after=first, budget=current)
    third = await start(world, amount="2000", after=second, budget=current)
    before, world.now = world.now, world.now + timedelta(seconds=1)
    await move(world, second, coming)

    def list_budgets(until):
        return world.look(lambda tx: [find_budget(tx, tx.decision(name), until) for name in (first, second, third)])

    assert (await list_budgets(before), await list_budgets(world.now)) == ([current] * 3, [coming] * 3)
    await finish(world, third)
    assert await list_decided(world) == [0, 2000, 0]
    assert (await show_budgets(world)).text.count("moved this") == 2, "Once under each budget."


async def test_a_cost_that_a_member_named_can_be_moved(world):
    _, coming = await enter_years(world, 2026, 2027)
    decision = await start(world, decision_class="ordinary", amount="")
    await say_spending(world, decision)
    await move(world, await finish(world, decision), coming)
    assert await list_decided(world) == [0, 5000, 0]


async def test_a_move_needs_an_officer_spending_another_budget_and_a_reason(world):
    current, coming = await enter_years(world, 2026, 2027)
    decision = await carry(world, 900, budget=current)
    lost = await finish(
        world, await start(world, title="Vans", text="That we hire vans.", budget=current), Choice.AGAINST
    )
    increase = await enters(world, adds_to=coming)
    (_, _, adjustment) = await world.look(lambda tx: tx.budgets(world.body))
    assert increase.left_pence == 40_000_00
    refused(await move(world, decision, coming, by=PEOPLE["gp"]), "not-in-charge")
    refused(await world.ask(list_movable, MovableQuery, PEOPLE["gp"], body=world.body), "not-in-charge")
    answers = [
        await move(world, lost, coming),
        await move(world, decision, current),
        await move(world, decision, adjustment.id),
        await move(world, decision, coming, reason=" "),
    ]
    assert [{name: error.code for name, error in answer.errors.items()} for answer in answers] == [
        {"decision": "move-not-spending"},
        {"budget": "move-same-budget"},
        {"budget": "budget-unnamed"},
        {"reason": "reason-empty"},
    ]
    assert await list_decided(world) == [900, 0, 0]


async def test_a_move_changes_neither_a_meetings_log_nor_its_minutes(world):
    current, coming = await enter_years(world, 2026, 2027)
    meeting = await gathered(world)
    motion = await put(world, meeting, decision_class="financial", consensus="agreed", amount="900", budget=current)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    held = Held(meeting, "", "", "", "")
    await send(world, held)
    log, sent = money_lines(await look(world, meeting, LEAD), words()), await text(world, held)
    world.now += timedelta(hours=1)
    assert (await move(world, motion.decision, coming)).name == "2027/28"
    assert (money_lines(await look(world, meeting, LEAD), words()), await text(world, held)) == (log, sent)
    await approve(world, held)
    assert "2026/27: £19,100 left." in log
    assert "(from 2026/27)" in await text(world, held)


async def test_an_outsider_sees_the_same_wherever_confidential_spending_is(world):
    years = await enter_years(world, 2026, 2027)
    decision = await carry(world, 900, budget=years[0], **SECRET)
    years += await enter_years(world, 2025)

    async def read_everything():
        logs = [(await read_log(world, year, OUTSIDER)).sheets for year in (2025, 2026, 2027)]
        return await show_budgets(world, OUTSIDER), logs, (await world.brief(decision, OUTSIDER)).funding

    page, logs, _ = before = await read_everything()
    assert page.text.count("leave out any confidential spending") == 3
    assert [sheets[0].said.rpartition(". ")[2] for sheets in logs] == [
        "These totals exclude 1 confidential decision."
    ] * 3
    for budget in (years[1], years[2], "-"):
        assert (await move(world, decision, budget)).ref
        assert await read_everything() == before
    own = await show_budgets(world)
    assert "Settlement" in str(own.blocks)
    assert "Settlement" not in own.text
    assert (await asked(world, "log", since=date(2027, 4, 1))).about.is_confidential


@pytest.mark.parametrize(
    ("begins", "ends", "is_near"),
    [
        ("2027-12-01", "2028-03-31", True),
        ("2027-12-02", "2028-03-31", False),
        ("2025-04-01", "2025-11-23", True),
        ("2025-04-01", "2025-11-22", False),
    ],
)
async def test_confidential_spending_moves_only_to_a_budget_that_says_it_may_leave_it_out(world, begins, ends, is_near):
    decision = await carry(world, 900, **SECRET)  # Open from 24 to 30 November 2026.
    world.now += timedelta(hours=1)
    budget = (await enters(world, begins=begins, ends=ends)).budget
    assert ("confidential" in (await show_budgets(world, OUTSIDER)).text) is is_near
    assert hasattr(await move(world, decision, budget), "ref") is is_near


async def test_a_public_version_does_not_show_where_its_confidential_replacement_went(world):
    current, coming = await enter_years(world, 2026, 2027)
    first = await carry(world, 900, budget=current)
    await move(world, await carry(world, 1500, after=first, budget=current, **SECRET), coming)
    assert await list_decided(world) == [0, 1500, 0]
    funding = (await world.brief(first, OUTSIDER)).funding
    assert (funding.budget, funding.moves) == (current, ())

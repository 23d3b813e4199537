"""The budgets page reads the status of only the decisions that it lists, and shows the same as if it read them all."""

from dataclasses import replace

from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.text import words
from bot.views.bodies.budgets import MAX_USED, budgets
from storage.database.connection import DbConnection
from tests.support.services.bodies.budgets import enters
from tests.support.services.corrections.correcting import correct, hold_meeting, voted
from tests.support.services.decisions.spending import carry
from tests.support.services.meetings.following import signs
from tests.support.services.world import ATTENDING, PEOPLE
from tests.support.services.years import double_years

MEMBER, ATTENDEE = PEOPLE["gp"], ATTENDING["finance"]


async def read_page(world, reader, **options):
    (page,) = await world.ask(budgets_shown, BudgetsQuery, reader, body=world.body, **options)
    return page


async def test_the_page_is_the_same_without_the_statuses_that_it_does_not_list(world):
    await enters(world, amount="900000")
    meeting, motion = await hold_meeting(world)
    assert await correct(world, meeting, voted(motion, dental="against"))
    replaced = await carry(world, 1000, title="Van", text="That we buy a van.")
    await signs(world, replaced)
    await carry(world, 500, title="Smaller van", text="That we buy a smaller van.", after=replaced)
    await carry(world, 700, title="Settlement", text="That we settle.", confidential="It names staff.")
    double_years(world, 2)

    for reader in (MEMBER, ATTENDEE):
        whole = await read_page(world, reader)
        limited = await read_page(world, reader, max_statuses=MAX_USED)
        shown = budgets([limited], words())
        assert shown == budgets([whole], words())
        assert "not yet final" in str(shown.blocks)
        assert ("Settlement" in str(shown.blocks)) is (reader == MEMBER)
        assert limited.budgets[0].statuses.keys() < whole.budgets[0].statuses.keys()
        sums = await read_page(world, reader, max_statuses=0)
        assert sums.budgets == (replace(whole.budgets[0], statuses={}),)
    assert "To be confirmed. Do not spend yet." in str(shown.blocks)


async def test_more_statuses_take_no_more_statements(world, monkeypatch):
    await enters(world, amount="900000")
    await carry(world, 1000)
    double_years(world, 4)
    statements = []
    run = DbConnection.run

    def record(link, statement, values):
        statements.append(statement)
        return run(link, statement, values)

    await read_page(world, MEMBER)
    monkeypatch.setattr(DbConnection, "run", record)
    await read_page(world, MEMBER, max_statuses=2)
    for_two = len(statements)
    statements.clear()
    await read_page(world, MEMBER)
    assert len(statements) == for_two

"""A ballot and Home are the commonest requests, so a change must not add SQL statements to them unnoticed.

The limits are what 0.2.0 ran. Lower one when a change saves a statement.
"""

import pytest

from bot.rules.facts.record import Choice
from bot.services.duties.home import HomeQuery, home_of
from bot.services.votes.ballots import BallotCast
from storage.database.connection import DbConnection
from tests.services.alternates.naming import answer, name
from tests.services.world import PEOPLE, SECRETARY


@pytest.fixture
def statements(monkeypatch):
    """Collect the SQL that reaches the driver, apart from starting and ending transactions."""
    executed, execute = [], DbConnection.execute

    def record(connection, compiled, values):
        executed.append(compiled.sql)
        return execute(connection, compiled, values)

    monkeypatch.setattr(DbConnection, "execute", record)
    return executed


@pytest.fixture
async def decision(world):
    opened = await world.opened()
    await world.votes(opened, ("dental", "pharmacy"))
    return opened


@pytest.mark.parametrize(
    ("seat", "choice", "limit"),
    [("gp", Choice.FOR, 14), ("gp", Choice.AGAINST, 14), ("dental", Choice.ABSTAIN, 13)],
    ids=["for", "against", "changed"],
)
async def test_a_ballot_runs_no_more_statements(*, world, decision, statements, seat, choice, limit):
    statements.clear()
    assert isinstance(await world.vote(decision, seat, choice), BallotCast)
    assert 0 < len(statements) <= limit, "\n".join(statements)


@pytest.mark.parametrize(
    ("person", "first_limit", "cached_limit"),
    [(PEOPLE["gp"], 50, 33), (PEOPLE["lead"], 51, 34), (SECRETARY, 47, 33)],
    ids=["member", "chair", "secretary"],
)
async def test_home_runs_no_more_statements(*, world, decision, statements, person, first_limit, cached_limit):
    for limit in (first_limit, cached_limit):
        statements.clear()
        await world.ask(home_of, HomeQuery, person, tab_only=True)
        assert 0 < len(statements) <= limit, "\n".join(statements)


async def test_home_runs_no_more_statements_to_show_who_covers(*, world, statements):
    await answer(world, await name(world, scope="period", last="2026-12-05"))
    await world.ask(home_of, HomeQuery, PEOPLE["dental"], tab_only=True)
    await world.vote(await world.opened(), "gp")
    for limit in (49, 31):
        statements.clear()
        await world.ask(home_of, HomeQuery, PEOPLE["dental"], tab_only=True)
        assert 0 < len(statements) <= limit, "\n".join(statements)

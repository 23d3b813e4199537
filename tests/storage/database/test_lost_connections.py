"""PostgreSQL: a connection that is lost, and a commit of which nobody knows whether it happened."""

import asyncio

import psycopg
import pytest

from storage.database.failures import NotStoredError
from tests.storage.database.helpers.postgres import KILL_OTHERS, url, voting
from tests.support.storage.acting import DECISION, BallotIn, Cast, Do, act, cast
from tests.support.storage.raw import count, execute

pytestmark = pytest.mark.postgres

__all__ = ["url", "voting"]


async def test_a_connection_lost_in_mid_act_is_tried_again(voting, url):
    runs = []

    def cut(tx, vote):
        answer = cast(tx, vote)
        runs.append(1)
        if len(runs) == 1:
            execute(url, KILL_OTHERS)
        return answer

    answer = await voting.run(cut, Cast(act=act("U1", "r1"), seat="m1"))
    assert isinstance(answer, BallotIn)
    assert len(runs) == 2
    assert [row[0] for row in execute(url, "SELECT id FROM ballots")] == [answer.ballot]


async def test_connections_lost_while_idle_are_noticed(voting, url):
    await asyncio.gather(*[voting.run(cast, Cast(act=act(f"U{n}", f"r{n}"), seat=f"m{n}")) for n in range(20)])
    execute(url, KILL_OTHERS)
    assert len(await voting.read(lambda tx, _: tx.ballots(DECISION), Do(act=act()))) == 20
    execute(url, KILL_OTHERS)
    answer = await voting.run(cast, Cast(act=act("U1", "again"), seat="m1"))
    assert isinstance(answer, BallotIn)


@pytest.fixture
def lost(monkeypatch):
    """The next answer to a COMMIT is lost: with `after`, the server has done it."""
    state = {"after": None}
    execute_one = psycopg.Connection.execute

    def losing(connection, sql, *values, **named):
        after = state["after"]
        if sql != "COMMIT" or after is None:
            return execute_one(connection, sql, *values, **named)
        state["after"] = None
        if after:
            execute_one(connection, sql)
        connection.close()
        raise psycopg.OperationalError("server closed the connection unexpectedly")

    monkeypatch.setattr(psycopg.Connection, "execute", losing)
    return state


@pytest.mark.parametrize("after", [True, False])
async def test_a_commit_in_doubt_is_settled_before_anybody_is_told(voting, url, lost, after):
    lost["after"] = after
    answer = await voting.run(cast, Cast(act=act("U1", "r1"), seat="m1"))
    assert isinstance(answer, BallotIn)
    assert [row[0] for row in execute(url, "SELECT id FROM ballots")] == [answer.ballot]
    assert count(url, "events WHERE type = 'slack:ballot:cast'") == 1


@pytest.mark.parametrize("after", [True, False])
async def test_without_a_request_a_commit_in_doubt_is_never_acknowledged(voting, url, lost, after):
    lost["after"] = after
    with pytest.raises(NotStoredError, match="nobody can know"):
        await voting.run(cast, Cast(act=act("U1"), seat="m1"))
    assert count(url, "ballots") == after

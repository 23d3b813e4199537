"""Acts that share a commit share what they read, and an act that is undone takes its traces with it."""

import asyncio
from dataclasses import dataclass

from storage.facts import Act, Body
from storage.queries.audit import verify_chain
from tests.support.storage.acting import TEAM, act
from tests.support.storage.raw import REFUSED


@dataclass(frozen=True, slots=True, kw_only=True)
class Rename:
    act: Act
    name: str = ""
    fails: bool = False


def rename(tx, command):
    body = tx.bodies()[0]
    tx.update(Body, body.id, name=command.name)
    assert tx.body(body.id).name == name_of(tx, command) == command.name  # by the question that the next act asks, too
    tx.log(body.id, "test:body:renamed", {"name": command.name})
    tx.post("card", body=body.id, to=body.channel, key="card:x", share=True)
    if command.fails:
        tx.finish(None)
        raise RuntimeError("undone")


def name_of(tx, _command):
    return tx.bodies()[0].name


async def test_an_act_that_is_undone_leaves_neither_rows_nor_memories(voting):
    store = voting
    before = await store.read(name_of, Rename(act=act("U1")))
    together = [
        store.run(name_of, Rename(act=act("U1"))),
        store.run(rename, Rename(act=act("U2"), name="Undone", fails=True)),
        store.run(name_of, Rename(act=act("U3"))),
        store.run(rename, Rename(act=act("U4"), name="Done")),
        store.run(name_of, Rename(act=act("U5"))),
    ]
    first, undone, second, _, third = await asyncio.gather(*together, return_exceptions=True)
    assert isinstance(undone, RuntimeError)
    assert {first, second, third} <= {before, "Done"}
    assert await store.read(name_of, Rename(act=act("U6"))) == "Done"
    await _log_is_whole(store)


async def _log_is_whole(store):
    def whole(tx, _command):
        body = tx.bodies()[0].id
        size, leaf = tx.audit_head(body)
        log = tuple(tx.audit(body))
        assert len(log) == size
        return verify_chain(log, origin=tx.origin(body), size=size, leaf=leaf)

    assert await store.read(whole, Rename(act=act("U9"))) == []


async def test_a_hundred_acts_together_leave_one_whole_log(voting):
    """The last of them is undone: what it put off until the commit must not be written."""
    store, team = voting, TEAM
    names = [
        Rename(act=Act(team=team, person=f"U{n}", request=f"r{n}", via="test"), name=f"N{n}", fails=n % 7 == 1)
        for n in range(100)
    ]
    ended = await asyncio.gather(*(store.run(rename, one) for one in names), return_exceptions=True)
    assert sum(isinstance(one, RuntimeError) for one in ended) == sum(n % 7 == 1 for n in range(100))
    await _log_is_whole(store)


def post_for_nobody(tx, _command):
    tx.post("card", body="B999999999", to="C1", key="card:nobody", share=True)


async def test_a_refresh_that_the_database_refuses_fails_its_own_act_alone(voting):
    store = voting
    acts = [
        store.run(post_for_nobody if n % 5 == 2 else rename, Rename(act=act(f"U{n}", f"r{n}"), name=f"N{n}"))
        for n in range(20)
    ]
    ended = await asyncio.gather(*acts, return_exceptions=True)
    assert [n for n, one in enumerate(ended) if isinstance(one, REFUSED)] == [2, 7, 12, 17]
    assert [n for n, one in enumerate(ended) if one is None] == [n for n in range(20) if n % 5 != 2]
    await _log_is_whole(store)

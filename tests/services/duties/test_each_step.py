"""Each thing that time brings a body is tried again when it fails, and holds up none of the others."""

from dataclasses import fields, replace

import pytest

import bot.jobs.periodic
from bot.jobs.periodic import sweep
from bot.services.reminders.periodic_check import Look, find_due_work
from storage.store import Store
from tests.services.duties.helpers.looking import planned

NOTED = frozenset({"Looked", "LookAt"})
"""That a look was done, or is to be done again."""


@pytest.mark.provokes("sweep")
async def test_whichever_step_fails_all_are_taken_and_the_body_is_looked_at_again_soon(world, monkeypatch):
    await sweep(world.store)
    taken, failing, run = [], [], Store.run

    def everything(tx, query):
        """All is due that a look can find, whatever may be added to it."""
        due = {bool: True, tuple[str, ...]: ("D000000001",)}
        seen = find_due_work(tx, query)
        return replace(seen, since=seen.at, **{one.name: due[one.type] for one in fields(Look) if one.type in due})

    async def counted(store, service, command):
        name = type(command).__name__
        if name in NOTED:
            return await run(store, service, command)
        taken.append(name)
        if name in failing:
            raise RuntimeError(name)
        return None

    everything.__name__ = "look"
    monkeypatch.setattr(bot.jobs.periodic, "find_due_work", everything)
    monkeypatch.setattr(Store, "run", counted)

    async def soon():
        """Whether the body is looked at again in a few minutes, after a round in which everything was due."""
        taken.clear()
        world.now = await planned(world)
        await sweep(world.store)
        return (await planned(world) - world.now).total_seconds() < 600

    assert not await soon()
    steps = list(dict.fromkeys(taken))
    assert len(steps) >= 10
    wrong = []
    for step in steps:
        failing[:] = [step]
        if not await soon() or set(taken) != set(steps):
            wrong.append(step)
    assert wrong == []

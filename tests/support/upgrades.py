"""Run one upgrade step on data that a test has written as an earlier release did."""

from sqlalchemy import insert

from bot.upgrades.runner import upgrade_data
from storage import tables

_ADD = insert(tables.table_of(tables.PendingUpgrades))


async def mark_pending(store, team, step, subject):
    """List a step as a migration does."""
    await store._write(lambda link: link.change(_ADD, team=team, step=step, subject=subject), repeatable=False)


async def run_upgrade(store, step):
    """Run a step for every committee, and check that it finishes."""
    for body in await store.bodies():
        await mark_pending(store, body.team, step, body.id)
    await finish_upgrade(store)


async def finish_upgrade(store):
    await upgrade_data(store, is_server=True)
    assert await store.pending_upgrades() == []

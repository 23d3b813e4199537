"""Add fingerprints to the audit log for rows that were stored before fingerprints existed."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.upgrades.pending import complete
from storage.queries.coverage import FINGERPRINTED

if TYPE_CHECKING:
    from bot.upgrades.pending import PendingUpgrade
    from storage.facts import Act
    from storage.store import Store
    from storage.transaction import Transaction

BATCH_SIZE = 200
"""Rows in one transaction, so that a vote never waits long."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Batch:
    """Some rows of one table, by primary key."""

    act: Act
    table: str
    keys: tuple[dict[str, Any], ...]


async def fingerprint_rows(store: Store, pending: PendingUpgrade) -> None:
    for batch in await store.read(_list_batches, pending):
        await store.run(_adopt_batch, batch)
    await complete(lambda tx, _workspace: tx.end_backlog(), store, pending)


def _list_batches(tx: Transaction, query: PendingUpgrade) -> list[_Batch]:
    """List the rows that have no fingerprint."""
    return [
        _Batch(act=query.act, table=table, keys=tuple(keys[start : start + BATCH_SIZE]))
        for table in FINGERPRINTED
        if (keys := tx.rows_without_fingerprint(table))
        for start in range(0, len(keys), BATCH_SIZE)
    ]


def _adopt_batch(tx: Transaction, command: _Batch) -> None:
    tx.adopt_rows(command.table, command.keys)

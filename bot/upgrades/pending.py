"""A step that has still to run, and the transaction that records it as done."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Callable

    from storage.facts import Act
    from storage.store import Store
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingUpgrade:
    """`subject` is the ID of what the step upgrades, or "" for the whole workspace."""

    act: Act
    step: str
    subject: str


async def complete(change: Callable[[Transaction, str], None], store: Store, pending: PendingUpgrade) -> None:
    """Change the subject and record the step as done, in one transaction, unless another process has done so."""

    def change_once(tx: Transaction, command: PendingUpgrade) -> None:
        if tx.claim_upgrade(command.step, command.subject):
            change(tx, command.subject)

    await store.run(change_once, pending)

"""The released way to ask which officers must be warned that a meeting will not be quorate."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.reminders.lost_quorum import plan_warnings

if TYPE_CHECKING:
    from storage.facts import Meeting
    from storage.transaction import Transaction


def list_unwarned_officers(tx: Transaction, meeting: Meeting) -> list[str]:
    return list(plan_warnings(tx, meeting, tx.now()).officers)

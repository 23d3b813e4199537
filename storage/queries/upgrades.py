"""Queries for the steps that data from an earlier release still needs."""

from sqlalchemy import bindparam, delete, select

from storage import tables as t
from storage.queries.scope import TransactionScope

_PENDING = t.table_of(t.PendingUpgrades)
_KEY = (_PENDING.c.team, _PENDING.c.step, _PENDING.c.subject)
PENDING_UPGRADES = select(*_KEY).order_by(*_KEY)
_DELETE = delete(_PENDING).where(*(column == bindparam(column.name) for column in _KEY))


class UpgradeQueries(TransactionScope):
    def claim_upgrade(self, step: str, subject: str) -> bool:
        """Record a step as done when this transaction commits. Return False if another process has done it."""
        return self._link.change(_DELETE, team=self.team, step=step, subject=subject) == 1

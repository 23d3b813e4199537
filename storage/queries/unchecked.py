"""Queries for the committees from before 0.8.0 whose records have still to be looked over."""

from __future__ import annotations

from sqlalchemy import bindparam, delete, select

from storage import tables as t
from storage.database.connection import Prepared
from storage.queries.scope import TransactionScope

_UNCHECKED = t.table_of(t.UncheckedBodies)
_IS_BODY = (_UNCHECKED.c.team == bindparam("team"), _UNCHECKED.c.body == bindparam("body"))
_SELECT = Prepared(select(_UNCHECKED.c.body).where(*_IS_BODY))
_DELETE = Prepared(delete(_UNCHECKED).where(*_IS_BODY))


class UncheckedBodyQueries(TransactionScope):
    def is_unchecked(self, body: str) -> bool:
        return self._link.row(_SELECT, team=self.team, body=body) is not None

    def mark_checked(self, body: str) -> bool:
        """Return False if the body was not waiting to be checked."""
        return self._link.change(_DELETE, team=self.team, body=body) == 1

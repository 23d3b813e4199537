"""Queries for what people were last told about a closed decision."""

from dataclasses import asdict
from typing import Any

from sqlalchemy import bindparam, select

from storage import tables as t
from storage.database.connection import Upsert
from storage.facts.announced import AnnouncedState
from storage.facts.base import table_of
from storage.queries.scope import TransactionScope

_s, _d = table_of(AnnouncedState).c, table_of(t.Decisions).c


def _build_upsert(insert: Any) -> Any:
    row = (
        insert(table_of(AnnouncedState)).values({name: bindparam(name) for name in AnnouncedState.field_names}).inline()
    )
    return row.on_conflict_do_update(
        index_elements=["team", "decision"],
        where=_s.version < row.excluded.version,
        set_={name: row.excluded[name] for name in AnnouncedState.field_names if name not in ("team", "decision")},
    )


_STORE = Upsert(_build_upsert)
_SELECT_MISSING = (
    select(_d.id)
    .where(_d.team == bindparam("team"), _d.body == bindparam("body"), _d.closed_at.is_not(None))
    .where(~select(_s.decision).where(_s.team == _d.team, _s.decision == _d.id).exists())
    .order_by(_d.id)
)


class AnnouncedStateQueries(TransactionScope):
    def store_announced_state(self, state: AnnouncedState) -> bool:
        """Store the next version of a state. Return False if another transaction has done so since it was read."""
        self._own(state.team)
        return self._link.change(_STORE, **{**asdict(state), "version": state.version + 1}) == 1

    def decisions_without_announced_state(self, body: str) -> list[str]:
        """Return the IDs of a body's closed decisions for which no state is stored."""
        return [ident for (ident,) in self._link.rows(_SELECT_MISSING, team=self.team, body=body)]

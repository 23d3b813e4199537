"""Leave interests that were only a recorder's slip out of every query. Their rows are never deleted."""

from __future__ import annotations

from typing import Any

from sqlalchemy import ColumnElement, Select, Table, literal_column

from storage.facts.interests import InError
from storage.queries.row_mapper import F, RowMapper


def exclude_slips(table: Table) -> ColumnElement[bool]:
    return table.c.in_error.is_distinct_from(literal_column(f"'{InError.SLIP}'"))


class ConflictMapper(RowMapper[F]):
    def select(self) -> Select[Any]:
        return super().select().where(exclude_slips(self.table))

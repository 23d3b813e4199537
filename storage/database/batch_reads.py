"""Read-only connection that batches queries, to avoid the N+1 problem.

A page about twenty bodies would run the same forty queries for each. Instead, the caller first declares the bodies,
decisions or meetings it will read (`together`). The first query about one of them is rewritten to fetch rows for all of
them, and the rest are answered from a cache. A read transaction sees one snapshot, so the cache cannot go stale.
"""

import json
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache
from typing import Any

from sqlalchemy import (
    BinaryExpression,
    BindParameter,
    BooleanClauseList,
    Column,
    ColumnElement,
    Dialect,
    FunctionElement,
    Label,
    ScalarSelect,
    Select,
    Text,
    bindparam,
)
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.operators import eq
from sqlalchemy.sql.visitors import iterate, replacement_traverse

from storage.database.connection import DbConnection, Driver, Sql, compile_sql
from storage.facts.base import Fact

_CacheKey = tuple[object, ...]
ALIKE = "alike"
"""The bind parameter that holds a batch's IDs."""
KINDS = {
    "decision": "decisions",
    "again_of": "decisions",
    "meeting": "meetings",
    "body": "bodies",
    "matter": "matters",
    "round": "rounds",
    "origin": "heads",
    "sha": "terms",
}
"""Maps a column name to the table that it refers to."""


class Each(FunctionElement[str]):
    """The SQL that follows a column to test whether its value is in a JSON list."""

    inherit_cache = True


@compiles(Each)
def _compile_sqlite(element: Any, compiler: Any, **kwargs: Any) -> str:
    return f"IN (SELECT value FROM json_each({compiler.process(element.clauses, **kwargs)}))"  # noqa: S608 - a bound value


@compiles(Each, "postgresql")
def _compile_postgres(element: Any, compiler: Any, **kwargs: Any) -> str:
    """Compare with an array, which uses the index. A join on the elements would scan the whole table."""
    return f"= ANY(ARRAY(SELECT json_array_elements_text(CAST({compiler.process(element.clauses, **kwargs)} AS json))))"


def among(column: ColumnElement[Any], name: str = ALIKE) -> ColumnElement[bool]:
    """Build a `column IN (...)` condition. Bind the parameter `name` to the result of `listed`."""
    return column.op("", is_comparison=True)(Each(bindparam(name, type_=Text)))


def listed(values: Iterable[str]) -> str:
    """Encode values as the parameter for `among`."""
    return json.dumps(list(values))


@dataclass(frozen=True, slots=True)
class _BatchQuery:
    """A query rewritten for a batch. Its extra last column holds the ID that each row belongs to."""

    statement: Sql
    parameter: str
    """The bind parameter that holds the single ID in the original query."""
    kind: str
    """The table that the IDs refer to."""


class BatchReadConnection(DbConnection):
    """A read-only transaction. It caches and batches queries once `together` has been called."""

    __slots__ = ("_batches", "_facts", "_rows")

    def __init__(self, driver: Driver, dialect: Dialect, known: dict[str, Any]) -> None:
        super().__init__(driver, dialect, known)
        self._batches: dict[str, tuple[str, ...]] = {}
        self._rows: dict[_CacheKey, list[tuple[Any, ...]]] = {}
        self._facts: dict[_CacheKey, Any] = {}

    def together(self, kind: str, ids: Iterable[str]) -> None:
        """Batch later queries about any of these IDs. `kind` is the table that they refer to."""
        self._batches[kind] = tuple(dict.fromkeys(ids))

    @property
    def remembers(self) -> bool:
        return bool(self._batches)

    def rows(self, statement: Sql, **values: Any) -> list[tuple[Any, ...]]:
        if not self._batches or not compile_sql(statement, self.dialect).asks:
            return super().rows(statement, **values)
        key = (statement, *values.items())
        if key not in self._rows:
            self._load(statement, values)
        return self._rows[key]

    def row(self, statement: Sql, **values: Any) -> tuple[Any, ...] | None:
        if not self._batches:
            return super().row(statement, **values)
        rows = self.rows(statement, **values)
        return rows[0] if rows else None

    def facts[F: Fact](self, model: type[F], statement: Sql, /, **values: Any) -> tuple[F, ...]:
        if not self._batches:
            return super().facts(model, statement, **values)
        key = (statement, model, *values.items())
        facts: tuple[F, ...] | None = self._facts.get(key)
        if facts is None:
            facts = self._facts[key] = tuple(map(model.from_row, self.rows(statement, **values)))
        return facts

    def _load(self, statement: Sql, values: dict[str, Any]) -> None:
        for batch in _find_batch_queries(statement):
            ids = self._batches.get(batch.kind, ())
            if len(ids) > 1 and values[batch.parameter] in ids:
                rows_by_id: dict[str, list[tuple[Any, ...]]] = {ident: [] for ident in ids}
                others = {name: value for name, value in values.items() if name != batch.parameter}
                for row in self._answer(batch.statement, {**others, ALIKE: listed(ids)}):
                    rows_by_id[row[-1]].append(row[:-1])
                items, position = tuple(values.items()), [*values].index(batch.parameter)
                before, after = (statement, *items[:position]), items[position + 1 :]
                for ident, rows in rows_by_id.items():
                    self._rows[*before, (batch.parameter, ident), *after] = rows
                return
        self._rows[statement, *values.items()] = self._answer(statement, values)

    def _answer(self, statement: Sql, values: dict[str, Any]) -> list[tuple[Any, ...]]:
        return super().rows(statement, **values)


@cache
def _find_batch_queries(query: Sql) -> tuple[_BatchQuery, ...]:
    """Return each way to batch a query. There are none if it limits, locks or aggregates rows."""
    if not isinstance(query, Select) or not all(map(_depends_only_on_row, query.selected_columns)):
        return ()
    if query.whereclause is None or _limits_or_groups(query):
        return ()
    clauses = query.whereclause.clauses if isinstance(query.whereclause, BooleanClauseList) else (query.whereclause,)
    return tuple(
        _BatchQuery(_rewrite_for_batch(query, clause), clause.right.key, kind)
        for clause in clauses
        if isinstance(clause, BinaryExpression) and clause.operator is eq and isinstance(clause.right, BindParameter)
        if isinstance(clause.left, Column) and (kind := _referenced_table(clause.left))
    )


def _depends_only_on_row(column: ColumnElement[Any]) -> bool:
    """Return whether this is a column, or a named subquery that has no parameters."""
    if isinstance(column, Label) and isinstance(column.element, ScalarSelect):
        return not any(isinstance(part, BindParameter) for part in iterate(column))
    return isinstance(column, Column)


def _limits_or_groups(query: Select[Any]) -> bool:
    """Return whether the outer query has LIMIT, FOR UPDATE or GROUP BY. Subqueries are ignored."""
    end = str(query).rpartition(")")[2]
    return any(word in end for word in ("LIMIT", "FOR UPDATE", "GROUP BY"))


def _rewrite_for_batch(query: Select[Any], clause: BinaryExpression[Any]) -> Select[Any]:
    def replace_clause(element: Any, **_: Any) -> Any:
        return among(clause.left) if element is clause else None

    rewritten = replacement_traverse(query, {}, replace_clause)
    assert isinstance(rewritten, Select)  # noqa: S101 - narrows for mypy: it is the query with another condition
    return rewritten.add_columns(clause.left)


def _referenced_table(column: Column[Any]) -> str:
    """Return the table that a column refers to, or "" if there is none."""
    return str(column.table.name) if column.name == "id" else KINDS.get(column.name, "")

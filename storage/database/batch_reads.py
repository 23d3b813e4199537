"""The wire of somebody who only reads, of many things of a kind: what is asked of one of them is asked of all at once.

A page about twenty bodies would ask each of them the same forty questions. Who reads says beforehand of which bodies,
decisions or meetings it will be (`together`); from then on the first question about one of them is one statement for
all, and the others find their answers here. A reading sees the database as it was at one moment, so they stay true.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any, TypeVar

from sqlalchemy import (
    BindParameter,
    Column,
    ColumnElement,
    Dialect,
    Select,
    Text,
    bindparam,
)
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.elements import BinaryExpression, BooleanClauseList
from sqlalchemy.sql.functions import FunctionElement
from sqlalchemy.sql.operators import eq
from sqlalchemy.sql.visitors import replacement_traverse

from storage.database.connection import DbConnection, Driver, Prepared

F = TypeVar("F")
_Asked = tuple[object, ...]
ALIKE = "alike"
"""The name under which a statement is given all the ids at once."""
KINDS = {
    "decision": "decisions",
    "again_of": "decisions",
    "meeting": "meetings",
    "body": "bodies",
    "round": "rounds",
    "origin": "heads",
    "sha": "terms",
}
"""By the name of a column: the table of what it names."""


class Each(FunctionElement[str]):
    """Is one of the ids in a JSON list: all that follows the column."""

    inherit_cache = True


@compiles(Each)
def _sqlite(element: Any, compiler: Any, **more: Any) -> str:
    return f"IN (SELECT value FROM json_each({compiler.process(element.clauses, **more)}))"  # noqa: S608 - a bound value


@compiles(Each, "postgresql")
def _postgres(element: Any, compiler: Any, **more: Any) -> str:
    """As an array they are looked up in an index; joined as rows, the whole table is read."""
    return f"= ANY(ARRAY(SELECT json_array_elements_text(CAST({compiler.process(element.clauses, **more)} AS json))))"


def among(column: ColumnElement[Any], name: str = ALIKE) -> ColumnElement[bool]:
    """Whether a column has one of many values; they are given under this name by `listed`."""
    return column.op("", is_comparison=True)(Each(bindparam(name, type_=Text)))


def listed(values: Iterable[str]) -> str:
    """Many values as a statement with `among` takes them."""
    return json.dumps(list(values))


@dataclass(frozen=True, slots=True)
class _OfMany:
    """A query as it is asked of many at once; the last column of a row says of which it is."""

    statement: Prepared
    given: str
    """The name under which the query is given the one of which it is asked."""
    kind: str
    """The table of such things."""


class BatchReadConnection(DbConnection):
    """One transaction that writes nothing."""

    __slots__ = ("_alike", "_facts", "_found")

    def __init__(self, driver: Driver, dialect: Dialect, known: dict[str, Any]) -> None:
        super().__init__(driver, dialect, known)
        self._alike: dict[str, tuple[str, ...]] = {}
        self._found: dict[_Asked, list[tuple[Any, ...]]] = {}
        self._facts: dict[_Asked, Any] = {}

    def together(self, kind: str, ids: Iterable[str]) -> None:
        """From now on what is asked of one of these is asked of all of them; `kind`: the table in which they are."""
        self._alike[kind] = tuple(dict.fromkeys(ids))

    @property
    def remembers(self) -> bool:
        return bool(self._alike)

    def rows(self, statement: Prepared, **values: Any) -> list[tuple[Any, ...]]:
        if not self._alike or not statement.ready(self.dialect).asks:
            return super().rows(statement, **values)
        asked = (statement, *values.items())
        if asked not in self._found:
            self._ask(statement, values)
        return self._found[asked]

    def row(self, statement: Prepared, **values: Any) -> tuple[Any, ...] | None:
        if not self._alike:
            return super().row(statement, **values)
        found = self.rows(statement, **values)
        return found[0] if found else None

    def facts(self, statement: Prepared, make: Callable[[Sequence[Any]], F], **values: Any) -> tuple[F, ...]:
        if not self._alike:
            return super().facts(statement, make, **values)
        asked = (statement, make, *values.items())
        found: tuple[F, ...] | None = self._facts.get(asked)
        if found is None:
            found = self._facts[asked] = tuple(map(make, self.rows(statement, **values)))
        return found

    def _ask(self, statement: Prepared, values: dict[str, Any]) -> None:
        for many in _of_many(statement):
            ids = self._alike.get(many.kind, ())
            if len(ids) > 1 and values[many.given] in ids:
                answers: dict[str, list[tuple[Any, ...]]] = {one: [] for one in ids}
                others = {name: value for name, value in values.items() if name != many.given}
                for row in self._answer(many.statement, {**others, ALIKE: listed(ids)}):
                    answers[row[-1]].append(row[:-1])
                given, place = tuple(values.items()), [*values].index(many.given)
                before, after = (statement, *given[:place]), given[place + 1 :]
                for one, found in answers.items():
                    self._found[*before, (many.given, one), *after] = found
                return
        self._found[statement, *values.items()] = self._answer(statement, values)

    def _answer(self, statement: Prepared, values: dict[str, Any]) -> list[tuple[Any, ...]]:
        return super().rows(statement, **values)


@cache
def _of_many(statement: Prepared) -> tuple[_OfMany, ...]:
    """The ways in which a query can be asked of many at once; none where it takes only so many rows, or counts them."""
    query = statement.build
    if not isinstance(query, Select) or not all(isinstance(column, Column) for column in query.exported_columns):
        return ()
    if query.whereclause is None or _takes_some(query):
        return ()
    clauses = query.whereclause.clauses if isinstance(query.whereclause, BooleanClauseList) else (query.whereclause,)
    return tuple(
        _OfMany(Prepared(_asked_of_all(query, one)), one.right.key, kind)
        for one in clauses
        if isinstance(one, BinaryExpression) and one.operator is eq and isinstance(one.right, BindParameter)
        if isinstance(one.left, Column) and (kind := _kind(one.left))
    )


def _takes_some(query: Select[Any]) -> bool:
    """Whether it takes only so many of the rows, locks them or puts them together; not what a query within it does."""
    end = str(query).rpartition(")")[2]
    return any(word in end for word in ("LIMIT", "FOR UPDATE", "GROUP BY"))


def _asked_of_all(query: Select[Any], one: BinaryExpression[Any]) -> Select[Any]:
    def replaced(element: Any, **_: Any) -> Any:
        return among(one.left) if element is one else None

    made = replacement_traverse(query, {}, replaced)
    assert isinstance(made, Select)  # noqa: S101 - narrows for mypy: it is the query with another condition
    return made.add_columns(one.left)


def _kind(column: Column[Any]) -> str:
    """The table of the things that a column names; "": none."""
    return str(column.table.name) if column.name == "id" else KINDS.get(column.name, "")

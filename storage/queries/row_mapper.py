"""Maps facts, which are frozen dataclasses, to and from table rows."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import fields, make_dataclass
from functools import cached_property, lru_cache
from typing import Any, Generic, TypeVar

from sqlalchemy import Select, Table, bindparam, insert, select, update
from sqlmodel import SQLModel

from storage.database.connection import DbConnection, Prepared
from storage.tables import table_of

F = TypeVar("F")


class RowMapper(Generic[F]):
    """Converts one class of fact to rows and back. Each field has a column of the same name."""

    def __init__(self, fact: type[F], row: type[SQLModel], by: str = "id") -> None:
        """`by` is the column that, together with `team`, identifies a row."""
        self.fact = fact
        self.table: Table = table_of(row)
        self.by = by
        self.names = tuple(f.name for f in fields(fact))  # type: ignore[arg-type]  # facts are dataclasses
        self.columns = tuple(self.table.c[name] for name in self.names)
        self.insert = Prepared(insert(self.table).values({n: bindparam(n) for n in self.names}).inline())
        self.find = Prepared(self.select().where(self.table.c[by] == bindparam("by")))

    def select(self) -> Select[Any]:
        """Build a query for one tenant's facts. It has the bind parameter `team`."""
        return select(*self.columns).where(self.table.c.team == bindparam("team"))

    def read(self, row: Sequence[Any]) -> F:
        """Convert a row from `select` to a fact."""
        if self._unfrozen is None:
            return self.fact(**dict(zip(self.names, row, strict=True)))
        fact: F = self._unfrozen(*row)
        fact.__class__ = self.fact
        return fact

    @cached_property
    def _unfrozen(self) -> type[Any] | None:
        """A mutable class with the fact's slots, or None if the fact has to be built by its own constructor.

        A frozen dataclass sets each field with a function call, which is slow, and one page can read thousands.
        """
        if (
            self.fact.__base__ is not object
            or "__slots__" not in vars(self.fact)
            or hasattr(self.fact, "__post_init__")
        ):
            return None
        return make_dataclass(self.fact.__name__, self.names, slots=True, repr=False, eq=False)

    def one(self, link: DbConnection, statement: Prepared, **values: Any) -> F | None:
        """Return the first fact that the statement finds, or None."""
        facts = link.facts(statement, self.read, **values)
        return facts[0] if facts else None

    def all(self, link: DbConnection, statement: Prepared, **values: Any) -> tuple[F, ...]:
        return link.facts(statement, self.read, **values)

    def add(self, link: DbConnection, fact: F) -> None:
        link.run(self.insert, {name: getattr(fact, name) for name in self.names})

    def update(self, link: DbConnection, team: str, by: str, changes: dict[str, Any]) -> None:
        """Update fields of one row. Raises LookupError if there is no such row, AttributeError for an unknown field."""
        if unknown := set(changes) - set(self.names):
            raise AttributeError(f"{self.fact.__name__} has no {', '.join(sorted(unknown))}")
        statement = _build_update(self.table, self.by, tuple(sorted(changes)))
        if link.change(statement, by_team=team, by=by, **changes) != 1:
            raise LookupError(f"no {self.fact.__name__} {by} in this workspace")


@lru_cache(maxsize=256)
def _build_update(table: Table, by: str, names: tuple[str, ...]) -> Prepared:
    conditions = (table.c.team == bindparam("by_team"), table.c[by] == bindparam("by"))
    return Prepared(update(table).where(*conditions).values({n: bindparam(n) for n in names}))

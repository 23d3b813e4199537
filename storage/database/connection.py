"""The wire to the database: SQLAlchemy writes each statement once, the driver's own cursor runs it.

Measured on the vote's path, a statement costs a quarter of what it costs through a SQLAlchemy connection.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from operator import itemgetter
from typing import Any, Protocol, TypeVar

from sqlalchemy import ClauseElement, Dialect, Table, UpdateBase
from sqlalchemy.dialects import postgresql, sqlite
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.util import find_tables
from sqlalchemy.types import TypeEngine

from storage.columns import Instant, Words

F = TypeVar("F")
Converter = Callable[[Any], Any]
Place = tuple[str, ...]


class Cursor(Protocol):
    @property
    def rowcount(self) -> int: ...
    def fetchone(self) -> Any: ...
    def fetchall(self) -> list[Any]: ...


class Driver(Protocol):
    """What `sqlite3` and `psycopg` connections have in common."""

    def execute(self, sql: Any, values: Any = ..., /) -> Cursor: ...


@dataclass(frozen=True, slots=True)
class _Ready:
    """A statement as one driver takes it, and where its values need converting on the way in and out."""

    sql: str
    names: tuple[str, ...]
    given: dict[str, Any]
    binds: tuple[tuple[int, Converter], ...]
    results: tuple[tuple[int, Converter], ...]
    positional: bool
    reads: str | None
    """The one table that a query reads; None where it reads several, or writes."""
    changes: str | None
    """The table that it changes; None for a query."""
    asks: bool
    """Whether it asks what is in some table, and not the time, say."""
    pick: Callable[[dict[str, Any]], Sequence[Any]]

    def read(self, row: Sequence[Any]) -> tuple[Any, ...]:
        if not self.results:
            return tuple(row)
        read = list(row)
        for place, convert in self.results:
            if read[place] is not None:
                read[place] = convert(read[place])
        return tuple(read)


class Prepared:
    """One statement, written by SQLAlchemy once for each dialect. `bindparam` names are the values that a run gives."""

    __slots__ = ("_ready", "build")

    def __init__(self, build: ClauseElement | Callable[[Any], ClauseElement]) -> None:
        """Take a statement, or a function that makes one from the dialect's own `insert` (for ON CONFLICT)."""
        self.build = build
        self._ready: dict[str, _Ready] = {}

    def ready(self, dialect: Dialect) -> _Ready:
        ready = self._ready.get(dialect.name)
        if ready is None:
            ready = self._ready[dialect.name] = self._compile(dialect)
        return ready

    def _compile(self, dialect: Dialect) -> _Ready:
        insert = {"sqlite": sqlite.insert, "postgresql": postgresql.insert}[dialect.name]
        statement = self.build if isinstance(self.build, ClauseElement) else self.build(insert)
        compiled = statement.compile(dialect=dialect)
        assert isinstance(compiled, SQLCompiler)  # noqa: S101 - narrows for mypy; DML and SELECT compile to this
        params = compiled.construct_params(_check=False)
        names = tuple(compiled.positiontup or ()) if compiled.positional else tuple(params)
        bound = [compiled.binds[name] for name in names]
        columns = getattr(statement, "exported_columns", ())
        tables, writes = _tables(statement), isinstance(statement, UpdateBase)
        return _Ready(
            sql=str(compiled),
            names=names,
            given={name: params[name] for name, bind in zip(names, bound, strict=True) if not bind.required},
            binds=_converters(bind.type.dialect_impl(dialect).bind_processor(dialect) for bind in bound),
            results=_converters(_reader(one.type, dialect) for one in columns),
            positional=bool(compiled.positional),
            reads=None if writes or len(tables) != 1 else tables[0],
            changes=tables[0] if writes else None,
            asks=bool(tables) and not writes,
            pick=_picker(names),
        )


def _reader(kind: TypeEngine[Any], dialect: Dialect) -> Converter | None:
    if isinstance(kind, Instant | Words):
        return kind.reader(dialect)
    return kind.dialect_impl(dialect).result_processor(dialect, None)


def _tables(statement: ClauseElement) -> tuple[str, ...]:
    found = find_tables(statement, include_crud=True, check_columns=True)
    return tuple(sorted({table.name for table in found if isinstance(table, Table)}))


def _picker(names: tuple[str, ...]) -> Callable[[dict[str, Any]], Sequence[Any]]:
    if len(names) > 1:
        return itemgetter(*names)
    return lambda run: [run[name] for name in names]


def _converters(of_each: Iterable[Converter | None]) -> tuple[tuple[int, Converter], ...]:
    return tuple((place, convert) for place, convert in enumerate(of_each) if convert is not None)


class DbConnection:
    """One connection inside one transaction. `posted` tells the store that somebody owes a message now."""

    __slots__ = ("dialect", "driver", "found", "hopeful", "known", "noted", "posted")

    def __init__(self, driver: Driver, dialect: Dialect, known: dict[str, Any]) -> None:
        """`known` is what never changes in this database, so that it is asked only once.

        It outlives an act that is undone: each thing goes by its hash, or by an identity that is never drawn again.
        """
        self.driver = driver
        self.dialect = dialect
        self.known = known
        self.posted = False
        self.hopeful = False
        """Whether an act may take its request for a new one: where it was not, the act fails and is run again."""
        self.noted: dict[Place, Any] = {}
        """What acts of this transaction leave for each other instead of reading it again."""
        self.found: dict[str | None, Any] = {}
        """What queries found, by table, where that is kept until somebody writes to the table."""

    def together(self, kind: str, ids: Iterable[str]) -> None:
        """What is asked of one of these will be asked of all: only who reads gains by it."""

    def at_once(self, questions: Iterable[Callable[[], object]]) -> None:
        """These will be asked: only who reads from a server gains by it."""

    @property
    def remembers(self) -> bool:
        """Whether what was asked once is known."""
        return False

    @property
    def locks_rows(self) -> bool:
        """Whether others write at the same time, so that rows must be locked. SQLite's writer is alone."""
        return self.dialect.name == "postgresql"

    def at_the_end(self, place: Place, statement: Prepared, **values: Any) -> None:  # noqa: ARG002 - alone, an act puts nothing off
        """Write this before the commit; for acts that share one, the last word for a `place` is written once."""
        self.change(statement, **values)

    def run(self, statement: Prepared, values: dict[str, Any]) -> Cursor:
        """Hand a statement to the driver, with its values as the driver takes them: all that is asked or written.

        What `values` gives goes before what the statement itself holds. KeyError: neither has it.
        """
        ready = statement.ready(self.dialect)
        if ready.changes in self.found:
            del self.found[ready.changes]
        taken = list(ready.pick({**ready.given, **values} if ready.given else values))
        for place, convert in ready.binds:
            if taken[place] is not None:
                taken[place] = convert(taken[place])
        return self.driver.execute(ready.sql, taken if ready.positional else dict(zip(ready.names, taken, strict=True)))

    def rows(self, statement: Prepared, **values: Any) -> list[tuple[Any, ...]]:
        """All rows of a query."""
        return self._fetch(statement, self.run(statement, values))

    def _fetch(self, statement: Prepared, cursor: Cursor) -> list[tuple[Any, ...]]:
        found, ready = cursor.fetchall(), statement.ready(self.dialect)
        return [*map(ready.read, found)] if ready.results else found

    def facts(self, statement: Prepared, make: Callable[[Sequence[Any]], F], **values: Any) -> tuple[F, ...]:
        """What `make` makes of each row of a query."""
        return tuple([make(row) for row in self.rows(statement, **values)])

    def row(self, statement: Prepared, **values: Any) -> tuple[Any, ...] | None:
        """The first row of a query, or None."""
        found = self.run(statement, values).fetchone()
        return None if found is None else statement.ready(self.dialect).read(found)

    def change(self, statement: Prepared, **values: Any) -> int:
        """Write, and tell how many rows were touched."""
        return self.run(statement, values).rowcount

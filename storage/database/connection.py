"""The database connection: SQLAlchemy compiles each statement once, and the driver's cursor executes it.

Measured on the path of a vote, this costs a quarter as much as executing through a SQLAlchemy connection.
"""

from collections import defaultdict
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from operator import itemgetter
from typing import Any, Protocol
from weakref import finalize

from sqlalchemy import ClauseElement, ColumnClause, Dialect, Table, UpdateBase
from sqlalchemy.dialects import postgresql, sqlite
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.visitors import iterate
from sqlalchemy.types import TypeEngine

from storage.columns import Instant, Words
from storage.facts.base import Fact

Converter = Callable[[Any], Any]
Place = tuple[str, ...]
"""Identifies a row that many transactions write, such as `("log", team, origin)`."""
PURGE: Place = ("purge",)
"""Noted by a transaction that erases text, so that SQLite's files are cleared of it after the commit."""
_MANY_ROWS = 16
_DECISIONS, _READ_WITH_DECISIONS = "decisions", frozenset({"agendaitems", "tableddecisions"})
"""A decision is read with its agenda item's titles. It is cached all the same, until any of these tables is written."""


@dataclass(frozen=True, eq=False)
class Upsert:
    """A write with ON CONFLICT. `build` is given the dialect's own `insert`, because SQLAlchemy has no common one."""

    build: Callable[[Any], ClauseElement]


Sql = ClauseElement | Upsert
"""A statement whose values are `bindparam`s. Build it once, because each new object is compiled again."""


class Cursor(Protocol):
    @property
    def rowcount(self) -> int: ...
    def fetchone(self) -> Any: ...
    def fetchall(self) -> list[Any]: ...


class Driver(Protocol):
    """The interface that `sqlite3` and `psycopg` connections share."""

    def execute(self, sql: Any, values: Any = ..., /) -> Cursor: ...


class WriteTracker(Protocol):
    """Executes the writes to some tables in place of the connection, so that it sees the rows that they change."""

    @property
    def tables(self) -> Container[str]: ...
    def write(self, table: str, statement: Sql, values: dict[str, Any]) -> Cursor: ...


@dataclass(frozen=True, slots=True)
class _Compiled:
    """A statement compiled for one dialect, with converters for its parameters and result columns."""

    sql: str
    names: tuple[str, ...]
    given: dict[str, Any]
    binds: tuple[tuple[int, Converter], ...]
    results: tuple[tuple[int, Converter], ...]
    positional: bool
    reads: str | None
    """The table that a single-table query reads. None for writes and for other queries."""
    changes: str | None
    """The table that a write changes. None for queries."""
    asks: bool
    """Whether this is a query on at least one table, unlike a query for the time."""
    pick: Callable[[dict[str, Any]], Sequence[Any]]

    def read(self, row: Sequence[Any]) -> tuple[Any, ...]:
        if not self.results:
            return tuple(row)
        converted = list(row)
        for index, convert in self.results:
            if converted[index] is not None:
                converted[index] = convert(converted[index])
        return tuple(converted)

    def read_all(self, rows: list[Any]) -> list[tuple[Any, ...]]:
        """Convert many rows a column at a time, which is quicker than `read` on each."""
        if len(rows) < _MANY_ROWS:
            return [*map(self.read, rows)]
        columns: list[Sequence[Any]] = [*zip(*rows, strict=True)]
        for index, convert in self.results:
            columns[index] = [None if value is None else convert(value) for value in columns[index]]
        return [*zip(*columns, strict=True)]


_COMPILED: dict[str, dict[int, _Compiled]] = defaultdict(dict)
"""By dialect and the statement's `id`. Every query looks here, and a `WeakKeyDictionary` is several times slower."""


def build_sql(sql: Sql, dialect: Dialect) -> ClauseElement:
    """Return the SQLAlchemy statement for a dialect."""
    if isinstance(sql, Upsert):
        return sql.build(postgresql.insert if dialect.name == "postgresql" else sqlite.insert)
    return sql


def compile_sql(sql: Sql, dialect: Dialect) -> _Compiled:
    """Compile a statement once, and remember it for as long as the statement exists."""
    known = _COMPILED[dialect.name]
    compiled = known.get(id(sql))
    if compiled is None:
        compiled = known[id(sql)] = _compile(build_sql(sql, dialect), dialect)
        finalize(sql, known.pop, id(sql), None)
    return compiled


def _compile(statement: ClauseElement, dialect: Dialect) -> _Compiled:
    compiled = statement.compile(dialect=dialect)
    assert isinstance(compiled, SQLCompiler)  # noqa: S101 - narrows for mypy; DML and SELECT compile to this
    params = compiled.params
    names = tuple(compiled.positiontup or ()) if compiled.positional else tuple(params)
    bound = [compiled.binds[name] for name in names]
    columns = getattr(statement, "exported_columns", ())
    tables, writes = _table_names(statement), isinstance(statement, UpdateBase)
    return _Compiled(
        sql=str(compiled),
        names=names,
        given={name: params[name] for name, bind in zip(names, bound, strict=True) if not bind.required},
        binds=_index_converters(bind.type.dialect_impl(dialect).bind_processor(dialect) for bind in bound),
        results=_index_converters(_result_converter(column.type, dialect) for column in columns),
        positional=bool(compiled.positional),
        reads=None if writes else _choose_cache(tables),
        changes=_table_names(statement.table)[0] if isinstance(statement, UpdateBase) else None,
        asks=bool(tables) and not writes,
        pick=_make_picker(names),
    )


def _choose_cache(tables: tuple[str, ...]) -> str | None:
    """Return the table under which a query's results can be cached, if there is one."""
    if {*tables} - _READ_WITH_DECISIONS == {_DECISIONS}:
        return _DECISIONS
    return tables[0] if len(tables) == 1 else None


def _result_converter(column_type: TypeEngine[Any], dialect: Dialect) -> Converter | None:
    if isinstance(column_type, Instant | Words):
        return column_type.reader(dialect)
    return column_type.dialect_impl(dialect).result_processor(dialect, None)


def _table_names(statement: ClauseElement) -> tuple[str, ...]:
    """Return the names of all tables that a statement mentions, including those in subqueries."""
    tables = (part.table if isinstance(part, ColumnClause | UpdateBase) else part for part in iterate(statement))
    return tuple(sorted({table.name for table in tables if isinstance(table, Table)}))


def _make_picker(names: tuple[str, ...]) -> Callable[[dict[str, Any]], Sequence[Any]]:
    if len(names) > 1:
        return itemgetter(*names)
    return lambda values: [values[name] for name in names]


def _index_converters(converters: Iterable[Converter | None]) -> tuple[tuple[int, Converter], ...]:
    return tuple((index, convert) for index, convert in enumerate(converters) if convert is not None)


class DbConnection:
    """A driver connection for the duration of one transaction.

    `posted` is set when an outbox message is queued, so that the store can wake delivery after the commit.
    """

    __slots__ = ("dialect", "driver", "found", "hopeful", "known", "noted", "posted", "tracker")

    def __init__(self, driver: Driver, dialect: Dialect, known: dict[str, Any]) -> None:
        """Wrap a connection. `known` is a cache of immutable data, shared by all connections to this database.

        The cache survives rollbacks, so each entry must be keyed by a content hash or by an ID that is never reused.
        """
        self.driver = driver
        self.dialect = dialect
        self.known = known
        self.posted = False
        self.tracker: WriteTracker | None = None
        self.hopeful = False
        """Whether to skip the inbox lookup. A duplicate request then fails on the inbox's key and is rerun."""
        self.noted: dict[Place, Any] = {}
        """Values that services in this transaction pass to each other, to save reading them again."""
        self.found: dict[str | None, Any] = {}
        """Cached query results by table, if the subclass caches. A write to a table drops its entry."""

    def together(self, kind: str, ids: Iterable[str]) -> None:
        """Hint that the same queries will be run for each of these IDs. Only read-only connections use it."""

    def at_once(self, questions: Iterable[Callable[[], object]]) -> None:
        """Hint that these queries will be run. Only read-only PostgreSQL connections use it."""

    @property
    def remembers(self) -> bool:
        """Whether batching is on, so that a repeated query is answered from the cache."""
        return False

    @property
    def locks_rows(self) -> bool:
        """Whether rows must be locked against concurrent writers. SQLite has only one writer."""
        return self.dialect.name == "postgresql"

    def at_the_end(self, place: Place, statement: Sql, **values: Any) -> None:  # noqa: ARG002 - used by subclasses
        """Write at some point before the commit. Subclasses defer it, and keep only the last write per `place`."""
        self.change(statement, **values)

    @contextmanager
    def roll_back_after(self) -> Iterator[None]:
        """Undo the block's writes when it ends. It must defer none with `at_the_end`.

        After an error the caller's whole transaction is rolled back instead.
        """
        before = self.tracker, self.posted, dict(self.noted)
        self.driver.execute("SAVEPOINT rehearsal")
        yield
        self.driver.execute("ROLLBACK TO rehearsal")
        self.driver.execute("RELEASE rehearsal")
        self.found.clear()
        self.tracker, self.posted, self.noted = before

    def run(self, statement: Sql, values: dict[str, Any]) -> Cursor:
        """Convert the parameters and execute a statement. Every query and write goes through here.

        `values` override those built into the statement. Raises KeyError if a parameter is in neither.
        """
        ready = compile_sql(statement, self.dialect)
        if ready.changes and self.tracker is not None and ready.changes in self.tracker.tables:
            return self.tracker.write(ready.changes, statement, values)
        return self.execute(ready, values)

    def execute(self, ready: _Compiled, values: dict[str, Any]) -> Cursor:
        """Execute a compiled statement without tracking it. Only `run` and the tracker call this."""
        if ready.changes in self.found:
            del self.found[ready.changes]
        if ready.changes in _READ_WITH_DECISIONS:
            self.found.pop(_DECISIONS, None)
        params = list(ready.pick({**ready.given, **values} if ready.given else values))
        for index, convert in ready.binds:
            if params[index] is not None:
                params[index] = convert(params[index])
        return self.driver.execute(
            ready.sql, params if ready.positional else dict(zip(ready.names, params, strict=True))
        )

    def rows(self, statement: Sql, **values: Any) -> list[tuple[Any, ...]]:
        return self._fetch(statement, self.run(statement, values))

    def _fetch(self, statement: Sql, cursor: Cursor) -> list[tuple[Any, ...]]:
        rows, ready = cursor.fetchall(), compile_sql(statement, self.dialect)
        return ready.read_all(rows) if ready.results else rows

    def facts[F: Fact](self, model: type[F], statement: Sql, /, **values: Any) -> tuple[F, ...]:
        """Run a query and build a fact from each row."""
        return tuple(map(model.from_row, self.rows(statement, **values)))

    def fact[F: Fact](self, model: type[F], statement: Sql, /, **values: Any) -> F | None:
        """Return the first fact that a query finds, or None."""
        facts = self.facts(model, statement, **values)
        return facts[0] if facts else None

    def row(self, statement: Sql, **values: Any) -> tuple[Any, ...] | None:
        """Return the first row of a query, or None."""
        row = self.run(statement, values).fetchone()
        return None if row is None else compile_sql(statement, self.dialect).read(row)

    def change(self, statement: Sql, **values: Any) -> int:
        """Execute a write and return the number of rows affected."""
        return self.run(statement, values).rowcount

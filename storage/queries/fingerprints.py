"""Row fingerprints: salted hashes by which the audit log vouches for stored facts without holding them.

A transaction that changes a covered row logs the fingerprint of the row as it found it (`removed`) and as it left it
(`added`). The fingerprints that were added and never removed must then be exactly those of the rows in the database.
A row that was edited by hand and then changed by Quorate leaves a removal that matches no addition, so a later write
cannot hide an edit.

Each write replaces the row's salt, so erased words cannot be guessed from an earlier fingerprint.
"""

import hashlib
import json
import secrets
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cache, lru_cache
from typing import Any

from sqlalchemy import ClauseElement, Column, Dialect, Text, bindparam, delete, insert, select, type_coerce, update
from sqlalchemy.types import TypeDecorator

from storage import tables as t
from storage.canonical import moment
from storage.columns import Instant
from storage.database.batch_reads import among, listed
from storage.database.connection import Cursor, DbConnection, Sql, build_sql, compile_sql
from storage.queries.coverage import FINGERPRINTED, WORKING_COLUMNS

Row = tuple[Any, ...]
BACKLOG = ""
"""The `source` and `key` of the row that marks a workspace whose earlier rows still need their first fingerprints."""

_table = t.table_of(t.Fingerprints)
_f = _table.c
_this = (_f.team == bindparam("by_team"), _f.source == bindparam("by_source"), _f.key == bindparam("by_key"))
_FIND = select(_f.key, _f.salt, _f.digest).where(
    _f.team == bindparam("team"), _f.source == bindparam("source"), among(_f.key)
)
_ADD = insert(_table).values({column.name: bindparam(column.name) for column in _f}).inline()
_REPLACE = update(_table).where(*_this).values(salt=bindparam("salt"), digest=bindparam("digest"))
DELETE = delete(_table).where(*_this)


class Layout:
    """The covered columns of one table, and how a row of them is identified and hashed."""

    def __init__(self, name: str) -> None:
        self.name, self.table = name, FINGERPRINTED[name]
        covered = [column for column in self.table.c if column.name not in WORKING_COLUMNS.get(name, ())]
        self.names = [column.name for column in covered]
        self.columns = [_as_stored(column) for column in covered]
        self.key_columns = [column for column in self.table.primary_key if column.name != "team"]
        self._key_positions = [self.names.index(column.name) for column in self.key_columns]
        self._defaults = [_default(column) for column in covered]
        same_key = (column == bindparam(column.name) for column in self.table.primary_key)
        self.lock_row = select(*self.columns).where(*same_key).with_for_update(key_share=True)

    def key_values(self, row: Row) -> dict[str, Any]:
        return {self.names[position]: row[position] for position in self._key_positions}

    def key(self, row: Row) -> str:
        return format_key(row[position] for position in self._key_positions)

    def fingerprint(self, row: Row, salt: str) -> str:
        """Hash a row. Columns that hold their default are left out, so adding a column changes no fingerprint."""
        values = {
            name: value
            for name, value, default in zip(self.names, row, self._defaults, strict=True)
            if (None if value is None else str(value)) != default
        }
        content = json.dumps([salt, self.name, values], sort_keys=True, default=_encode)
        return hashlib.sha256(content.encode()).hexdigest()[:32]


layout_of = cache(Layout)


def format_key(values: Iterable[Any]) -> str:
    return "/".join(moment(value) if isinstance(value, datetime) else str(value) for value in values)


def _as_stored(column: Column[Any]) -> Any:
    """Read JSON and enums as their stored text, which does not change when the classes behind them do."""
    is_decoded = isinstance(column.type, TypeDecorator) and not isinstance(column.type, Instant)
    return type_coerce(column, Text()).label(column.name) if is_decoded else column


def _default(column: Column[Any]) -> str | None:
    """Return, as text, the value that existing rows get when a migration adds this column."""
    default = getattr(column.server_default, "arg", None)
    if default is None or isinstance(default, str):
        return default
    return {"true": "True", "false": "False"}.get(str(default), str(default).strip("'"))


def _encode(value: object) -> str:
    if isinstance(value, bytes | memoryview):
        return hashlib.sha256(value).hexdigest()
    return moment(value) if isinstance(value, datetime) else str(value)


def find_salts(link: DbConnection, team: str, table: str, keys: Iterable[str]) -> dict[str, tuple[str, str]]:
    """Return the stored salt and fingerprint of each of these rows that has them, by key."""
    rows = link.rows(_FIND, team=team, source=table, alike=listed(keys))
    return {key: (salt, digest) for key, salt, digest in rows}


def has_backlog(link: DbConnection, team: str) -> bool:
    return bool(find_salts(link, team, BACKLOG, [BACKLOG]))


@dataclass(frozen=True, slots=True)
class _Plan:
    """A write, rewritten to show the rows it changes. `before` is None for an insert that cannot replace a row."""

    before: Sql | None
    write: Sql
    is_delete: bool
    is_upsert: bool


_DIALECTS: dict[str, Dialect] = {}
"""One dialect for each kind of database. Every store has its own, which would have each plan compiled again."""


@lru_cache(maxsize=1024)
def _plan(statement: Sql, dialect: Dialect, layout: Layout) -> _Plan:
    built: Any = build_sql(statement, dialect)
    is_upsert = "DO UPDATE" in compile_sql(statement, dialect).sql
    if built.is_insert:
        before = layout.lock_row if is_upsert else None
    else:
        before = select(*layout.columns).where(built.whereclause).with_for_update(key_share=True)
    write: ClauseElement = built.returning(*layout.columns)
    return _Plan(before, write, built.is_delete, is_upsert)


@dataclass(slots=True)
class _Change:
    """One row as the transaction found it and as it is now. None means that it does not exist."""

    before: Row | None
    after: Row | None
    may_have_raced: bool = False
    """Another PostgreSQL transaction may have created the row between our read and our write."""


@dataclass(frozen=True, slots=True)
class _Written:
    """The cursor that a tracked write returns."""

    rowcount: int

    def fetchone(self) -> None:
        return None

    def fetchall(self) -> list[Any]:
        return []


class RowTracker:
    """Watches one transaction's writes to covered tables, and works out the fingerprints to log."""

    tables = FINGERPRINTED

    def __init__(self, link: DbConnection, team: str) -> None:
        self._link, self._team = link, team
        self._changes: dict[str, dict[str, _Change]] = {}
        self._adopted: set[tuple[str, str]] = set()

    def write(self, table: str, statement: Sql, values: dict[str, Any]) -> Cursor:
        """Execute a write, and remember each row before and after it."""
        layout, dialect = layout_of(table), _DIALECTS.setdefault(self._link.dialect.name, self._link.dialect)
        plan, changes = _plan(statement, dialect, layout), self._changes.setdefault(table, {})
        may_race = self._link.locks_rows and plan.before is not None
        if may_race and plan.is_upsert:
            # A fingerprint that is already there without its row is left from a deletion by hand, not from a race.
            key = format_key(values[column.name] for column in layout.key_columns)
            may_race = not find_salts(self._link, self._team, table, [key])
        for row in self._execute(layout, plan.before, values) if plan.before is not None else ():
            changes.setdefault(layout.key(row), _Change(row, row))
        written = self._execute(layout, plan.write, values)
        for row in written:
            change = changes.setdefault(layout.key(row), _Change(None, None, may_race))
            change.after = None if plan.is_delete else row
        return _Written(len(written))

    def adopt(self, table: str, keys: Sequence[dict[str, Any]]) -> None:
        """Give a first fingerprint to those of these rows that have none."""
        layout, changes = layout_of(table), self._changes.setdefault(table, {})
        for key_values in keys:
            for row in self._execute(layout, layout.lock_row, {"team": self._team, **key_values}):
                changes.setdefault(layout.key(row), _Change(row, row))
                self._adopted.add((table, layout.key(row)))

    def list_changed(self) -> Iterator[tuple[str, dict[str, Any]]]:
        """Yield the table and values of each row that has changed so far, both as it was and as it is."""
        for table, rows in self._changes.items():
            for change in rows.values():
                for row in filter(None, (change.before, change.after)) if change.before != change.after else ():
                    yield table, dict(zip(layout_of(table).names, row, strict=True))

    def finish(self) -> dict[str, dict[str, Any]]:
        """Store the new salts. Return what the log must say about each table that has changed."""
        logged = {}
        for table, rows in sorted(self._changes.items()):
            changes = {
                key: change
                for key, change in rows.items()
                if change.before != change.after or change.may_have_raced or (table, key) in self._adopted
            }
            if changes and (entry := self._record(layout_of(table), changes)):
                logged[table] = entry
        self._changes.clear()
        return logged

    def _record(self, layout: Layout, changes: dict[str, _Change]) -> dict[str, Any]:
        stored = find_salts(self._link, self._team, layout.name, changes)
        added, removed, earlier = [], [], 0
        for key, change in changes.items():
            salt, digest = stored.get(key, ("", ""))
            if salt and change.before is not None and change.before == change.after:
                continue  # Another transaction has adopted the row.
            if change.before is None:
                removed += [digest] if digest and change.may_have_raced else []
            elif not salt and has_backlog(self._link, self._team):
                earlier += 1
            else:
                removed.append(layout.fingerprint(change.before, salt))
            this = {"by_team": self._team, "by_source": layout.name, "by_key": key}
            if change.after is None:
                self._link.change(DELETE, **this)
                continue
            new_salt = secrets.token_hex(16)
            added.append(layout.fingerprint(change.after, new_salt))
            if key in stored:
                self._link.change(_REPLACE, **this, salt=new_salt, digest=added[-1])
            else:
                self._link.change(_ADD, team=self._team, source=layout.name, key=key, salt=new_salt, digest=added[-1])
        entry = {"added": sorted(added), "earlier": earlier, "removed": sorted(removed)}
        return {name: value for name, value in entry.items() if value}

    def _execute(self, layout: Layout, statement: Sql, values: dict[str, Any]) -> list[Row]:
        rows = self._link.execute(compile_sql(statement, self._link.dialect), values).fetchall()
        return compile_sql(layout.lock_row, self._link.dialect).read_all(rows)

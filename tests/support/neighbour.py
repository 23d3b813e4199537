# ruff: noqa: S608 - table and column names come from the product's own metadata
"""A second workspace for the tests of storage and services, with the same names as the tests' own.

Its rows come from a released database, which has rows in every table. They share the tests' committee key and ID,
channel, people, references, request keys and texts, so a statement that forgets the workspace finds them.
"""

import re
import sqlite3
from contextlib import closing
from functools import cache

import psycopg
from sqlalchemy import Boolean, Table

from storage import tables as t
from storage.facts.base import METADATA
from tests.support.open_databases import connect_to_read
from tests.support.storage.acting import BODY, DECISION

NEIGHBOUR = "T0NEIGHBOUR"
"""Sorts before the tests' own workspace, and its rows are older, so an unscoped query returns them first."""
TITLE, TEXT = "Wound clinic at the hub", "That we fund a wound clinic at the hub for a year."
MAX_ROWS = 12
"""Rows kept in each table that no other table refers to. Every test pays for reading them."""
TABLES = tuple(table for table in METADATA.sorted_tables if "team" in table.c)
_PARENTS = {key.column.table.name for table in TABLES for key in table.foreign_keys}
_NEVER = "9000-01-01T00:00:00.000000+00:00"
_OVERRIDES = {
    # Nothing ever falls due, because the periodic jobs rightly work in every workspace.
    t.Heads: {"seen_size": 1_000_000, "look_at": None},
    t.Outbox: {"state": "sent", "ready_at": _NEVER, "leased_until": None},
    t.Practices: {"ends_at": _NEVER},
    t.Decisions: {"closes_at": None, "title": TITLE, "text": TEXT},
    t.Inbox: {"day": 1_000_000, "answer": f'{{"title":"{TITLE}","text":"{TEXT}"}}'},
    t.Translations: {"words": f"{TITLE}. {TEXT}"},
    t.Fingerprints: {"source": "seats", "key": f"{BODY}/lead"},  # in place of the marker of rows without fingerprints
    # Tests of erasure search the whole file for unusual words, and verification codes are made of such words.
    t.Checkpoints: {"words": "one-two-three-four"},
}


def add_neighbour(source_url: str, url: str) -> None:
    """Copy the workspace of a released SQLite database, migrated to today's tables, into an empty database."""
    with closing(_connect(source_url)) as source, closing(_connect(url)) as target:
        renamed = _choose_ids(source, target)
        placeholder = "?" if url.startswith("sqlite") else "%s"
        triggers = _lift_triggers(target)
        for table in TABLES:
            names = ", ".join(f'"{column.name}"' for column in table.c)
            rows = source.execute(f"SELECT {names} FROM {table.name} WHERE team = 'T1'").fetchall()
            rows = [_convert(table, row, renamed) for row in rows]
            if table.name not in _PARENTS:
                rows = sorted(rows, key=lambda row: (DECISION not in row, BODY not in row))[:MAX_ROWS]
            if table is t.table_of(t.PendingUpgrades):  # An upgrade rightly works in every workspace.
                rows = []
            if table is t.table_of(t.Outbox):  # Cleanup works through the numbers, so leave no gap.
                rows = [(number, *row[1:]) for number, row in enumerate(rows, start=1)]
            insert = f"INSERT INTO {table.name} ({names}) VALUES ({', '.join([placeholder] * len(table.c))})"
            target.cursor().executemany(insert, rows)
            if table.autoincrement_column is not None and not url.startswith("sqlite"):
                sequence = f"pg_get_serial_sequence('{table.name}', 'number')"
                target.execute(f"SELECT setval({sequence}, max(number)) FROM {table.name}")
        for trigger in triggers:
            target.execute(trigger)
        target.commit()


def read_neighbour(url: str) -> dict[str, list]:
    """Return the neighbour's rows by table, in no particular order."""
    if not url.startswith("sqlite"):
        with closing(_connect(url)) as connection:
            return dict(connection.execute(_postgres_digests()).fetchall())
    with connect_to_read(url) as connection:
        connection.text_factory = bytes  # Decoding would take as long as reading.
        try:
            return {table.name: connection.execute(_select(table, "*")).fetchall() for table in TABLES}
        finally:
            connection.text_factory = str


def list_changed_tables(before: dict[str, list], after: dict[str, list]) -> list[str]:
    return [name for name, rows in before.items() if rows != after[name] and set(rows) != set(after[name])]


def exclude_neighbour(sql: str, url: str) -> str:
    """Rewrite a test's own SQL so that it neither reads nor changes the neighbour's rows."""
    names, own = {table.name for table in TABLES}, f"team <> '{NEIGHBOUR}'"
    if (target := re.match(r"(?:UPDATE|DELETE FROM) (\w+)", sql)) and target[1] in names:
        outer = [at.start() for at in re.finditer(" WHERE ", sql) if _is_outside_brackets(sql, at.start())]
        sql = f"{sql[: outer[0]]} WHERE {own} AND ({sql[outer[0] + 7 :]})" if outer else f"{sql} WHERE {own}"
    read = sorted(names.intersection(re.findall(r"(?<!DELETE )(?:FROM|JOIN) (\w+)", sql)))
    if not read or not sql.startswith(("SELECT", "INSERT", "UPDATE", "DELETE")):
        return sql
    schema = "main" if url.startswith("sqlite") else "public"
    return f"WITH {', '.join(f'{name} AS (SELECT * FROM {schema}.{name} WHERE {own})' for name in read)} {sql}"


def _is_outside_brackets(sql: str, position: int) -> bool:
    return sql.count("(", 0, position) == sql.count(")", 0, position)


def _select(table: Table, columns: str) -> str:
    return f"SELECT {columns} FROM {table.name} AS kept WHERE team = '{NEIGHBOUR}'"


@cache
def _postgres_digests() -> str:
    return " UNION ALL ".join(f"SELECT '{table.name}', ARRAY({_select(table, 'md5(kept::text)')})" for table in TABLES)


def _connect(url: str):
    return sqlite3.connect(url.removeprefix("sqlite:///")) if url.startswith("sqlite") else psycopg.connect(url)


def _lift_triggers(connection) -> list[str]:
    """Allow what no service may do, such as adding a ballot to a closed vote. Return the SQL that undoes this."""
    if not isinstance(connection, sqlite3.Connection):
        connection.execute("SET LOCAL session_replication_role = replica")
        return []
    triggers = connection.execute("SELECT name, sql FROM sqlite_master WHERE type = 'trigger'").fetchall()
    connection.execute("BEGIN")
    for name, _ in triggers:
        connection.execute(f"DROP TRIGGER {name}")
    return [sql for _, sql in triggers]


def _choose_ids(source, target) -> dict[str, str]:
    """Map the random IDs of the source's database, cluster and first decision to those that the tests use."""
    instance = "SELECT uuid FROM instance"
    return {
        source.execute(instance).fetchone()[0]: target.execute(instance).fetchone()[0],
        source.execute("SELECT id FROM bodies WHERE key = 'cluster'").fetchone()[0]: BODY,
        source.execute("SELECT id FROM decisions WHERE ref = 'cluster-2026-1'").fetchone()[0]: DECISION,
    }


def _convert(table: Table, row: tuple, renamed: dict[str, str]) -> tuple:
    overrides = {"team": NEIGHBOUR, **next((new for kind, new in _OVERRIDES.items() if t.table_of(kind) is table), {})}
    values = []
    for column, stored in zip(table.c, row, strict=True):
        value = overrides.get(column.name, stored)
        if isinstance(value, str):
            for old, new in renamed.items():
                value = value.replace(old, new)
        values.append(bool(value) if isinstance(column.type, Boolean) and value is not None else value)
    return tuple(values)

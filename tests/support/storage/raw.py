# ruff: noqa: S608 - the SQL is the tests' own
"""Run SQL directly, bypassing the store, as anyone with the database's password could."""

import sqlite3
from contextlib import closing

import psycopg

from tests.support.neighbour import exclude_neighbour

REFUSED = (sqlite3.IntegrityError, psycopg.IntegrityError)


def execute(url: str, sql: str) -> list[tuple]:
    """Run one statement in its own transaction, with foreign keys enforced, and return its rows.

    The statement does not affect the neighbouring workspace.
    """
    sql = exclude_neighbour(sql, url)
    if url.startswith("sqlite"):
        with closing(sqlite3.connect(url.removeprefix("sqlite:///"))) as connection, connection:
            connection.execute("PRAGMA foreign_keys = ON")
            return connection.execute(sql).fetchall()
    with psycopg.connect(url) as connection:
        cursor = connection.execute(sql)
        return cursor.fetchall() if cursor.description else []


def count(url: str, table: str) -> int:
    return execute(url, f"SELECT count(*) FROM {table}")[0][0]

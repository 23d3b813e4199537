"""Check that every act that changes a body's data writes to its audit log, which the sweep relies on."""

import re
from contextlib import contextmanager
from typing import Any

from storage.database.connection import DbConnection, compile_sql
from storage.transaction import Transaction
from tests.support.lost_events import ADVICE, is_accounted_for

APART = frozenset(
    {
        *("inbox", "outbox", "heads", "events", "texts", "instance", "counters", "reminders", "fingerprints"),
        *(
            "people",
            "formernames",
            "terms",
            "drafts",
            "notedrafts",
            "announcedstates",
            "recordcorrections",
            "feeds",
            "passes",
            "pendingupgrades",
            "practices",
            "checkpoints",
            "erasing",
        ),
    }
)
"""Tables that are exempt, because they hold nothing that can make a job due or are written with the log.

Practice votes and draft corrections are never logged. `passes` holds the sweep's own requests, and their outcomes are logged.
"""
FROM_TERMS = frozenset({"clause", "duty", "organisation", "zone"})
"""Fields of an event that quote the terms of reference, which are never erased."""
FREE_TEXT = re.compile(r"\s|[^\x00-\x7f]|^[A-Z][a-z]+$|@")
RESULT_CODES = re.compile(r"[\w-]+ (undisputed|disputed \d+( (stands|refused|overtaken|fallen|again))*)")
"""How stored minutes log the state of a decision: fixed codes, joined by spaces."""


def find_free_text(value: Any, field: str = "") -> list[str]:
    """Return the fields of an event's data that hold something other than an ID, a code, a date or a hash."""
    if isinstance(value, dict):
        return [name for key, item in value.items() for name in find_free_text(item, key)]
    if isinstance(value, list | tuple):
        return [name for item in value for name in find_free_text(item, field)]
    if not isinstance(value, str) or field in FROM_TERMS or RESULT_CODES.fullmatch(value):
        return []
    return [field] if FREE_TEXT.search(value) else []


def hold_to_the_log(monkeypatch: Any) -> list[str]:
    """Monitor every later transaction, and return a list to which problems are added.

    A problem is a change to a body's data without an entry in a body's log, an event that holds free text, which
    could never be erased, or one whose loss a restore would neither report nor excuse.
    """
    changed: dict[int, set[str]] = {}
    problems: list[str] = []
    begin, run, finish, rehearse = Transaction.__init__, DbConnection.run, Transaction.finish, Transaction.rehearse

    @contextmanager
    def rehearsing(tx: Any) -> Any:
        before = set(changed.get(id(tx._link), ()))
        with rehearse(tx) as trial:
            yield trial
        changed[id(tx._link)] = before

    def beginning(tx: Any, connection: Any, *args: Any, **kwargs: Any) -> None:
        changed.pop(id(connection), None)  # left by a transaction that was rolled back
        begin(tx, connection, *args, **kwargs)

    def running(connection: Any, statement: Any, values: Any) -> Any:
        table = compile_sql(statement, connection.dialect).changes
        cursor = run(connection, statement, values)
        if table is not None and table not in APART and cursor.rowcount:
            changed.setdefault(id(connection), set()).add(table)
        return cursor

    def finishing(tx: Any, answer: Any) -> None:
        tables = changed.pop(id(tx._link), set())
        ours = type(answer).__module__.startswith("bot.")
        if tables and ours and not any(entry.body for entry in tx._entries):
            problems.append(
                f"{type(answer).__name__} changed {', '.join(sorted(tables))} and left no line in a body's log"
            )
        for entry in tx._entries if ours else ():
            problems.extend(
                f"{entry.type} logs free text in `{name}`: use tx.text" for name in find_free_text(entry.data)
            )
            if not is_accounted_for(entry.type, entry.data, is_of_workspace=not entry.body):
                problems.append(f"{entry.type}: {ADVICE}")
        finish(tx, answer)

    monkeypatch.setattr(Transaction, "__init__", beginning)
    monkeypatch.setattr(DbConnection, "run", running)
    monkeypatch.setattr(Transaction, "finish", finishing)
    monkeypatch.setattr(Transaction, "rehearse", rehearsing)
    return problems

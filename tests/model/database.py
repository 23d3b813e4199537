"""Run Quorate's services synchronously on one in-memory database, which is rolled back for each sequence."""

import json
import sqlite3
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import datetime, timedelta
from itertools import count
from pathlib import Path

from bot.services.consequences import CONSEQUENCES, open_store
from storage.database.batch_reads import BatchReadConnection
from storage.database.group_commit import GroupCommitConnection, QueryCache
from storage.facts import Act
from storage.transaction import Transaction
from tests.support.databases import copy_of, empty_template
from tests.support.deliveries import AT_DEADLINE, assume_delivered
from tests.support.form_mode import build_command

TEAM = "T1"


class Database:
    def __init__(self, now: datetime) -> None:
        self.now = now
        self.on_web: set[str] = set()  # the people without Slack, who act from the web page
        self._connection = sqlite3.connect(":memory:", isolation_level=None, cached_statements=2000)
        with tempfile.TemporaryDirectory() as folder:
            url = copy_of(empty_template("sqlite"), Path(folder))
            store = open_store(url)
            self._dialect = store._engine.database.dialect
            store.dispose()
            with closing(sqlite3.connect(url.removeprefix("sqlite:///"))) as template:
                template.backup(self._connection)
        for pragma in ("foreign_keys = ON", "recursive_triggers = ON", "temp_store = MEMORY"):
            self._connection.execute(f"PRAGMA {pragma}")
        self._known, self._cache, self._requests = {}, QueryCache(), count()

    def save(self) -> None:
        self._connection.execute("SAVEPOINT prepared")
        self._saved_at = self.now

    def restore(self) -> None:
        self._connection.execute("ROLLBACK TO prepared")
        self.now, self._cache = self._saved_at, QueryCache()

    def run(self, service, command_class, by: str, /, **fields):
        """Run a service as one person, a second after the last."""
        self.now += timedelta(seconds=1)
        browser = "B1" if by in self.on_web else ""
        act = Act(team=TEAM, person=by, request=f"r{next(self._requests)}", via="test", browser=browser)
        return self._write(service, build_command(command_class, act=act, **fields))

    def run_job(self, service, command_class, /, **fields):
        """Run a service as the scheduler does."""
        return self._write(service, command_class(act=Act(team=TEAM, person="", request="", via="sweep"), **fields))

    def _write(self, service, command):
        connection = GroupCommitConnection(self._connection, self._dialect, self._known, self._cache)
        if service in AT_DEADLINE:
            assume_delivered(connection)
        tx = Transaction(connection, command.act, lambda _: self.now, writing=True, consequences=CONSEQUENCES)
        response = tx.perform(service, command)
        connection.finish()
        return response

    @contextmanager
    def count_statements(self) -> Iterator[list[str]]:
        """Yield a list that collects the SQL that is run."""
        statements: list[str] = []
        self._connection.set_trace_callback(statements.append)
        try:
            yield statements
        finally:
            self._connection.set_trace_callback(None)

    def list_messages(self) -> list[tuple[str, str, dict]]:
        """Return the kind, recipient and data of each outbox message, oldest first."""
        rows = self._connection.execute('SELECT kind, "to", data FROM outbox ORDER BY number')
        return [(kind, to, json.loads(data)) for kind, to, data in rows]

    def list_message_keys(self) -> list[str]:
        return [key for (key,) in self._connection.execute("SELECT key FROM outbox ORDER BY number")]

    def read(self, person: str = "") -> Transaction:
        """Return a read-only transaction, which is valid until the next service runs."""
        connection = BatchReadConnection(self._connection, self._dialect, self._known)
        return Transaction(
            connection, Act(team=TEAM, person=person, request="", via="test"), lambda _: self.now, writing=False
        )

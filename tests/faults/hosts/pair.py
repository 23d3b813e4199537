"""A PostgreSQL primary and its synchronous standby. A commit completes only when both have it."""

import shutil
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from typing import Self

import psycopg

from tests.support.postgres import PostgresServer

SETTINGS = (
    "synchronous_standby_names = '*'",
    "synchronous_commit = on",
    "wal_log_hints = on",
    "wal_keep_size = '256MB'",
    "max_connections = 40",
    "autovacuum = off",
)


class Server(PostgresServer):
    """A PostgreSQL server that can act as the primary or the standby."""

    def follow(self, other: Server) -> None:
        """Start as the other's standby."""
        (self.data / "standby.signal").touch()
        with (self.data / "postgresql.auto.conf").open("a") as settings:
            settings.write(f"primary_conninfo = 'host={other.folder} user=postgres application_name=follower'\n")
        self.start()


class Pair:
    """A primary and its standby. `url` lists both hosts, so that a client can find the writable one."""

    def __init__(self) -> None:
        self.folder = Path(tempfile.mkdtemp(prefix="quorate-pair-"))
        self.folder.chmod(0o755)
        self.writes, self.follows = (Server(self.folder / name) for name in "ab")
        self.url = f"postgresql://postgres@/postgres?host={self.writes.folder},{self.follows.folder}"

    def __enter__(self) -> Self:
        first, second = self.writes, self.follows
        first.create(*SETTINGS)
        first.start()
        copied = ("-D", str(second.data), "-h", str(first.folder), "-U", "postgres", "-X", "stream", "-c", "fast")
        second.run("pg_basebackup", *copied)
        second.follow(first)
        self.until_both_have_all()
        return self

    def __exit__(self, *_: object) -> None:
        for server in (self.writes, self.follows):
            with suppress(AssertionError):  # it is down already
                server.kill()
        shutil.rmtree(self.folder, ignore_errors=True)

    def fail_over(self) -> None:
        """Kill the primary and promote the standby, then restart the old primary as the new standby."""
        dead, promoted = self.writes, self.follows
        dead.kill()
        promoted.run("pg_ctl", "-w", "-D", str(promoted.data), "promote")
        self.writes, self.follows = promoted, dead
        with psycopg.connect(promoted.url(), autocommit=True) as connection:
            connection.execute("CHECKPOINT")  # so that pg_rewind sees the new timeline
        dead.run("pg_rewind", "-D", str(dead.data), f"--source-server={promoted.url()}")
        dead.follow(promoted)
        self.until_both_have_all()

    def until_both_have_all(self) -> None:
        """Wait until the standby is replicating synchronously."""
        end = time.monotonic() + 60
        with psycopg.connect(self.writes.url(), autocommit=True) as connection:
            while time.monotonic() < end:
                if connection.execute("SELECT 1 FROM pg_stat_replication WHERE sync_state = 'sync'").fetchone():
                    return
                time.sleep(0.02)
        raise AssertionError("nobody follows")

"""A fresh database for each test: a SQLite file, or a database on a PostgreSQL server that lives as long as the run."""

import atexit
import shutil
import subprocess
import tempfile
from functools import cache
from itertools import count
from pathlib import Path
from urllib.parse import urlsplit

import psycopg

from storage.store import Store, create_engine
from storage.transaction import Consequences
from tests.support.postgres import PostgresServer
from tests.support.tiers import forbid_postgres_in_quick_tier

_numbers = count()
_SETTINGS = ("autovacuum = off", "full_page_writes = off", "checkpoint_timeout = '1h'")
"""Turn off maintenance, which would keep the server busy with hundreds of databases that are never opened again."""


def sqlite_url(tmp_path: Path, *, migrated: bool = True) -> str:
    """Create a SQLite database in the test's folder and return its URL."""
    if migrated:
        return copy_of(get_template("sqlite"), tmp_path)
    return f"sqlite:///{tmp_path / f'quorate-{next(_numbers)}.db'}"


def postgres_url(*, migrated: bool = True) -> str:
    """Create a database on this worker's PostgreSQL server and return its URL."""
    forbid_postgres_in_quick_tier()
    if migrated:
        return copy_of(get_template("postgresql"), run_folder())
    return _create(f"t{next(_numbers)}", "template0")


def new_database(kind: str, tmp_path: Path) -> str:
    """Create a migrated database: SQLite if `kind` is "sqlite", otherwise PostgreSQL."""
    return sqlite_url(tmp_path) if kind == "sqlite" else postgres_url()


def copy_of(url: str, tmp_path: Path) -> str:
    """Copy a database, which must not be open, and return the copy's URL."""
    if url.startswith("sqlite"):
        copy = copy_file(Path(url.removeprefix("sqlite:///")), tmp_path)
    else:
        copy = _create(f"t{next(_numbers)}", urlsplit(url).path[1:])
    on_copy(url, copy)
    return copy


def copy_file(source: Path, folder: Path) -> str:
    """Copy a SQLite file and return the copy's URL. `tests/support/open_databases.py` replaces this."""
    return f"sqlite:///{shutil.copy(source, folder / f'quorate-{next(_numbers)}.db')}"


def open_bare_store(url: str, clock=None) -> Store:
    """Return a store in which nothing has consequences. It is for tests of storage alone, whose terms are not real."""
    nothing = Consequences(follow=lambda *_: None, settle=lambda *_: None, announce=lambda *_: None)
    return Store(create_engine(url), clock, nothing)


def kind_of(url: str) -> str:
    return "sqlite" if url.startswith("sqlite") else "postgresql"


def empty_template(kind: str) -> str:
    """Return the URL of a migrated database with no rows. It is only for copying."""
    return f"sqlite:///{_sqlite_template()}" if kind == "sqlite" else _server().url(_postgres_template())


def get_template(kind: str) -> str:
    """Return the database that new ones are copied from. `tests/support/beside_neighbour.py` replaces this."""
    return empty_template(kind)


def on_copy(source: str, copy: str) -> None:
    """Called for each copy. `tests/support/beside_neighbour.py` replaces this."""


@cache
def run_folder() -> Path:
    """Return a temporary folder that is removed when the test run ends."""
    folder = Path(tempfile.mkdtemp(prefix="quorate-tests-"))
    atexit.register(_remove, folder)
    return folder


def _remove(folder: Path) -> None:
    """Remove a folder in a separate process, because an xdist worker is not given time to delete gigabytes."""
    subprocess.Popen(["rm", "-rf", str(folder)], start_new_session=True)


@cache
def _sqlite_template() -> Path:
    path = run_folder() / "template.db"
    store = open_bare_store(f"sqlite:///{path}")
    store.migrate()
    store.dispose()
    return path


@cache
def _server() -> PostgresServer:
    server = PostgresServer()
    atexit.register(_remove, server.folder)
    server.create(*_SETTINGS)
    server.start()
    atexit.register(server.kill)  # an xdist worker is not given time for a clean shutdown
    return server


@cache
def _postgres_template() -> str:
    store = open_bare_store(_create("migrated", "template0"))
    store.migrate()
    store.dispose()
    return "migrated"


def _create(name: str, template: str) -> str:
    forbid_postgres_in_quick_tier()
    with psycopg.connect(_server().url(), autocommit=True) as connection:
        connection.execute(f'CREATE DATABASE "{name}" TEMPLATE "{template}"')
    return _server().url(name)

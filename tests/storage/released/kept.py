"""Restores the databases of released versions, and gives each test its own copy."""

import gzip
from functools import cache
from pathlib import Path

import psycopg

from bot.services.consequences import open_store
from tests.support.databases import copy_of, postgres_url, run_folder

HERE = Path(__file__).parent
SQLITE, POSTGRES = "sqlite.db.gz", "postgresql.sql.gz"
RELEASES = tuple(sorted(path.parent.name for path in HERE.glob(f"*/{SQLITE}")))
EACH = tuple((release, kind) for release in RELEASES for kind in ("sqlite", "postgresql"))


def since(first_release):
    """Return the kept databases of this release and later ones, for business that earlier ones do not hold."""
    return tuple((release, kind) for release, kind in EACH if release >= first_release)


def before(later_release):
    """Return the kept databases of earlier releases, for what an upgrade to this one must repair or add."""
    return tuple((release, kind) for release, kind in EACH if release < later_release)


def opened(release, kind, tmp_path):
    """Return the URL of a fresh copy of the database as that release left it."""
    return copy_of(_restored(release, kind), tmp_path)


def upgraded(release, kind, tmp_path):
    """Return the URL of a fresh copy with today's tables. The migrations run once for all copies."""
    return copy_of(_migrated(release, kind), tmp_path)


@cache
def _migrated(release, kind):
    folder = run_folder() / f"upgraded-{release}-{kind}"
    folder.mkdir()
    url = opened(release, kind, folder)
    store = open_store(url)
    store.migrate()
    store.dispose()
    return url


@cache
def _restored(release, kind):
    if kind == "sqlite":
        path = run_folder() / f"released-{release}.db"
        path.write_bytes(gzip.decompress((HERE / release / SQLITE).read_bytes()))
        return f"sqlite:///{path}"
    url = postgres_url(migrated=False)
    with psycopg.connect(url) as connection:
        connection.execute(gzip.decompress((HERE / release / POSTGRES).read_bytes()))
    return url


def get_bundle(release, body):
    """Return the auditor's file that a release exported for a committee."""
    return HERE / release / f"{body}-evidence.zip"

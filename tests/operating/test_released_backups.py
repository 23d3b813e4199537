"""`quorate restore` restores the files that a release's own `quorate backup` wrote."""

import gzip

import pytest

from tests.storage.released import kept
from tests.support.databases import postgres_url
from tests.support.operating.restoring import Database, quorate

pytestmark = pytest.mark.e2e


def list_votes(database):
    return sorted((row["decision"], row["seat"], row["choice"]) for row in database.rows("ballots"))


@pytest.mark.parametrize(
    ("kind", "name"),
    [("sqlite", "backup.db.gz"), pytest.param("postgresql", "backup.dump.gz", marks=pytest.mark.postgres)],
)
async def test_a_backup_by_0_8_0_replaces_a_lost_database(kind, name, tmp_path):
    url = f"sqlite:///{tmp_path / 'restored.db'}" if kind == "sqlite" else postgres_url(migrated=False)
    restored = Database(url, tmp_path)
    restored.backup.write_bytes(gzip.decompress((kept.HERE / "0169" / name).read_bytes()))
    assert await quorate("restore", restored.backup, "--database", url) == 0
    assert await quorate("verify", "--database", url) == 0
    original = Database(kept.upgraded("0169", kind, tmp_path), tmp_path)
    assert list_votes(restored) == list_votes(original) != []
    assert restored.held_teams()

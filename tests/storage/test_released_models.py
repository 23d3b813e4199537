"""The models that each release's committees adopted are recognised, so that they are offered later changes."""

import json

import pytest

from bot.terms.reading import SHIPPED
from bot.terms.released_models import RELEASED_MODELS, hash_model
from storage.snapshot import open_snapshot
from tests.storage.released import kept


@pytest.mark.parametrize("release", kept.RELEASES)
def test_each_released_model_is_listed(release, tmp_path):
    with open_snapshot(kept.opened(release, "sqlite", tmp_path)) as database:
        stored = {row["sha"]: row for row in database.rows("terms")}
        adopted = {row["key"]: stored[row["terms"]] for row in database.rows("bodies", "key", "terms")}
    hashes = {name: hash_model(json.loads(adopted[name]["words"])["terms"]) for name in SHIPPED}
    assert {name: digest for name, digest in hashes.items() if digest not in RELEASED_MODELS} == {}

import pytest

from storage.proof import phrases


@pytest.fixture(autouse=True)
def derive_codes_quickly(monkeypatch):
    """Verification codes are slow on purpose, and the model compares none."""
    monkeypatch.setattr(phrases, "ROUNDS", 1)

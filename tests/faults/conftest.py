"""Fixtures for the fault tests."""

import pytest

from tests.support.databases import new_database


@pytest.fixture(params=["sqlite", "postgresql"])
def database_url(request, tmp_path):
    """Run the test on each kind of database."""
    return new_database(request.param, tmp_path)

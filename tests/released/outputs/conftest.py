import pytest

from tests.released.outputs import commands, vocabulary


@pytest.fixture(scope="package")
def database(tmp_path_factory):
    return commands.open_database(tmp_path_factory.mktemp("released"))


@pytest.fixture(scope="package")
def briefs(database):
    return vocabulary.read_briefs(database)

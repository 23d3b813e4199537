"""Report each clause row as a test, and check that the generated page is up to date."""

import os

import pytest

from tests.clauses.page import PAGE, written
from tests.clauses.years import CHAPTERS, outcomes, rows

ROWS = [(body, row) for body in CHAPTERS for row in rows(body)]


@pytest.fixture(scope="session")
def shared(tmp_path_factory):
    """Return a directory shared by all pytest-xdist workers in this run."""
    base = tmp_path_factory.getbasetemp()
    return (base.parent if "PYTEST_XDIST_WORKER" in os.environ else base) / "clauses"


@pytest.mark.parametrize(("body", "row"), ROWS, ids=[f"{body} {row.name}" for body, row in ROWS])
def test_the_clause_is_seen_to_happen(body, row, shared):
    failure = outcomes(body, shared)[row.name]
    assert not failure, failure


def test_the_page_lists_them_all():
    assert PAGE.read_text("utf-8") == written(), "python -m tests.clauses"

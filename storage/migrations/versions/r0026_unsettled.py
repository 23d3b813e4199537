"""Index unsettled decisions and each person's votes, so that finding them does not scan every decision."""

import json
from collections.abc import Iterator
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0026"
down_revision = "0025"
branch_labels = None
depends_on = None

_SELECT_CLOSED = "SELECT team, id, terms, outcome FROM decisions WHERE state = 'closed'"
_SELECT_SIGNATURES = "SELECT team, decision, signed FROM signatures ORDER BY number"
_SELECT_RATIFIED = "SELECT team, decision FROM ratifications WHERE NOT waits"
_SELECT_CONFIRMED = "SELECT team, decision FROM steps WHERE kind = 'confirmed'"
_SELECT_IN_DOUBT = (
    "SELECT team, decision FROM denials",
    "SELECT team, decision FROM conflicts WHERE ruling IS NULL",
    "SELECT a.team, a.decision FROM ratifications a JOIN sendings s ON s.team = a.team AND s.meeting = a.meeting",
    "SELECT a.team, a.decision FROM tableddecisions a JOIN sendings s ON s.team = a.team AND s.meeting = a.meeting",
)
"""Queries for decisions that members or a ruling may have changed since closing. The app rechecks these."""


def upgrade() -> None:
    """Mark decisions as settled only where that is certain. The app works out the rest at its next check."""
    op.add_column("decisions", sa.Column("unsettled", sa.Boolean(), nullable=False, server_default=sa.true()))
    connection = op.get_bind()
    settle = sa.text("UPDATE decisions SET unsettled = false WHERE team = :team AND id = :id")
    if settled := [{"team": team, "id": ident} for team, ident in _find_settled(connection)]:
        connection.execute(settle, settled)
    condition = sa.text("unsettled")
    op.create_index(
        "ix_decisions_unsettled", "decisions", ["team", "body"], sqlite_where=condition, postgresql_where=condition
    )
    op.create_index("ix_ballots_team_cast_by", "ballots", ["team", "cast_by"])
    op.create_index("ix_proxies_team_lodged_by", "proxies", ["team", "lodged_by"])


def _find_settled(connection: sa.Connection) -> Iterator[tuple[str, str]]:
    signed = {(team, ident): is_signed for team, ident, is_signed in _fetch_rows(connection, _SELECT_SIGNATURES)}
    completed = {
        "signature": frozenset(key for key, is_signed in signed.items() if is_signed),
        "ratification": frozenset(map(tuple, _fetch_rows(connection, _SELECT_RATIFIED))),
    }
    confirmed = frozenset(map(tuple, _fetch_rows(connection, _SELECT_CONFIRMED)))
    doubtful = frozenset(tuple(row) for query in _SELECT_IN_DOUBT for row in _fetch_rows(connection, query))
    yield from map(tuple, _fetch_rows(connection, "SELECT team, id FROM decisions WHERE state = 'withdrawn'"))
    all_terms = _fetch_rows(connection, "SELECT team, sha, words FROM terms")
    confirming = {
        (team, sha) for team, sha, document in all_terms if json.loads(document).get("terms", {}).get("confirmation")
    }
    for team, ident, terms, outcome in _fetch_rows(connection, _SELECT_CLOSED):
        key = (team, ident)
        answered = all(key in completed.get(step, ()) for step in json.loads(outcome).get("waiting_for", ("",)))
        if key not in doubtful and answered and (key in confirmed or (team, terms) not in confirming):
            yield key


def _fetch_rows(connection: sa.Connection, query: str) -> list[Any]:
    return list(connection.execute(sa.text(query)))

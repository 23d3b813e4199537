"""Add the tables for people who take part by email and a web page."""

from typing import Any

import sqlalchemy as sa
from alembic import op

from storage.columns import Instant

revision = "0076"
down_revision = "0075"
branch_labels = None
depends_on = None


def upgrade() -> None:
    _create(
        "addresses",
        sa.Column("email", sa.String(), nullable=False),
        sa.Column("entered_by", sa.String(), nullable=False),
        sa.Column("entered_at", Instant(), nullable=False),
        sa.Column("both_languages", sa.Boolean(), nullable=False, server_default=sa.true()),
        sa.Column("proven_at", Instant(), nullable=True),
        sa.Column("failing", sa.Boolean(), nullable=False, server_default=sa.false()),
    )
    in_force = sa.text("ended_at IS NULL")
    for name, column in (("uq_addresses_of_a_person", "person"), ("uq_addresses_of_an_email", "email")):
        op.create_index(
            name, "addresses", ["team", column], unique=True, sqlite_where=in_force, postgresql_where=in_force
        )
    _create(
        "browsers",
        sa.Column("digest", sa.String(), nullable=False),
        sa.Column("seal", sa.String(), nullable=False),
        sa.Column("own_device", sa.Boolean(), nullable=False, server_default=sa.false()),
        sa.Column("made_at", Instant(), nullable=False),
        sa.Column("seen_at", Instant(), nullable=False),
    )
    _create(
        "codes",
        sa.Column("purpose", sa.String(), nullable=False),
        sa.Column("lookup", sa.String(), nullable=False),
        sa.Column("digest", sa.String(), nullable=False),
        sa.Column("made_at", Instant(), nullable=False),
        sa.Column("tries", sa.Integer(), nullable=False),
    )
    for table, column in (("browsers", "digest"), ("browsers", "person"), ("codes", "lookup"), ("codes", "person")):
        op.create_index(f"ix_{table}_team_{column}", table, ["team", column])
    op.create_index("ix_outbox_recipient", "outbox", ["to", "id"])


def _create(table: str, *columns: sa.Column[Any]) -> None:
    op.create_table(
        table,
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "person")),
        *columns,
        sa.Column("ended_at", Instant(), nullable=True),
        sa.PrimaryKeyConstraint("team", "id", name=f"pk_{table}"),
    )

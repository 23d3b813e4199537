"""Add requests to change an email address, and links from a Slack account to an existing person."""

import sqlalchemy as sa
from alembic import op

from storage.columns import Instant

revision = "0080"
down_revision = "0079"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "addresschanges",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "person", "body", "email")),
        sa.Column("successor", sa.Text(), nullable=False),
        sa.Column("asked_by", sa.String(), nullable=False),
        sa.Column("asked_at", Instant(), nullable=False),
        sa.Column("asked", sa.String(), nullable=False),
        sa.Column("agreed_by", sa.String(), nullable=False),
        sa.Column("ended_at", Instant(), nullable=True),
        sa.PrimaryKeyConstraint("team", "id", name="pk_addresschanges"),
    )
    op.create_table(
        "accountlinks",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "person", "account")),
        sa.Column("linked_at", Instant(), nullable=False),
        sa.Column("ended_at", Instant(), nullable=True),
        sa.PrimaryKeyConstraint("team", "id", name="pk_accountlinks"),
    )
    in_force = sa.text("ended_at IS NULL")
    for name, column in (("uq_accountlinks_of_a_person", "person"), ("uq_accountlinks_of_an_account", "account")):
        op.create_index(
            name, "accountlinks", ["team", column], unique=True, sqlite_where=in_force, postgresql_where=in_force
        )
    op.add_column("codes", sa.Column("change", sa.String(), nullable=True))

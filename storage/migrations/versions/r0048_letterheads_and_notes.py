"""Add Word letterheads for a body's papers, and translations of notes for the minutes."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0048"
down_revision = "0047"
branch_labels = None
depends_on = None

NAMED = ("team", "id", "body", "name", "given_by")


def upgrade() -> None:
    op.create_table(
        "letterheads",
        *(sa.Column(name, sa.String(), nullable=False) for name in NAMED),
        sa.Column("data", sa.LargeBinary(), nullable=False),
        sa.Column("given_at", MOMENT, nullable=False),
        sa.Column("ended_at", MOMENT, nullable=True),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_letterheads")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_letterheads_team_body")),
    )
    op.create_index(op.f("ix_letterheads_team_body"), "letterheads", ["team", "body"])
    op.add_column("agendaitems", sa.Column("translated", sa.Text(), nullable=True))

"""Add handovers of privileged positions, which need a second person's agreement."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0033"
down_revision = "0032"
branch_labels = None
depends_on = None


def upgrade() -> None:
    short = ("team", "id", "body", "place", "person", "since", "until", "asked_by", "state")
    op.create_table(
        "handovers",
        *(sa.Column(name, sa.String(), nullable=False) for name in short),
        sa.Column("leaves", sa.Boolean(), nullable=False),
        sa.Column("agreed", sa.Text(), nullable=False),
        sa.Column("asked_at", MOMENT, nullable=False),
        sa.Column("answered_by", sa.String(), nullable=True),
        sa.Column("answered_at", MOMENT, nullable=True),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_handovers")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_handovers_team_body")),
        sa.CheckConstraint("state IN ('asked', 'agreed', 'declined')", name=op.f("ck_handovers_state")),
        sa.CheckConstraint("(state = 'asked') = (answered_at IS NULL)", name=op.f("ck_handovers_answered")),
    )
    op.create_index("ix_handovers_team_body", "handovers", ["team", "body"])

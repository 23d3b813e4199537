"""Add members' proposals for votes between meetings."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0034"
down_revision = "0033"
branch_labels = None
depends_on = None

OPEN = "answered_at IS NULL"


def upgrade() -> None:
    op.create_table(
        "proposals",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body")),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("title", "text")),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("amount", "proposed_by")),
        sa.Column("proposed_at", MOMENT, nullable=False),
        sa.Column("decision", sa.String(), nullable=True),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("answered_by", sa.String(), nullable=True),
        sa.Column("answered_at", MOMENT, nullable=True),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_proposals")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_proposals_team_body")),
        sa.ForeignKeyConstraint(
            ["team", "decision"], ["decisions.team", "decisions.id"], name=op.f("fk_proposals_team_decision")
        ),
        sa.CheckConstraint("(answered_at IS NULL) = (answered_by IS NULL)", op.f("ck_proposals_answered")),
    )
    only = sa.text(OPEN)
    op.create_index("ix_proposals_open", "proposals", ["team", "body"], sqlite_where=only, postgresql_where=only)

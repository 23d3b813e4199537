"""Add a body's guidance, and record who was consulted on a decision."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.added_only import keep
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0036"
down_revision = "0035"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("consulted", sa.Text(), nullable=True))
    op.create_table(
        "guidances",
        sa.Column("number", NUMBER, nullable=False, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body")),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("title", "words")),
        sa.Column("entered_by", sa.String(), nullable=False),
        sa.Column("entered_at", MOMENT, nullable=False),
        sa.PrimaryKeyConstraint("number", name=op.f("pk_guidances")),
        sa.UniqueConstraint("team", "id", name=op.f("uq_guidances_team_id")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_guidances_team_body")),
    )
    op.create_index("ix_guidances_team_body", "guidances", ["team", "body"])
    keep("guidances", "team = NEW.team AND id = NEW.id")

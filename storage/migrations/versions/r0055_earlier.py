"""Allow imports of the decisions, meetings, actions, interests and budgets from before a body used Quorate."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0055"
down_revision = "0053"
branch_labels = None
depends_on = None

MARKED = ("meetings", "actionpoints", "interests", "budgets")


def upgrade() -> None:
    for table in MARKED:
        op.add_column(table, sa.Column("earlier", sa.String(), nullable=True))
    op.create_table(
        "earlierdecisions",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body", "earlier", "entered_by")),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("ref", "title", "result")),
        sa.Column("decided_on", sa.Date(), nullable=False),
        sa.Column("amount_pence", NUMBER, nullable=True),
        sa.Column("entered_at", MOMENT, nullable=False),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_earlierdecisions")),
        sa.ForeignKeyConstraint(
            ["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_earlierdecisions_team_body")
        ),
    )
    op.create_index(op.f("ix_earlierdecisions_team_body"), "earlierdecisions", ["team", "body"])

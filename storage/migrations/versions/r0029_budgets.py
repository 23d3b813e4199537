"""Add budgets and the funding of decisions. Existing decisions name no budget."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.added_only import keep
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0029"
down_revision = "0028"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "budgets",
        sa.Column("number", NUMBER, nullable=False, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body")),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("name", "source")),
        *(sa.Column(name, sa.Date(), nullable=False) for name in ("begins", "ends")),
        sa.Column("amount_pence", NUMBER, nullable=False),
        sa.Column("adds_to", sa.String(), nullable=True),
        sa.Column("entered_by", sa.String(), nullable=False),
        sa.Column("entered_at", MOMENT, nullable=False),
        sa.PrimaryKeyConstraint("number", name=op.f("pk_budgets")),
        sa.UniqueConstraint("team", "id", name=op.f("uq_budgets_team_id")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_budgets_team_body")),
        sa.CheckConstraint(
            "amount_pence > 0 OR (adds_to IS NOT NULL AND amount_pence <> 0)", op.f("ck_budgets_amount")
        ),
        sa.CheckConstraint("begins <= ends", op.f("ck_budgets_period")),
    )
    op.create_index("ix_budgets_team_body", "budgets", ["team", "body"])
    op.create_table(
        "fundings",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "decision")),
        sa.Column("budget", sa.String(), nullable=True),
        sa.Column("left_pence", NUMBER, nullable=True),
        sa.Column("project", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("team", "decision", name=op.f("pk_fundings")),
        sa.ForeignKeyConstraint(
            ["team", "decision"], ["decisions.team", "decisions.id"], name=op.f("fk_fundings_team_decision")
        ),
        sa.ForeignKeyConstraint(
            ["team", "budget"], ["budgets.team", "budgets.id"], name=op.f("fk_fundings_team_budget")
        ),
    )
    op.create_index("ix_fundings_team_budget", "fundings", ["team", "budget"])
    keep("budgets", "team = NEW.team AND id = NEW.id")
    keep("fundings", "team = NEW.team AND decision = NEW.decision")

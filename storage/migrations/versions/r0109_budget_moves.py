"""Store moves of spending between budgets, and the budget that a member proposes."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0109"
down_revision = "0108"
branch_labels = None
depends_on = None

_TABLE = "budgetmoves"


def upgrade() -> None:
    op.add_column("proposals", sa.Column("budget", sa.String(), nullable=True))
    op.create_table(
        _TABLE,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body", "decision", "subject")),
        *(sa.Column(name, sa.String(), nullable=True) for name in ("was", "budget")),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("moved_by", sa.String(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        *(
            sa.ForeignKeyConstraint(
                ["team", column], [f"{table}.team", f"{table}.id"], name=op.f(f"fk_{_TABLE}_team_{column}")
            )
            for table, column in (("bodies", "body"), ("decisions", "decision"), ("budgets", "budget"))
        ),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{_TABLE}_team_id")),
    )
    op.create_index(f"ix_{_TABLE}_team_body", _TABLE, ["team", "body"])
    op.create_index(f"ix_{_TABLE}_team_decision", _TABLE, ["team", "decision"])
    added_only.keep(_TABLE, "number = NEW.number OR (team = NEW.team AND id = NEW.id)")

"""Store people's answers on rules that Quorate can't check."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0110"
down_revision = "0109"
branch_labels = None
depends_on = None

_TABLE = "ruleanswers"


def upgrade() -> None:
    op.create_table(
        _TABLE,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "decision", "rule", "verdict")),
        sa.Column("amount_pence", sa.BigInteger(), nullable=True),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("person", sa.String(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.ForeignKeyConstraint(
            ["team", "decision"], ["decisions.team", "decisions.id"], name=op.f(f"fk_{_TABLE}_team_decision")
        ),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{_TABLE}_team_id")),
    )
    op.create_index(f"ix_{_TABLE}_team_decision", _TABLE, ["team", "decision"])
    added_only.keep(_TABLE, "number = NEW.number OR (team = NEW.team AND id = NEW.id)")

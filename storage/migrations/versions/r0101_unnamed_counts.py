"""Store votes at meetings that were recorded as three numbers, without names."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0101"
down_revision = "0100"
branch_labels = None
depends_on = None

_TABLE = "unnamed_counts"


def upgrade() -> None:
    op.create_table(
        _TABLE,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "decision", "recorded_by")),
        sa.Column("at", MOMENT, nullable=False),
        *(sa.Column(name, NUMBER, nullable=False) for name in ("votes_for", "votes_against", "abstentions")),
        sa.Column("seats", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["team", "decision"], ["decisions.team", "decisions.id"], name=op.f(f"fk_{_TABLE}_team_decision")
        ),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{_TABLE}_team_id")),
        sa.CheckConstraint(
            "votes_for >= 0 AND votes_against >= 0 AND abstentions >= 0", name=op.f(f"ck_{_TABLE}_figures")
        ),
    )
    op.create_index(f"ix_{_TABLE}_team_decision", _TABLE, ["team", "decision"])
    added_only.keep(_TABLE, "number = NEW.number OR (team = NEW.team AND id = NEW.id)")

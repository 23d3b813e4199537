"""Store members' comments on a vote."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0115"
down_revision = "0114"
branch_labels = None
depends_on = None

_TABLE = "comments"


def upgrade() -> None:
    op.create_table(
        _TABLE,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "decision", "seat", "person")),
        sa.Column("words", sa.Text(), nullable=False),
        sa.Column("is_confidential", sa.Boolean(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.ForeignKeyConstraint(
            ["team", "decision"], ["decisions.team", "decisions.id"], name=op.f(f"fk_{_TABLE}_team_decision")
        ),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{_TABLE}_team_id")),
    )
    op.create_index(f"ix_{_TABLE}_team_decision", _TABLE, ["team", "decision"])
    added_only.keep(_TABLE, "number = NEW.number OR (team = NEW.team AND id = NEW.id)")

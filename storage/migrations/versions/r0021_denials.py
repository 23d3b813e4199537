"""Let a member whom someone else counted at a meeting say that they were absent or did not agree."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0021"
down_revision = "0020"
branch_labels = None
depends_on = None

TABLE = "denials"
SAME = "number = NEW.number OR (team = NEW.team AND id = NEW.id)"
"""Matches an existing row that SQLite's REPLACE would overwrite."""


def upgrade() -> None:
    short = ("team", "id", "meeting", "decision", "seat", "person", "said")
    op.create_table(
        TABLE,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in short),
        sa.Column("words", sa.Text(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.ForeignKeyConstraint(
            ["team", "meeting"], ["meetings.team", "meetings.id"], name=op.f(f"fk_{TABLE}_team_meeting")
        ),
        sa.ForeignKeyConstraint(
            ["team", "decision"], ["decisions.team", "decisions.id"], name=op.f(f"fk_{TABLE}_team_decision")
        ),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{TABLE}_team_id")),
        sa.CheckConstraint("said IN ('absent', 'agreeing', 'nothing')", name=op.f(f"ck_{TABLE}_said")),
    )
    op.create_index(f"ix_{TABLE}_team_decision", TABLE, ["team", "decision"])
    added_only.keep(TABLE, SAME)

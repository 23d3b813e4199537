"""Record whether a member sent a deputy whom they had not nominated, and who chaired a meeting when."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0020"
down_revision = "0019"
branch_labels = None
depends_on = None

SAME = "number = NEW.number OR (team = NEW.team AND id = NEW.id)"
"""Matches an existing row that SQLite's REPLACE would overwrite."""


def upgrade() -> None:
    """Create both tables with no backfill. Existing votes already record who chaired when they were put."""
    _create_meeting_table(
        "sendings", ("seat", "member", "person", "said_by"), sa.Column("sent", sa.Boolean(), nullable=True)
    )
    _create_meeting_table("chairings", ("seat", "said_by"))


def _create_meeting_table(table: str, names: tuple[str, ...], *columns: sa.Column[bool]) -> None:
    op.create_table(
        table,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "meeting", *names)),
        *columns,
        sa.Column("at", MOMENT, nullable=False),
        sa.ForeignKeyConstraint(
            ["team", "meeting"], ["meetings.team", "meetings.id"], name=op.f(f"fk_{table}_team_meeting")
        ),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{table}_team_id")),
    )
    op.create_index(f"ix_{table}_team_meeting", table, ["team", "meeting"])
    added_only.keep(table, SAME)

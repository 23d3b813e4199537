"""Add invitations to a single item of a meeting's agenda."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0007"
down_revision = "0006"
branch_labels = None
depends_on = None

TABLE = "invitations"
SAME = (
    "number = NEW.number OR (team = NEW.team AND id = NEW.id)"
    " OR (team = NEW.team AND item = NEW.item AND person = NEW.person)"
)
"""Matches an existing row that SQLite's REPLACE would overwrite."""


def upgrade() -> None:
    short = ("team", "id", "meeting", "item", "person", "invited_by")
    op.create_table(
        TABLE,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in short),
        sa.Column("at", MOMENT, nullable=False),
        _reference_table("meeting", "meetings"),
        _reference_table("item", "agendaitems"),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{TABLE}_team_id")),
        sa.UniqueConstraint("team", "item", "person", name=op.f(f"uq_{TABLE}_team_item_person")),
    )
    op.create_index(f"ix_{TABLE}_team_meeting", TABLE, ["team", "meeting"])
    added_only.keep(TABLE, SAME)


def _reference_table(column: str, table: str) -> sa.ForeignKeyConstraint:
    name = op.f(f"fk_{TABLE}_team_{column}")
    return sa.ForeignKeyConstraint(["team", column], [f"{table}.team", f"{table}.id"], name=name)

"""Record an agenda item's presenter, time and renaming, which items are standing items, and unsent changes."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from storage.columns import Instant

revision = "0070"
down_revision = "0069"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("presenter", "standing"):
        op.add_column("agendaitems", sa.Column(name, sa.String(), nullable=False, server_default=""))
    op.add_column("agendaitems", sa.Column("minutes_allowed", sa.Integer(), nullable=True))
    op.add_column("agendaitems", sa.Column("former_titles", sa.Text(), nullable=True))
    op.add_column("agendaitems", sa.Column("renamed_at", Instant(), nullable=True))
    op.add_column("sittings", sa.Column("agenda_edited_at", Instant(), nullable=True))

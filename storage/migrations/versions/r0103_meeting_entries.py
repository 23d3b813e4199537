"""Store notice and minutes that were kept outside Quorate, and a write-up's other entries that need confirming."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0103"
down_revision = "0102"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("sittings", sa.Column("outside_notice", sa.String(), nullable=True))
    op.add_column("sittings", sa.Column("approved_outside_at", MOMENT, nullable=True))
    op.add_column("sittings", sa.Column("approving_meeting_at", MOMENT, nullable=True))
    op.create_table(
        "meetingentries",
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "meeting", "kind", "about")),
        sa.Column("recorded_by", sa.String(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.Column("note", sa.Text(), nullable=False),
        sa.Column("vote", sa.Text(), nullable=True),
        sa.Column("is_correct", sa.Boolean(), nullable=True),
        sa.Column("answered_by", sa.String(), nullable=True),
        sa.Column("answered_at", MOMENT, nullable=True),
        sa.UniqueConstraint("team", "id", name=op.f("uq_meetingentries_team_id")),
        sa.ForeignKeyConstraint(
            ["team", "meeting"], ["meetings.team", "meetings.id"], name=op.f("fk_meetingentries_team_meeting")
        ),
    )
    op.create_index("ix_meetingentries_team_meeting", "meetingentries", ["team", "meeting"])

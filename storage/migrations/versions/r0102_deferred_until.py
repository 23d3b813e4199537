"""Record the day until which an agenda item is deferred, and whether a motion's hands were counted."""

import sqlalchemy as sa
from alembic import op

revision = "0102"
down_revision = "0101"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("deferred_until", sa.String(), nullable=True))
    op.create_index("ix_agendaitems_team_body_deferred_until", "agendaitems", ["team", "body", "deferred_until"])
    op.add_column("tableddecisions", sa.Column("counted", sa.Boolean(), nullable=True))

"""Record a motion's proposer and seconder, and when members were given notice of an agenda item."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0062"
down_revision = "0061"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("tableddecisions", sa.Column("supported_by", sa.Text(), nullable=True))
    op.add_column("agendaitems", sa.Column("notified_at", MOMENT, nullable=True))

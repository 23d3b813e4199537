"""Record when each existing committee was last seen by a release that dated business by its time of entry."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0095"
down_revision = "0094"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("heads", sa.Column("upgraded_at", MOMENT, nullable=True))
    op.execute("UPDATE heads SET upgraded_at = CASE WHEN seen_at > at THEN seen_at ELSE at END WHERE body IS NOT NULL")

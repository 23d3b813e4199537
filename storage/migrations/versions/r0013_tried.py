"""Record when a pending message may first have been delivered, which limits the search for it before a retry."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0013"
down_revision = "0012"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column. Messages that were already attempted have no recorded time, so they use `ready_at`."""
    op.add_column("outbox", sa.Column("tried_at", MOMENT, nullable=True))
    op.execute("UPDATE outbox SET tried_at = ready_at WHERE state = 'pending' AND attempts > 0")

"""Store since when no server has been able to hear Slack."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0144"
down_revision = "0143"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instance", sa.Column("disconnected_at", MOMENT, nullable=True))

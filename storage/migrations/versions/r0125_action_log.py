"""Let an action be changed, removed, or closed at a meeting."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0125"
down_revision = "0124"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("actionpoints", sa.Column("done_meeting", sa.String(), nullable=True))
    op.add_column("actionpoints", sa.Column("changed_at", MOMENT, nullable=True))
    op.add_column("actionpoints", sa.Column("removed_at", MOMENT, nullable=True))

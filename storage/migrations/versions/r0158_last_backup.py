"""Store when the database was last backed up."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0158"
down_revision = "0157"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instance", sa.Column("backed_up_at", MOMENT, nullable=True))

"""Keep when the database was last restored, and whether it has proved to be an older copy."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0168"
down_revision = "0167"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instance", sa.Column("restored_at", MOMENT, nullable=True))
    op.add_column("instance", sa.Column("compared_until", MOMENT, nullable=True))
    op.add_column("instance", sa.Column("is_outdated", sa.Boolean(), nullable=True))
    # Someone who went back to an earlier release restored with it, and their bookmarks are from before that.
    op.execute("UPDATE instance SET restored_at = (SELECT max(at) FROM events WHERE type LIKE 'terminal:restore:%')")

"""Let the Chair extend a vote: store who did, and when."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0112"
down_revision = "0111"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("chair_extended_by", sa.String(), nullable=True))
    op.add_column("decisions", sa.Column("chair_extended_at", MOMENT, nullable=True))

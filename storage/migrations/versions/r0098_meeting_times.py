"""Record when a meeting started and ended, and when an item that it went back to was first finished."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0098"
down_revision = "0097"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("start_time", "end_time"):
        op.add_column("sittings", sa.Column(name, sa.String(), nullable=True))
    op.add_column("agendaitems", sa.Column("first_settled_at", MOMENT, nullable=True))

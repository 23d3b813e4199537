"""Let a member take or give up an office, and keep their membership and cover."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0130"
down_revision = "0129"
branch_labels = None
depends_on = None

COLUMNS = {
    "appointments": ("decision", "outgoing", "moved_to", "member_since", "member_until"),
    "handovers": ("decision", "outgoing"),
    "mandates": ("moved_seat", "moved_holder"),
}


def upgrade() -> None:
    for table, names in COLUMNS.items():
        for name in names:
            op.add_column(table, sa.Column(name, sa.String(), nullable=True))
    op.add_column("appointments", sa.Column("began_at", MOMENT, nullable=True))

"""Keep a missed duty outstanding until someone resolves it, and record whether a reminder shows it as overdue."""

from datetime import UTC, datetime

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0040"
down_revision = "0039"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Apply the rule to existing bodies from now, so that no one is asked about duties missed in past years."""
    op.add_column("bodies", sa.Column("missed_since", MOMENT, nullable=True))
    op.add_column("dutiesdone", sa.Column("needed", sa.Boolean(), nullable=False, server_default=sa.true()))
    op.add_column("toldlines", sa.Column("late", sa.Boolean(), nullable=False, server_default=sa.true()))
    now = datetime.now(UTC)
    written = now if op.get_bind().dialect.name == "postgresql" else now.isoformat(timespec="microseconds")
    op.execute(sa.text("UPDATE bodies SET missed_since = :now").bindparams(now=written))

"""Record downtime during votes, and index the messages that show a decision's status."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0088"
down_revision = "0087"
branch_labels = None
depends_on = None

_SHOWS_STATUS = (
    "kind IN ('urgent-decided', 'matter-told', 'result-notice', 'signature-given', 'ruling-given',"
    " 'ruled-after-close', 'casting-request', 'confirmation-request', 'ratification-notice', 'quorum-warning')"
)


def upgrade() -> None:
    op.add_column("instance", sa.Column("heartbeat_at", MOMENT, nullable=True))
    op.add_column("decisions", sa.Column("downtime_seconds", sa.Integer(), nullable=True))
    only = sa.text(_SHOWS_STATUS)
    op.create_index("ix_outbox_status", "outbox", ["team", "decision"], sqlite_where=only, postgresql_where=only)

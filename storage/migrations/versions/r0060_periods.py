"""Add the discussion period before a vote and the veto period after it."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0060"
down_revision = "0059"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("votes_from", "asked_at", "veto_until", "unopposed_at"):
        op.add_column("decisions", sa.Column(name, MOMENT, nullable=True))

"""Record when a vote was extended for lack of a quorum, and a voter's reason for voting against."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0056"
down_revision = "0055"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("ballots", sa.Column("reason", sa.Text(), nullable=True))
    op.add_column("decisions", sa.Column("extended_at", MOMENT, nullable=True))

"""Record when a decision's organiser reminded non-voters, or replaced it with a corrected decision."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0041"
down_revision = "0040"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("reminded_at", MOMENT, nullable=True))
    op.add_column("decisions", sa.Column("corrected_as", sa.String(), nullable=True))

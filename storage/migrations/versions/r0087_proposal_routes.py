"""Record whether a member's proposal asks for an urgent vote or a meeting."""

import sqlalchemy as sa
from alembic import op

revision = "0087"
down_revision = "0086"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("proposals", sa.Column("route", sa.String(), nullable=True))

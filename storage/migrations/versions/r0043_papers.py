"""Add a decision's papers, which members can read before they vote."""

import sqlalchemy as sa
from alembic import op

revision = "0043"
down_revision = "0042"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("papers", sa.Text(), nullable=True))

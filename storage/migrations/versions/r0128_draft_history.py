"""Keep the terms that a draft started from, and the answers that have changed them."""

import sqlalchemy as sa
from alembic import op

revision = "0128"
down_revision = "0127"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("drafts", sa.Column("history", sa.Text(), nullable=False, server_default="{}"))

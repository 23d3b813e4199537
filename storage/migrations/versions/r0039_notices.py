"""Add each person's notification preference, which defaults to all notifications."""

import sqlalchemy as sa
from alembic import op

revision = "0039"
down_revision = "0038"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("people", sa.Column("notices", sa.String(20), nullable=False, server_default="all"))

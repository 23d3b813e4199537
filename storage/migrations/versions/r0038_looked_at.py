"""Record the information that a meeting considered before a decision."""

import sqlalchemy as sa
from alembic import op

revision = "0038"
down_revision = "0037"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("tableddecisions", sa.Column("looked_at", sa.Text(), nullable=True))

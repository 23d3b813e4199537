"""Record the reply to a correction of draft minutes, and whether the correction was accepted."""

import sqlalchemy as sa
from alembic import op

revision = "0022"
down_revision = "0021"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("corrections", sa.Column("answers", sa.String(), nullable=True))
    op.add_column("corrections", sa.Column("taken", sa.Boolean(), nullable=True))

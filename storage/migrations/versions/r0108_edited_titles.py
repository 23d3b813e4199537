"""Let a decision's title be corrected. The title that was frozen when it opened stays as it is."""

import sqlalchemy as sa
from alembic import op

revision = "0108"
down_revision = "0107"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("title_history", sa.Text(), nullable=True))

"""Let a draft hold a show of hands that has been entered and not yet recorded."""

import sqlalchemy as sa
from alembic import op

revision = "0123"
down_revision = "0122"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("notedrafts", sa.Column("hands", sa.Text(), nullable=True))

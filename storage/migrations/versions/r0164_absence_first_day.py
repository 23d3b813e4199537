"""Keep the first day that was entered for an absence, which can be earlier than its start."""

import sqlalchemy as sa
from alembic import op

revision = "0164"
down_revision = "0163"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("absences", sa.Column("first_day", sa.String(), nullable=True))

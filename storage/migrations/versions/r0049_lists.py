"""Store a pasted list of people in a draft until the user confirms how it was parsed."""

import sqlalchemy as sa
from alembic import op

revision = "0049"
down_revision = "0048"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("drafts", sa.Column("listed", sa.Text(), nullable=True))

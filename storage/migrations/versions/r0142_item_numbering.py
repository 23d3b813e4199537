"""Tell new agenda items from those that keep the numbers and headings that an earlier release gave them."""

import sqlalchemy as sa
from alembic import op

revision = "0142"
down_revision = "0141"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("has_current_numbering", sa.Boolean(), nullable=True))

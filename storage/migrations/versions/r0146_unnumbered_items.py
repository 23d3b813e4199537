"""Let a new agenda item have no number, and give a confidential one a letter instead."""

import sqlalchemy as sa
from alembic import op

revision = "0146"
down_revision = "0145"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("can_be_unnumbered", sa.Boolean(), nullable=True))
    op.add_column("agendaitems", sa.Column("letter", sa.String(), nullable=True))

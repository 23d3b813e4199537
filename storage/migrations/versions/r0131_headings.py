"""Store each sub-item's heading, and the parts that a motion under a heading covers."""

import sqlalchemy as sa
from alembic import op

revision = "0131"
down_revision = "0130"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("heading", sa.String(), nullable=True))
    op.add_column("agendaitems", sa.Column("motion_covers", sa.String(), nullable=True))
    op.add_column("agendaitems", sa.Column("inherits_confidentiality", sa.Boolean(), nullable=True))
    op.add_column("tableddecisions", sa.Column("covers", sa.String(), nullable=True))
    op.add_column("conflicts", sa.Column("part", sa.String(), nullable=True))

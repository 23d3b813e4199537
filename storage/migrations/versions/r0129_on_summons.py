"""Keep the clerk's answer on whether an agenda item was on the summons."""

import sqlalchemy as sa
from alembic import op

revision = "0129"
down_revision = "0128"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("on_summons", sa.Boolean(), nullable=True))

"""Record who left an item off an agenda. For existing items, only the audit log has this."""

import sqlalchemy as sa
from alembic import op

revision = "0025"
down_revision = "0024"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("left_off_by", sa.String(), nullable=True))

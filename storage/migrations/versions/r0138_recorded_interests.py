"""Record who entered an interest for a member in a vote between meetings."""

import sqlalchemy as sa
from alembic import op

revision = "0138"
down_revision = "0137"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for table in ("conflicts", "item_conflicts"):
        op.add_column(table, sa.Column("recorded_by", sa.String(), nullable=True))

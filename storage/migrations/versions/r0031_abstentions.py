"""Let the chair ask a member who declared no interest to abstain."""

import sqlalchemy as sa
from alembic import op

revision = "0031"
down_revision = "0030"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for table in ("conflicts", "item_conflicts"):
        op.add_column(table, sa.Column("raised_by", sa.String(), nullable=True))

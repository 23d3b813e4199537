"""Mark a decision that was reported as spending, and did not meet the conditions for starting as such."""

import sqlalchemy as sa
from alembic import op

revision = "0165"
down_revision = "0164"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("is_out_of_order", sa.Boolean(), nullable=True))

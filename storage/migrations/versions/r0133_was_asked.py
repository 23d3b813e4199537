"""Mark the decisions that continue only the referral which was chosen for them."""

import sqlalchemy as sa
from alembic import op

revision = "0133"
down_revision = "0132"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("was_asked", sa.Boolean(), nullable=True))

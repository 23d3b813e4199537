"""Mark the votes whose papers changed after someone had voted."""

import sqlalchemy as sa
from alembic import op

revision = "0137"
down_revision = "0136"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("has_changed_papers", sa.Boolean(), nullable=True))

"""Let a motion be recorded as spending whose cost was not stated."""

import sqlalchemy as sa
from alembic import op

revision = "0127"
down_revision = "0126"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("lacks_cost", sa.Boolean(), nullable=True))

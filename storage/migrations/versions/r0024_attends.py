"""Let a member say that their deputy was sent only to attend, and not to vote."""

import sqlalchemy as sa
from alembic import op

revision = "0024"
down_revision = "0023"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("sendings", sa.Column("attends", sa.Boolean(), nullable=False, server_default=sa.false()))

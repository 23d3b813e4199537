"""Mark an interest that a restore put back after the last vote on its matter had closed."""

import sqlalchemy as sa
from alembic import op

revision = "0163"
down_revision = "0162"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("conflicts", sa.Column("is_later", sa.Boolean(), nullable=True))

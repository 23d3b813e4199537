"""Store how far the demo's clock has been moved, so that it outlasts a restart."""

import sqlalchemy as sa
from alembic import op

revision = "0160"
down_revision = "0159"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instance", sa.Column("demo_offset", sa.BigInteger(), nullable=True))

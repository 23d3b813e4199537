"""Let the result of a ratification wait for a ruling on a declared interest."""

import sqlalchemy as sa
from alembic import op

revision = "0018"
down_revision = "0017"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("ratifications", sa.Column("waits", sa.Boolean(), nullable=False, server_default=sa.false()))

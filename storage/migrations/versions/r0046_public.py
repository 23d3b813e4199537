"""Record whether a body's decisions and approved minutes may be published."""

import sqlalchemy as sa
from alembic import op

revision = "0046"
down_revision = "0045"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("bodies", sa.Column("public", sa.Boolean(), nullable=False, server_default=sa.false()))

"""Record whether a ballot was cast on the web page."""

import sqlalchemy as sa
from alembic import op

revision = "0078"
down_revision = "0077"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("ballots", sa.Column("on_web", sa.Boolean(), nullable=False, server_default=sa.false()))

"""Store what a member says was true when they object to how a meeting counted them."""

import sqlalchemy as sa
from alembic import op

revision = "0121"
down_revision = "0120"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Earlier objections get no claim, and so keep their meaning."""
    op.add_column("denials", sa.Column("claim", sa.String(), nullable=True))

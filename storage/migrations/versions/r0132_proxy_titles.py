"""Keep the titles on which a proxy vote was given."""

import sqlalchemy as sa
from alembic import op

revision = "0132"
down_revision = "0131"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("proxyinstructions", sa.Column("titles", sa.Text(), nullable=True))

"""Store where a PostgreSQL database was last in use, so that a backup of it can be recognised."""

import sqlalchemy as sa
from alembic import op

revision = "0152"
down_revision = "0151"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instance", sa.Column("location", sa.String(), nullable=True))

"""Record that a motion did not count an unconfirmed deputy. Earlier rows have no value, so closed results stand."""

import sqlalchemy as sa
from alembic import op

revision = "0093"
down_revision = "0092"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("nominations", sa.Column("left_out", sa.Boolean(), nullable=True))

"""Record that a deputy had voted when their cover ended. Earlier rows have no value, so closed results stand."""

import sqlalchemy as sa
from alembic import op

revision = "0092"
down_revision = "0091"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("nominations", sa.Column("had_voted", sa.Boolean(), nullable=True))

"""Record the check of a deputy's email address."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0091"
down_revision = "0090"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("addresses", sa.Column("check_from", MOMENT, nullable=True))
    op.add_column("addresses", sa.Column("refused_by", sa.String(), nullable=True))

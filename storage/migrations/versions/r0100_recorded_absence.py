"""Record which officer said that a member was never at a meeting, after a decision had counted them."""

import sqlalchemy as sa
from alembic import op

revision = "0100"
down_revision = "0099"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("denials", sa.Column("recorded_by", sa.String(), nullable=True))

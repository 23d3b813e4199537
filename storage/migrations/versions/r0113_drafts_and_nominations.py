"""Store the rest of a drafted vote or meeting, and a Chair's nomination that someone else recorded."""

import sqlalchemy as sa
from alembic import op

revision = "0113"
down_revision = "0112"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("proposals", sa.Column("form", sa.Text(), nullable=True))
    op.add_column("sendings", sa.Column("stand_in", sa.String(), nullable=True))

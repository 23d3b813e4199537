"""Store the member who stands in for the Chair on a vote between meetings."""

import sqlalchemy as sa
from alembic import op

revision = "0140"
down_revision = "0139"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("stand_in", sa.String(), nullable=True))
    op.add_column("decisions", sa.Column("stand_in_seat", sa.String(), nullable=True))

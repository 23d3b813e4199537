"""Record the departures that were entered after a decision had closed, with an earlier date."""

import sqlalchemy as sa
from alembic import op

revision = "0170"
down_revision = "0169"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("later_departures", sa.Text(), nullable=True))

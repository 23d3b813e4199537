"""Record the late departures that affect a decision, and the seat in which a new officer took part in it."""

import sqlalchemy as sa
from alembic import op

revision = "0151"
down_revision = "0150"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("departures", "new_officers"):
        op.add_column("decisions", sa.Column(name, sa.Text(), nullable=True))

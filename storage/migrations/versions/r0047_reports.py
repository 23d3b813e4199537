"""Store the sender's own text in a report to the parent body separately, so that it can prefill the next report."""

import sqlalchemy as sa
from alembic import op

revision = "0047"
down_revision = "0046"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("own", "attention", "concern"):
        op.add_column("sentups", sa.Column(name, sa.Text(), nullable=True))

"""Let a row of budgets correct an imported budget, because the table is only ever added to."""

import sqlalchemy as sa
from alembic import op

revision = "0075"
down_revision = "0074"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("budgets", sa.Column("corrects", sa.String(), nullable=True))

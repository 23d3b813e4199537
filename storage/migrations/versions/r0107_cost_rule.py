"""Record the amounts that choose a decision's rule, and who confirmed a cost that differs from its text."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import NUMBER

revision = "0107"
down_revision = "0106"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("replaced_pence", "reported_pence", "named_pence"):
        op.add_column("decisions", sa.Column(name, NUMBER, nullable=True))
    op.add_column("decisions", sa.Column("cost_confirmed_by", sa.String(), nullable=True))

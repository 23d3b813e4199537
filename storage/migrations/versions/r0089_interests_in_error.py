"""Record that an interest was declared in error, and index the requests for rulings."""

import sqlalchemy as sa
from alembic import op

revision = "0089"
down_revision = "0088"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for table in ("conflicts", "item_conflicts"):
        op.add_column(table, sa.Column("in_error", sa.String(20), nullable=True))
    only = sa.text("kind IN ('conflict-ruling', 'item-ruling')")
    op.create_index("ix_outbox_rulings", "outbox", ["team", "body"], sqlite_where=only, postgresql_where=only)

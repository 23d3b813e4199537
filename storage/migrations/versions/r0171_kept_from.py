"""Record who must not read a confidential agenda item or decision."""

import sqlalchemy as sa
from alembic import op

revision = "0171"
down_revision = "0170"
branch_labels = None
depends_on = None


def upgrade() -> None:
    has_list = sa.text("kept_from IS NOT NULL")
    for table in ("agendaitems", "decisions"):
        op.add_column(table, sa.Column("kept_from", sa.String(), nullable=True))
        op.create_index(f"ix_{table}_kept", table, ["team", "body"], sqlite_where=has_list, postgresql_where=has_list)

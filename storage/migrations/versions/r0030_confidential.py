"""Let an agenda item or a decision be confidential to the members, with a reason."""

import sqlalchemy as sa
from alembic import op

revision = "0030"
down_revision = "0029"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for table in ("agendaitems", "decisions"):
        op.add_column(table, sa.Column("confidential", sa.Text(), nullable=True))

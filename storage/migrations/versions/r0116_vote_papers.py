"""Let a vote, and a proposal for one, have uploaded papers."""

import sqlalchemy as sa
from alembic import op

revision = "0116"
down_revision = "0115"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("uploads", sa.String(), nullable=True))
    op.add_column("proposals", sa.Column("uploads", sa.String(), nullable=True))
    op.add_column("uploads", sa.Column("decision", sa.String(), nullable=True))

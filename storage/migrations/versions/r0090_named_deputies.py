"""Tell a named deputy from cover for an absence. Existing standing deputies keep their meaning."""

import sqlalchemy as sa
from alembic import op

revision = "0090"
down_revision = "0089"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("only_when_away", "presumed", "change_offered"):
        op.add_column("mandates", sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("mandates", sa.Column("recorded_by", sa.String(), nullable=True))

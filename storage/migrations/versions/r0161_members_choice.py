"""Mark the cover for which the members named the Chair's deputy."""

import sqlalchemy as sa
from alembic import op

revision = "0161"
down_revision = "0160"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("mandates", sa.Column("by_members", sa.Boolean(), nullable=True))

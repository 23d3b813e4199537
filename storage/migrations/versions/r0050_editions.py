"""Record the edition of the counting rules under which each decision opened. Existing decisions get edition 1."""

import sqlalchemy as sa
from alembic import op

revision = "0050"
down_revision = "0049"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("decisions", sa.Column("edition", sa.Integer(), nullable=False, server_default="1"))

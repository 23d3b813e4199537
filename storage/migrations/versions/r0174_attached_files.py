"""Record whether a committee has its papers and minutes attached to emails."""

import sqlalchemy as sa
from alembic import op

revision = "0174"
down_revision = "0173"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("bodies", sa.Column("attaches_files", sa.Boolean(), nullable=False, server_default=sa.false()))

"""Keep each approver's first attempt at a draft's worked examples."""

import sqlalchemy as sa
from alembic import op

revision = "0085"
down_revision = "0084"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("drafts", sa.Column("first_attempts", sa.Text(), nullable=False, server_default="{}"))

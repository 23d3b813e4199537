"""Keep the answers about who has a vote in a draft's list of members."""

import sqlalchemy as sa
from alembic import op

revision = "0156"
down_revision = "0155"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("drafts", sa.Column("list_answers", sa.Text(), nullable=False, server_default="{}"))

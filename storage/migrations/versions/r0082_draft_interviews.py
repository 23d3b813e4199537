"""Keep an interview in progress with its draft."""

import sqlalchemy as sa
from alembic import op

revision = "0082"
down_revision = "0081"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("drafts", sa.Column("interview", sa.Text(), nullable=False, server_default="{}"))
    op.add_column("drafts", sa.Column("interview_digest", sa.String(), nullable=True))

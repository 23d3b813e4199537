"""Record the day of each stored response in the inbox, so that old responses can be deleted."""

import time

import sqlalchemy as sa
from alembic import op

revision = "0053"
down_revision = "0052"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("inbox", sa.Column("day", sa.Integer(), nullable=False, server_default="0"))
    op.execute(f"UPDATE inbox SET day = {int(time.time()) // 86_400}")  # noqa: S608  a number
    op.create_index("ix_inbox_day", "inbox", ["day"])

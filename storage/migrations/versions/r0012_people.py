"""Add start dates and a channel language to drafts, and index the messages that ask for a response."""

import sqlalchemy as sa
from alembic import op

revision = "0012"
down_revision = "0011"
branch_labels = None
depends_on = None

ASKING = (
    "kind IN ('reminder', 'vote-asked', 'nudge', 'interest-suggestion', 'card-direct', 'consensus-receipt',"
    " 'concern-raised', 'statement-receipt', 'proxy-reminder')"
)
"""Matches the messages about a decision that are re-rendered once their request has been dealt with."""


def upgrade() -> None:
    """Default existing drafts to English, with appointments that start on the day of activation."""
    op.add_column("drafts", sa.Column("language", sa.String(), nullable=False, server_default="en"))
    op.add_column("drafts", sa.Column("since", sa.Text(), nullable=False, server_default="{}"))
    asking = sa.text(ASKING)
    op.create_index("ix_outbox_asking", "outbox", ["team", "decision"], sqlite_where=asking, postgresql_where=asking)

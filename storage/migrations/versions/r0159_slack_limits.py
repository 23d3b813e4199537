"""Count the use of Slack's rate limits in the database, so that all processes share them."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0159"
down_revision = "0158"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "editcounts",
        sa.Column("team", sa.String(), nullable=False),
        sa.Column("recent", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("team", name=op.f("pk_editcounts")),
    )
    op.create_table(
        "sendrate",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("full_at", MOMENT, nullable=False),
        sa.CheckConstraint("id = 1", name=op.f("ck_sendrate_single")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_sendrate")),
    )

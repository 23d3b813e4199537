"""Keep who entered a ruling that was not given in Quorate, and what that entry did."""

import sqlalchemy as sa
from alembic import op

revision = "0141"
down_revision = "0140"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("matterrulings", sa.Column("recorded_by", sa.String(), nullable=True))
    op.add_column("matterrulings", sa.Column("lifted", sa.String(20), nullable=True))
    op.add_column("matterrulings", sa.Column("is_mistake", sa.Boolean(), nullable=True))
    op.create_index(op.f("ix_matterrulings_team_interest"), "matterrulings", ["team", "interest"])

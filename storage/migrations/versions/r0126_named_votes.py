"""Let a meeting list its recorded votes, whose names are shown to everyone who may read them."""

import sqlalchemy as sa
from alembic import op

revision = "0126"
down_revision = "0125"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("sittings", sa.Column("named_votes", sa.String(), nullable=True))

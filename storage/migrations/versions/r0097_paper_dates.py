"""Record when an item's links were added and its papers withdrawn. Earlier links stay undated."""

import sqlalchemy as sa
from alembic import op

revision = "0097"
down_revision = "0096"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("link_dates", "papers_withdrawn"):
        op.add_column("agendaitems", sa.Column(name, sa.String(), nullable=True))

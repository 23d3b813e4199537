"""Record how far a meeting has got with an item, and a motion that has been put but not yet decided on."""

import sqlalchemy as sa
from alembic import op

revision = "0074"
down_revision = "0073"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("progress", sa.String(), nullable=False, server_default=""))
    for name in ("motion_text", "motion_cost"):
        op.add_column("agendaitems", sa.Column(name, sa.Text(), nullable=True))

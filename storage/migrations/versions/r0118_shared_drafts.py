"""Let a draft of notes hold a motion, and be saved by someone else while its author is still typing."""

import sqlalchemy as sa
from alembic import op

revision = "0118"
down_revision = "0117"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("saved", "motion_text", "motion_cost"):
        op.add_column("notedrafts", sa.Column(name, sa.Text(), nullable=True))

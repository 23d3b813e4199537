"""Link an agenda item to the task that it is for, and mark the terms whose reminders are sent on their own days."""

import sqlalchemy as sa
from alembic import op

revision = "0162"
down_revision = "0161"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("task", sa.String(), nullable=True))
    op.add_column("versions", sa.Column("has_exact_reminders", sa.Boolean(), nullable=True))

"""Add an index for finding the newest decisions of many bodies without reading older decisions."""

from alembic import op

revision = "0061"
down_revision = "0060"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_index("ix_decisions_newest", "decisions", ["team", "body", "state", "opened_at", "id"])

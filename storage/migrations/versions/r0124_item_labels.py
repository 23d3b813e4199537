"""Keep the number that was typed for an agenda item, and a meeting's name and opening words."""

import sqlalchemy as sa
from alembic import op

revision = "0124"
down_revision = "0123"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("label", sa.String(), nullable=True))
    op.add_column("sittings", sa.Column("name", sa.Text(), nullable=True))
    op.add_column("sittings", sa.Column("opening_words", sa.Text(), nullable=True))

"""Record which typed lines stand for an agenda item that Quorate added."""

import sqlalchemy as sa
from alembic import op

revision = "0173"
down_revision = "0172"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("line_titles", sa.Text(), nullable=True))

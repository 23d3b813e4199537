"""Record the item that takes ratifications and chair's actions, and the due business that a meeting did not take."""

import sqlalchemy as sa
from alembic import op

revision = "0175"
down_revision = "0174"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("agendaitems", sa.Column("takes_decisions", sa.Boolean(), nullable=True))
    op.add_column("sittings", sa.Column("not_taken", sa.String(), nullable=True))

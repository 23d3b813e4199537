"""Record whose lack of authority deferred an item that had no vote, and who entered that."""

import sqlalchemy as sa
from alembic import op

revision = "0147"
down_revision = "0146"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name in ("authority_seat", "authority_person", "authority_recorded_by"):
        op.add_column("agendaitems", sa.Column(name, sa.String(), nullable=True))

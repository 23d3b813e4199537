"""Let an action record an absent partner's commitment, based on the position that it wrote beforehand."""

import sqlalchemy as sa
from alembic import op

revision = "0028"
down_revision = "0027"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("actionpoints", sa.Column("position", sa.String(), nullable=True))

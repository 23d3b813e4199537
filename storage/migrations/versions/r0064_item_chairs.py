"""Record the agenda item for which the chair of a meeting is handed over."""

import sqlalchemy as sa
from alembic import op

revision = "0064"
down_revision = "0063"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("chairings", sa.Column("item", sa.String(), nullable=True))

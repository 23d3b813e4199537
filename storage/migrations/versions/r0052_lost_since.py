"""Let an audit log be frozen until someone accepts that its latest entries are lost."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0052"
down_revision = "0051"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("heads", sa.Column("lost_since", MOMENT, nullable=True))

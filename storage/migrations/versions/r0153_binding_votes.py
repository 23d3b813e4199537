"""Mark the instructed votes that outlast their proxy and outrank a deputy. Earlier rows keep their meaning."""

import sqlalchemy as sa
from alembic import op

revision = "0153"
down_revision = "0152"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("mandates", sa.Column("keeps_votes", sa.Boolean(), nullable=True))
    op.add_column("proxies", sa.Column("is_binding", sa.Boolean(), nullable=True))

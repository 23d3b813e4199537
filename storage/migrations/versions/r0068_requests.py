"""Index the requests whose first sending starts a deadline."""

import sqlalchemy as sa
from alembic import op

revision = "0068"
down_revision = "0067"
branch_labels = None
depends_on = None


def upgrade() -> None:
    only = sa.text("kind IN ('signature-request', 'casting-request', 'confirmation-request')")
    op.create_index("ix_outbox_requests", "outbox", ["team", "decision"], sqlite_where=only, postgresql_where=only)

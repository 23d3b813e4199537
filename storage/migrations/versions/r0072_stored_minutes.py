"""Index the events that list the hashes of stored minutes, so that reading minutes does not scan the audit log."""

import sqlalchemy as sa
from alembic import op

revision = "0072"
down_revision = "0071"
branch_labels = None
depends_on = None


def upgrade() -> None:
    condition = sa.text("type = 'record:minutes:stored'")
    columns = ["team", "origin", "type", "seq"]
    op.create_index("ix_events_minutes_stored", "events", columns, sqlite_where=condition, postgresql_where=condition)

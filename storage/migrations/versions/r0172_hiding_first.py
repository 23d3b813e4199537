"""Send the edits that hide words first, and recall the confidential files that earlier releases left in Slack."""

import sqlalchemy as sa
from alembic import op

revision = "0172"
down_revision = "0171"
branch_labels = None
depends_on = None

RECALL_EARLIER = """
    INSERT INTO pendingupgrades (team, step, subject)
    SELECT DISTINCT team, 'files', body FROM outbox WHERE kind = 'file' AND body IS NOT NULL
"""


def upgrade() -> None:
    op.add_column("outbox", sa.Column("turn", sa.Integer(), nullable=False, server_default="2"))
    op.execute("UPDATE outbox SET turn = 0 WHERE state = 'pending' AND data LIKE '%$erased%'")
    op.drop_index("ix_outbox_redraws", "outbox")
    only = sa.text("state = 'pending' AND redraw > 0")
    columns = ["turn", "redraw", "ready_at", "number"]
    op.create_index("ix_outbox_redraws", "outbox", columns, sqlite_where=only, postgresql_where=only)
    op.execute(RECALL_EARLIER)

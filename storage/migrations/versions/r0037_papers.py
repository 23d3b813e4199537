"""Record when a meeting's agenda and papers were sent."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0037"
down_revision = "0036"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Add the column, and treat existing papers as sent when their agenda was agreed."""
    op.add_column("sittings", sa.Column("papers_sent_at", MOMENT, nullable=True))
    op.execute("UPDATE sittings SET papers_sent_at = agenda_agreed_at")

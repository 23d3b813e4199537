"""Record when a notice was delivered, so that the period it gives can start then."""

from datetime import UTC, datetime

import sqlalchemy as sa
from alembic import op

from storage.columns import Instant
from storage.migrations.first.columns import MOMENT

revision = "0079"
down_revision = "0078"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("outbox", sa.Column("delivered_at", MOMENT, nullable=True))
    # It is not known when earlier notices arrived, so their period starts now.
    statement = sa.text("UPDATE outbox SET delivered_at = :now WHERE kind = 'publication-notice' AND sent_ts <> ''")
    op.execute(statement.bindparams(sa.bindparam("now", datetime.now(UTC), type_=Instant())))

"""Record when a request was delivered and the downtime since, also for those that a running period depends on."""

from datetime import UTC, datetime

import sqlalchemy as sa
from alembic import op

from storage.columns import Instant
from storage.migrations.first.columns import MOMENT

revision = "0148"
down_revision = "0147"
branch_labels = None
depends_on = None

_SELECT_SENT = sa.text(
    "SELECT o.number, o.sent_ts, o.ready_at, d.state, d.downtime_seconds FROM decisions d "
    "JOIN outbox o ON o.team = d.team AND o.decision = d.id "
    "WHERE (d.state = 'open' OR (d.veto_until IS NOT NULL AND d.unopposed_at IS NULL)) "
    "AND o.kind IN ('card', 'card-direct', 'matter-told', 'reminder', 'vote-asked', 'signature-request') "
    "AND (o.sent_ts <> '' OR o.state = 'sent')"
).columns(ready_at=Instant())
_DATE_DELIVERY = sa.text(
    "UPDATE outbox SET asked_at = :at, downtime_seconds = :seconds WHERE number = :number"
).bindparams(sa.bindparam("at", type_=Instant()))


def upgrade() -> None:
    op.add_column("outbox", sa.Column("asked_at", MOMENT, nullable=True))
    op.add_column("outbox", sa.Column("downtime_seconds", sa.Integer(), nullable=True))
    connection = op.get_bind()
    for number, sent_ts, ready_at, state, seconds in connection.execute(_SELECT_SENT).all():
        # Both Slack's timestamp and an email's are the time of sending. A message that was not needed has neither.
        at = datetime.fromtimestamp(float(sent_ts), UTC) if sent_ts else ready_at
        connection.execute(
            _DATE_DELIVERY, {"number": number, "at": at, "seconds": seconds if state == "open" else None}
        )

"""Tell those who chose to get every notification from those who never chose. Only the audit log knew."""

import json

import sqlalchemy as sa
from alembic import op

revision = "0119"
down_revision = "0118"
branch_labels = None
depends_on = None

_CHOICES = sa.text("SELECT team, bytes FROM events WHERE type = 'slack:person:notices'")
_MARK = sa.text("UPDATE people SET has_chosen_notices = :chosen WHERE team = :team AND id = :person")


def upgrade() -> None:
    op.add_column("people", sa.Column("has_chosen_notices", sa.Boolean(), nullable=False, server_default=sa.false()))
    connection = op.get_bind()
    for team, event in connection.execute(_CHOICES).all():
        connection.execute(_MARK, {"chosen": True, "team": team, "person": json.loads(bytes(event))["data"]["person"]})

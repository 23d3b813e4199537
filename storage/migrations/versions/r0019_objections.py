"""Let an objection to a recorded vote be withdrawn, and link a decision to the ended decision that it reopens."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0019"
down_revision = "0018"
branch_labels = None
depends_on = None

_CANNOT_WITHDRAW = "(OLD.withdrawn_at IS NOT NULL OR OLD.objected_at IS NULL)"
STAYS = {
    "recorded_votes": (
        f"NEW.withdrawn_at IS DISTINCT FROM OLD.withdrawn_at AND {_CANNOT_WITHDRAW}",
        "an objection is withdrawn once",
    ),
    "decisions": ("NEW.again_of IS DISTINCT FROM OLD.again_of", "decisions: that is frozen"),
}


def upgrade() -> None:
    """Add the columns with no backfill. For existing decisions, only the audit log has the link."""
    op.add_column("recorded_votes", sa.Column("withdrawn_at", MOMENT, nullable=True))
    op.add_column("decisions", sa.Column("again_of", sa.String(), nullable=True))
    op.create_index("ix_decisions_team_again_of", "decisions", ["team", "again_of"])
    sqlite = op.get_bind().dialect.name == "sqlite"
    for table, (condition, message) in STAYS.items():
        trigger = f"CREATE TRIGGER {table}_update_again BEFORE UPDATE ON {table}"
        if sqlite:
            when = condition.replace("IS DISTINCT FROM", "IS NOT")
            op.execute(f"{trigger} WHEN {when} BEGIN SELECT RAISE(ABORT, '{message}'); END")
        else:
            op.execute(f"{trigger} FOR EACH ROW WHEN ({condition}) EXECUTE FUNCTION refuse('{message}')")

"""Let a member object again to a recorded vote after withdrawing an objection."""

from alembic import op

revision = "0122"
down_revision = "0121"
branch_labels = None
depends_on = None

_IS_RENEWED = (
    "OLD.withdrawn_at IS NOT NULL AND OLD.overruled_by IS NULL"
    " AND NEW.withdrawn_at IS NULL AND NEW.objected_at IS NOT NULL"
)
_CANNOT_WITHDRAW = "(OLD.withdrawn_at IS NOT NULL OR OLD.objected_at IS NULL)"
_TRIGGERS = {
    "recorded_votes_update_7": (
        "OLD.objected_at IS NOT NULL AND NEW.objected_at IS DISTINCT FROM OLD.objected_at",
        "recorded_votes: what ended stays ended",
    ),
    "recorded_votes_update_again": (
        f"NEW.withdrawn_at IS DISTINCT FROM OLD.withdrawn_at AND {_CANNOT_WITHDRAW}",
        "an objection is withdrawn once",
    ),
}


def upgrade() -> None:
    """Give both triggers that one exception. An objection that a meeting overruled stays ended."""
    is_sqlite = op.get_bind().dialect.name == "sqlite"
    for name, (refused, message) in _TRIGGERS.items():
        trigger = f"CREATE TRIGGER {name} BEFORE UPDATE ON recorded_votes"
        condition = f"{refused} AND NOT ({_IS_RENEWED})"
        if is_sqlite:
            when = condition.replace("IS DISTINCT FROM", "IS NOT")
            op.execute(f"DROP TRIGGER {name}")
            op.execute(f"{trigger} WHEN {when} BEGIN SELECT RAISE(ABORT, '{message}'); END")
        else:
            op.execute(f"DROP TRIGGER {name} ON recorded_votes")
            op.execute(f"{trigger} FOR EACH ROW WHEN ({condition}) EXECUTE FUNCTION refuse('{message}')")

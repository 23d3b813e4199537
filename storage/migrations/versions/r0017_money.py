"""Store the class that applies to a decision after a member says that it commits money. It can be set once."""

import sqlalchemy as sa
from alembic import op

revision = "0017"
down_revision = "0016"
branch_labels = None
depends_on = None

STEPS = "kind IN ('vote', 'casting', 'confirmed', 'money')"
JUDGED_ANEW = (
    "NEW.money_class IS DISTINCT FROM OLD.money_class AND (OLD.money_class IS NOT NULL OR OLD.state <> 'open')"
)
ASKING = (
    "kind IN ('reminder', 'vote-asked', 'nudge', 'interest-suggestion', 'card-direct', 'consensus-receipt',"
    " 'concern-raised', 'statement-receipt', 'proxy-reminder', 'rule-changed')"
)
"""Matches the messages about a decision that are re-rendered once their request has been dealt with."""
WORDS = "decisions: what judges it stays"


def upgrade() -> None:
    op.add_column("decisions", sa.Column("money_class", sa.String(), nullable=True))
    sqlite = op.get_bind().dialect.name == "sqlite"
    _allow_steps(sqlite=sqlite)
    asking = sa.text(ASKING)
    op.drop_index("ix_outbox_asking", "outbox")
    op.create_index("ix_outbox_asking", "outbox", ["team", "decision"], sqlite_where=asking, postgresql_where=asking)
    if sqlite:
        condition = JUDGED_ANEW.replace("IS DISTINCT FROM", "IS NOT")
        op.execute(
            f"CREATE TRIGGER decisions_update_money BEFORE UPDATE ON decisions WHEN {condition}"
            f" BEGIN SELECT RAISE(ABORT, '{WORDS}'); END"
        )
    else:
        op.execute(
            f"CREATE TRIGGER decisions_update_money BEFORE UPDATE ON decisions FOR EACH ROW WHEN ({JUDGED_ANEW})"
            f" EXECUTE FUNCTION refuse('{WORDS}')"
        )


def _allow_steps(*, sqlite: bool) -> None:
    """Allow the `money` step. SQLite rebuilds the table for this, so its triggers are recreated."""
    triggers: list[str] = []
    if sqlite:
        query = sa.text("SELECT sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = 'steps'")
        triggers += op.get_bind().execute(query).scalars()
    name = op.f("ck_steps_kind")
    with op.batch_alter_table("steps") as batch:
        batch.drop_constraint(name, type_="check")
        batch.create_check_constraint(name, STEPS)
    for trigger in triggers:
        op.execute(trigger)

"""Store each statement about whether a decision commits money, including its maximum amount and withdrawals."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0023"
down_revision = "0022"
branch_labels = None
depends_on = None

TABLE = "money_words"
SAME = "number = NEW.number OR (team = NEW.team AND id = NEW.id)"
"""Matches an existing row that SQLite's REPLACE would overwrite."""
JUDGED_ANEW = "NEW.money_class IS DISTINCT FROM OLD.money_class AND OLD.state <> 'open'"
WORDS = "decisions: what judges it stays"
SAID_BEFORE = (
    f"INSERT INTO {TABLE} (team, id, decision, seat, person, commits, words, at)"  # noqa: S608 - constants alone
    " SELECT team, decision, decision, seat, person, {yes}, words, at FROM steps WHERE kind = 'money' ORDER BY at"
)


def upgrade() -> None:
    """Create the table and copy existing `money` steps into it, using the decision's ID as the row's ID."""
    short = ("team", "id", "decision", "seat", "person")
    op.create_table(
        TABLE,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in short),
        sa.Column("commits", sa.Boolean(), nullable=False),
        sa.Column("amount_pence", NUMBER, nullable=True),
        sa.Column("words", sa.Text(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.ForeignKeyConstraint(
            ["team", "decision"], ["decisions.team", "decisions.id"], name=op.f(f"fk_{TABLE}_team_decision")
        ),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{TABLE}_team_id")),
        sa.CheckConstraint("amount_pence > 0", name=op.f(f"ck_{TABLE}_amount")),
    )
    op.create_index(f"ix_{TABLE}_team_decision", TABLE, ["team", "decision"])
    sqlite = op.get_bind().dialect.name == "sqlite"
    op.execute(SAID_BEFORE.format(yes="1" if sqlite else "true"))
    added_only.keep(TABLE, SAME)
    _allow_reclassifying(sqlite=sqlite)


def _allow_reclassifying(*, sqlite: bool) -> None:
    """Replace the trigger so that a decision's class can change repeatedly while the decision is open."""
    if sqlite:
        condition = JUDGED_ANEW.replace("IS DISTINCT FROM", "IS NOT")
        op.execute("DROP TRIGGER decisions_update_money")
        op.execute(
            f"CREATE TRIGGER decisions_update_money BEFORE UPDATE ON decisions WHEN {condition}"
            f" BEGIN SELECT RAISE(ABORT, '{WORDS}'); END"
        )
    else:
        op.execute("DROP TRIGGER decisions_update_money ON decisions")
        op.execute(
            f"CREATE TRIGGER decisions_update_money BEFORE UPDATE ON decisions FOR EACH ROW WHEN ({JUDGED_ANEW})"
            f" EXECUTE FUNCTION refuse('{WORDS}')"
        )

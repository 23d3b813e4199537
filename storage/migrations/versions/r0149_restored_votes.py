"""Let a vote that was only set aside count again. One that was replaced or disowned still stays ended."""

from alembic import op

revision = "0149"
down_revision = "0148"
branch_labels = None
depends_on = None

_IS_FINAL = (
    "OLD.ended NOT IN ('', 'recused', 'holder-recused', 'over-limit', 'absent', 'member-restored', 'corrected')"
    " AND NEW.ended <> OLD.ended"
)
_TRIGGERS = (
    ("ballots", "ballots_update_10", "a ballot that ended stays ended"),
    ("proxyvotes", "proxyvotes_update_5", "a vote by proxy that ended stays ended"),
    ("statements", "statements_update_4", "statements: what ended stays ended"),
)


def upgrade() -> None:
    for table, name, message in _TRIGGERS:
        create = f"CREATE TRIGGER {name} BEFORE UPDATE ON {table}"
        if op.get_bind().dialect.name == "sqlite":
            unless_erasing = "" if table == "ballots" else " WHERE NOT EXISTS (SELECT 1 FROM erasing)"
            op.execute(f"DROP TRIGGER {name}")
            op.execute(f"{create} WHEN {_IS_FINAL} BEGIN SELECT RAISE(ABORT, '{message}'){unless_erasing}; END")
        else:
            op.execute(f"DROP TRIGGER {name} ON {table}")
            op.execute(f"{create} FOR EACH ROW WHEN ({_IS_FINAL}) EXECUTE FUNCTION refuse('{message}')")

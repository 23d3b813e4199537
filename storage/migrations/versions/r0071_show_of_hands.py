"""Let a recorded vote come from a show of hands, which includes the recorder's own vote and votes by proxy."""

import sqlalchemy as sa
from alembic import op

revision = "0071"
down_revision = "0070"
branch_labels = None
depends_on = None

_CHECKS = {
    "ck_recorded_votes_received": "received IN ('phone', 'e-mail', 'letter', 'show-of-hands')",
    "ck_recorded_votes_another": "recorded_by <> person OR received = 'show-of-hands'",
}


def upgrade() -> None:
    connection = op.get_bind()
    triggers: list[str] = []
    if connection.dialect.name == "sqlite":  # It rebuilds the table to change a constraint, and drops the triggers.
        query = sa.text("SELECT sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = 'recorded_votes'")
        triggers += connection.execute(query).scalars()
    with op.batch_alter_table("recorded_votes") as votes:
        votes.add_column(sa.Column("proxy", sa.String(), nullable=True))
        # A vote by proxy is stored in proxy_votes, so `ballot` can now refer to either table.
        votes.drop_constraint(op.f("fk_recorded_votes_team_decision_ballot"), type_="foreignkey")
        for column, table in (("decision", "decisions"), ("proxy", "proxies")):
            votes.create_foreign_key(op.f(f"fk_recorded_votes_team_{column}"), table, ["team", column], ["team", "id"])
        for name, condition in _CHECKS.items():
            votes.drop_constraint(op.f(name), type_="check")
            votes.create_check_constraint(op.f(name), condition)
    for trigger in triggers:
        op.execute(trigger)
    freeze, refusal = "CREATE TRIGGER recorded_votes_proxy BEFORE UPDATE ON recorded_votes", "'that is frozen'"
    if connection.dialect.name == "sqlite":
        op.execute(f"{freeze} WHEN NEW.proxy IS NOT OLD.proxy BEGIN SELECT RAISE(ABORT, {refusal}); END")
    else:
        changed = "NEW.proxy IS DISTINCT FROM OLD.proxy"
        op.execute(f"{freeze} FOR EACH ROW WHEN ({changed}) EXECUTE FUNCTION refuse({refusal})")

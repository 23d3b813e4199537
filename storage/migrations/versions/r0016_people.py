"""Allow one vote per person, make rulings bar the person as well as the seat, and add `send-alternate`."""

import sqlalchemy as sa
from alembic import op

revision = "0016"
down_revision = "0015"
branch_labels = None
depends_on = None

RULINGS = "ruling IN ('take-part', 'speak', 'withdraw', 'send-alternate')"
_IS_OPEN = "EXISTS (SELECT 1 FROM decisions AS d WHERE d.team = {0}.team AND d.id = {0}.decision AND d.state = 'open')"
_HAS_OTHER_BALLOT = (
    "EXISTS (SELECT 1 FROM ballots AS other WHERE other.team = ballots.team AND other.decision = ballots.decision"
    " AND other.cast_by = ballots.cast_by AND other.live AND other.number {} ballots.number)"
)
_ONE_VOTE = "live AND NOT second"
_BY_AN_ALTERNATE = (
    "EXISTS (SELECT 1 FROM nominations AS n WHERE n.team = conflicts.team AND n.decision = conflicts.decision"
    " AND n.seat = conflicts.seat AND n.person = conflicts.declared_by)"
    " AND NOT EXISTS (SELECT 1 FROM electors AS e WHERE e.team = conflicts.team AND e.decision = conflicts.decision"
    " AND e.seat = conflicts.seat AND e.person = conflicts.declared_by)"
)


def upgrade() -> None:
    """Keep the results of ended decisions. On open decisions, keep only each person's latest vote live."""
    _upgrade_ballots()
    _upgrade_conflicts()


def _upgrade_ballots() -> None:
    op.add_column("ballots", sa.Column("second", sa.Boolean(), nullable=False, server_default=sa.false()))
    later, earlier, is_open = (
        _HAS_OTHER_BALLOT.format(">"),
        _HAS_OTHER_BALLOT.format("<"),
        _IS_OPEN.format("ballots"),
    )
    op.execute(f"UPDATE ballots SET live = false, ended = 'superseded' WHERE live AND {is_open} AND {later}")  # noqa: S608 - from the constants above
    op.execute(f"UPDATE ballots SET second = true WHERE live AND {earlier}")  # noqa: S608 - from the constants above
    single, names = sa.text(_ONE_VOTE), ["team", "decision", "cast_by"]
    op.create_index("uq_ballots_person", "ballots", names, unique=True, sqlite_where=single, postgresql_where=single)
    if op.get_bind().dialect.name == "sqlite":
        same = "team = NEW.team AND decision = NEW.decision AND cast_by = NEW.cast_by"
        op.execute(
            "CREATE TRIGGER ballots_insert_person BEFORE INSERT ON ballots"  # noqa: S608 - from the constants above
            f" WHEN NEW.live AND EXISTS (SELECT 1 FROM ballots WHERE {same} AND {_ONE_VOTE})"
            " BEGIN SELECT RAISE(ABORT, 'UNIQUE: ballots are only added to'); END"
        )


def _upgrade_conflicts() -> None:
    for name in ("bars_seat", "bars_person"):
        op.add_column("conflicts", sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.true()))
    op.execute(f"UPDATE conflicts SET bars_seat = false WHERE {_BY_AN_ALTERNATE}")  # noqa: S608 - from the constants above
    op.execute(f"UPDATE conflicts SET bars_person = false WHERE NOT {_IS_OPEN.format('conflicts')}")  # noqa: S608 - from the constants above
    op.execute(f"UPDATE conflicts SET bars_seat = false WHERE ruling IS NULL AND NOT {_IS_OPEN.format('conflicts')}")  # noqa: S608 - from the constants above
    for table in ("conflicts", "item_conflicts"):
        op.add_column(table, sa.Column("asked", sa.String(), nullable=True))
        _allow_new_ruling(table)


def _allow_new_ruling(table: str) -> None:
    """Allow the new ruling in a table. SQLite rebuilds the table for this, so its triggers are recreated."""
    triggers: list[str] = []
    if op.get_bind().dialect.name == "sqlite":
        query = sa.text("SELECT sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = :name")
        triggers += op.get_bind().execute(query.bindparams(name=table)).scalars()
    name = op.f(f"ck_{table}_ruling")
    with op.batch_alter_table(table) as batch:
        batch.drop_constraint(name, type_="check")
        batch.create_check_constraint(name, RULINGS)
    for trigger in triggers:
        op.execute(trigger)

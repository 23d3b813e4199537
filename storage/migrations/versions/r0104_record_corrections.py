"""Let a meeting's record be corrected until its minutes are approved."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0104"
down_revision = "0103"
branch_labels = None
depends_on = None

_COLUMNS = {
    "decisions": ("correction",),
    "presences": ("correction",),
    "signatures": ("voided_by",),
    "ratifications": ("voided_by",),
    "denials": ("settled_by",),
    "recorded_votes": ("claim", "overruled_by"),
    "sittings": ("taken_order",),
}
_IS_CORRECTING = (
    "EXISTS (SELECT 1 FROM tableddecisions AS motion JOIN recordcorrections AS correction"
    " ON correction.team = motion.team AND correction.meeting = motion.meeting"
    " WHERE motion.team = NEW.team AND motion.decision = NEW.{} AND correction.state = 'applying')"
)
_FROZEN_MOTION = ("decisions_update_9", "decisions_update_11")
_CLOSED_VOTE = ("ballots_insert_12", "proxyvotes_insert_6")


def upgrade() -> None:
    _create_table()
    for table, columns in _COLUMNS.items():
        for name in columns:
            op.add_column(table, sa.Column(name, sa.String(), nullable=True))
    op.add_column("decisions", sa.Column("hold", sa.String(20), nullable=True))
    op.add_column("decisions", sa.Column("agreed", sa.Boolean(), nullable=True))
    op.add_column("sittings", sa.Column("reopened_at", MOMENT, nullable=True))
    if op.get_bind().dialect.name == "sqlite":
        _change_sqlite_triggers()
    else:
        _change_postgres_triggers()


def _create_table() -> None:
    op.create_table(
        "recordcorrections",
        sa.Column("number", sa.BigInteger().with_variant(sa.Integer(), "sqlite"), autoincrement=True, nullable=False),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body", "meeting", "author")),
        sa.Column("change", sa.Text(), nullable=False),
        sa.Column("state", sa.String(20), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("preview", sa.Text(), nullable=True),
        sa.Column("agreed_by", sa.String(), nullable=False),
        sa.Column("settled_by", sa.String(), nullable=True),
        sa.Column("settled_at", MOMENT, nullable=True),
        sa.CheckConstraint(
            "state IN ('draft', 'waiting', 'applying', 'applied', 'refused', 'withdrawn')",
            name=op.f("ck_recordcorrections_state"),
        ),
        *(
            sa.ForeignKeyConstraint(
                ["team", column], [f"{table}.team", f"{table}.id"], name=op.f(f"fk_recordcorrections_team_{column}")
            )
            for column, table in (("body", "bodies"), ("meeting", "meetings"))
        ),
        sa.PrimaryKeyConstraint("number", name=op.f("pk_recordcorrections")),
        sa.UniqueConstraint("team", "id", name=op.f("uq_recordcorrections_team_id")),
    )
    op.create_index(op.f("ix_recordcorrections_team_meeting"), "recordcorrections", ["team", "meeting"])


def _change_sqlite_triggers() -> None:
    """Each trigger's only statement raises the error, so the exception is one more condition on that."""
    query = sa.text("SELECT sql FROM sqlite_master WHERE type = 'trigger' AND name = :name")
    for names, column in ((_FROZEN_MOTION, "id"), (_CLOSED_VOTE, "decision")):
        for name in names:
            head = op.get_bind().execute(query, {"name": name}).scalar_one().removesuffix("; END")
            joiner = "AND" if head.endswith("erasing)") else "WHERE"
            op.execute(f"DROP TRIGGER {name}")
            op.execute(f"{head} {joiner} NOT {_IS_CORRECTING.format(column)}; END")


def _change_postgres_triggers() -> None:
    refusal = "RAISE EXCEPTION '%', TG_ARGV[0] USING ERRCODE = 'check_violation'"
    op.execute(
        "CREATE FUNCTION refuse_unless_correcting() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"  # noqa: S608 - constants
        f" IF EXISTS (SELECT 1 FROM erasing) OR {_IS_CORRECTING.format('id')} THEN RETURN NEW; END IF;"
        f" {refusal}; END $$"
    )
    op.execute(
        "CREATE OR REPLACE FUNCTION takes_ballots() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
        " PERFORM 1 FROM decisions WHERE team = NEW.team AND id = NEW.decision AND state = 'open'"
        " AND (closes_at IS NULL OR closes_at > NEW.cast_at) FOR SHARE;"
        f" IF FOUND THEN RETURN NEW; END IF; IF {_IS_CORRECTING.format('decision')} THEN RETURN NEW; END IF;"
        f" {refusal}; END $$"
    )
    query = sa.text(
        "SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgname = :name AND tgrelid = 'decisions'::regclass"
    )
    for name in _FROZEN_MOTION:
        definition = op.get_bind().execute(query, {"name": name}).scalar_one()
        op.execute(f"DROP TRIGGER {name} ON decisions")
        op.get_bind().exec_driver_sql(definition.replace(" refuse(", " refuse_unless_correcting("))

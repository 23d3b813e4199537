"""Add meetings' changes of date, guests' channel access, nil returns, shared views and copies of minutes."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER, WORD

revision = "0011"
down_revision = "0010"
branch_labels = None
depends_on = None

APPEND_ONLY = ("movings", "invitationchanges", "nilreturns", "viewsshared", "minutescopies")
SAME = "number = NEW.number OR (team = NEW.team AND id = NEW.id)"
"""Matches an existing row that SQLite's REPLACE would overwrite."""
PRESENCES = "state IN ('present', 'acting', 'attending', 'apologies', 'expected', 'left')"
KINDS = "kind IN ('declarations', 'minutes', 'ratification', 'noting', 'matter')"


def upgrade() -> None:
    _create_numbered_table(
        "movings", *_time_columns("was", "held"), *_string_columns("moved_by"), *_text_columns("reason")
    )
    _create_numbered_table(
        "invitationchanges",
        *_string_columns("invitation"),
        sa.Column("state", WORD, nullable=False),
        *_string_columns("person"),
        sa.ForeignKeyConstraint(
            ["team", "invitation"],
            ["invitations.team", "invitations.id"],
            name=op.f("fk_invitationchanges_team_invitation"),
        ),
        _check("invitationchanges", "state", "state IN ('taken-back', 'renewed')"),
    )
    _create_passes()
    _create_numbered_table("nilreturns", *_string_columns("seat", "person"))
    _create_numbered_table("viewsshared", *_string_columns("item", "seat", "person"), *_text_columns("words"))
    way = sa.Column("way", WORD, nullable=False)
    ways = _check("minutescopies", "way", "way IN ('email', 'post', 'hand')")
    _create_numbered_table("minutescopies", *_text_columns("recipient"), way, *_string_columns("copied_by"), ways)
    for name in ("minutes_sent_at", "released_at"):
        op.add_column("sittings", sa.Column(name, MOMENT, nullable=True))
    op.add_column("invitations", sa.Column("access", sa.Boolean(), nullable=True))
    _replace_check("agendaitems", "kind", KINDS)
    _replace_check("presences", "state", PRESENCES)
    for table in APPEND_ONLY:
        added_only.keep(table, SAME)
    if op.get_bind().dialect.name == "sqlite":
        added_only.keep("presences", SAME)  # the table was rebuilt above, which dropped its triggers


def _text_columns(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, sa.Text(), nullable=False) for name in names]


def _string_columns(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, sa.String(), nullable=False) for name in names]


def _time_columns(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, MOMENT, nullable=False) for name in names]


def _reference_meeting(table: str) -> sa.ForeignKeyConstraint:
    name = op.f(f"fk_{table}_team_meeting")
    return sa.ForeignKeyConstraint(["team", "meeting"], ["meetings.team", "meetings.id"], name=name)


def _check(table: str, name: str, condition: str) -> sa.CheckConstraint:
    return sa.CheckConstraint(condition, name=op.f(f"ck_{table}_{name}"))


def _create_numbered_table(table: str, *columns: sa.schema.SchemaItem) -> None:
    """Create a table of a meeting's records, with rows numbered in order of insertion."""
    op.create_table(
        table,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *_string_columns("team", "id", "meeting"),
        *columns,
        *_time_columns("at"),
        _reference_meeting(table),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{table}_team_id")),
    )
    op.create_index(f"ix_{table}_team_meeting", table, ["team", "meeting"])


def _create_passes() -> None:
    states = ("asked", "entering", "inside", "there-before", "barred", "outside", "stuck")
    op.create_table(
        "passes",
        *[sa.Column(name, sa.String(), primary_key=True) for name in ("team", "id")],
        *_string_columns("body", "meeting", "person", "channel"),
        sa.Column("wanted", sa.Boolean(), nullable=False),
        sa.Column("state", WORD, nullable=False),
        *_string_columns("why"),
        sa.Column("turn", sa.Integer(), nullable=False),
        *_time_columns("changed_at"),
        _reference_meeting("passes"),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_passes_team_body")),
        sa.UniqueConstraint("team", "meeting", "person", name=op.f("uq_passes_team_meeting_person")),
        _check("passes", "state", f"state IN ({', '.join(map(repr, states))})"),
    )
    op.create_index("ix_passes_team_body_wanted", "passes", ["team", "body", "wanted"])


def _replace_check(table: str, name: str, condition: str) -> None:
    """Replace a check constraint to allow another value. SQLite has to rebuild the table for this."""
    check = op.f(f"ck_{table}_{name}")
    with op.batch_alter_table(table) as batch:
        batch.drop_constraint(check, type_="check")
        batch.create_check_constraint(check, condition)

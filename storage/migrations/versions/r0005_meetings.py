"""Add meetings' agendas, attendance, minutes and actions."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER, WORD

revision = "0005"
down_revision = "0004"
branch_labels = None
depends_on = None

APPEND_ONLY = {
    "agreements": "number = NEW.number OR (team = NEW.team AND id = NEW.id)",
    "presences": "number = NEW.number OR (team = NEW.team AND id = NEW.id)",
    "tableddecisions": "team = NEW.team AND decision = NEW.decision",
    "corrections": "number = NEW.number OR (team = NEW.team AND id = NEW.id)",
}
"""Maps each append-only table to the condition that matches a row which SQLite's REPLACE would overwrite."""


def upgrade() -> None:
    _create_sittings()
    _create_items()
    _create_agreements()
    _create_presences()
    _create_tabled()
    _create_actions()
    _create_corrections()
    for table, same in APPEND_ONLY.items():
        added_only.keep(table, same)


def _text_columns(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, sa.Text(), nullable=False) for name in names]


def _string_columns(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, sa.String(), nullable=False) for name in names]


def _reference_meeting(table: str) -> sa.ForeignKeyConstraint:
    name = op.f(f"fk_{table}_team_meeting")
    return sa.ForeignKeyConstraint(["team", "meeting"], ["meetings.team", "meetings.id"], name=name)


def _reference_body(table: str) -> sa.ForeignKeyConstraint:
    return sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f(f"fk_{table}_team_body"))


def _check(table: str, name: str, condition: str) -> sa.CheckConstraint:
    return sa.CheckConstraint(condition, name=op.f(f"ck_{table}_{name}"))


def _create_sittings() -> None:
    op.create_table(
        "sittings",
        *[sa.Column(name, sa.String(), primary_key=True) for name in ("team", "meeting")],
        *_string_columns("body", "called_by"),
        sa.Column("called_at", MOMENT, nullable=False),
        *_text_columns("matters", "place"),
        sa.Column("state", WORD, nullable=False),
        sa.Column("began_at", MOMENT, nullable=True),
        sa.Column("closed_at", MOMENT, nullable=True),
        *_string_columns("presiding", "item"),
        sa.Column("agenda_agreed_at", MOMENT, nullable=True),
        sa.Column("financial_log", sa.Text(), nullable=True),
        sa.Column("minutes", WORD, nullable=False),
        sa.Column("minutes_approved_at", MOMENT, nullable=True),
        *_text_columns("reason"),
        _reference_meeting("sittings"),
        _reference_body("sittings"),
        _check("sittings", "state", "state IN ('called', 'sitting', 'closed', 'stood-down')"),
        _check("sittings", "closed", "(state = 'closed') = (closed_at IS NOT NULL)"),
        _check("sittings", "minutes", "minutes IN ('none', 'draft', 'approved')"),
        _check("sittings", "approved", "(minutes = 'approved') = (minutes_approved_at IS NOT NULL)"),
    )
    op.create_index("ix_sittings_team_body_state", "sittings", ["team", "body", "state"])


def _create_items() -> None:
    op.create_table(
        "agendaitems",
        *[sa.Column(name, sa.String(), primary_key=True) for name in ("team", "id")],
        *_string_columns("body", "meeting"),
        sa.Column("place", sa.Integer(), nullable=False),
        sa.Column("kind", WORD, nullable=False),
        *_text_columns("title", "words", "papers"),
        *_string_columns("proposed_by"),
        sa.Column("proposed_at", MOMENT, nullable=False),
        sa.Column("late", sa.Boolean(), nullable=False),
        sa.Column("state", WORD, nullable=False),
        *_string_columns("decision"),
        *_text_columns("note"),
        sa.Column("settled_at", MOMENT, nullable=True),
        _reference_meeting("agendaitems"),
        _reference_body("agendaitems"),
        _check("agendaitems", "kind", "kind IN ('declarations', 'minutes', 'ratification', 'matter')"),
        _check(
            "agendaitems", "state", "state IN ('proposed', 'accepted', 'not-taken', 'done', 'deferred', 'referred')"
        ),
    )
    op.create_index("ix_agendaitems_team_meeting_place", "agendaitems", ["team", "meeting", "place"])


def _create_numbered_table(table: str, *columns: sa.Column[str] | sa.CheckConstraint) -> None:
    """Create a table of a meeting's records, with rows numbered in order of insertion."""
    op.create_table(
        table,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *_string_columns("team", "id", "meeting"),
        *columns,
        sa.Column("at", MOMENT, nullable=False),
        _reference_meeting(table),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{table}_team_id")),
    )
    op.create_index(f"ix_{table}_team_meeting", table, ["team", "meeting"])


def _create_agreements() -> None:
    about = _check("agreements", "about", "about IN ('agenda', 'stand-down')")
    _create_numbered_table(
        "agreements", sa.Column("about", WORD, nullable=False), *_string_columns("seat", "person"), about
    )


def _create_presences() -> None:
    states = _check("presences", "state", "state IN ('present', 'acting', 'attending', 'apologies', 'left')")
    state = sa.Column("state", WORD, nullable=False)
    _create_numbered_table(
        "presences", *_string_columns("seat", "person"), state, *_string_columns("recorded_by"), states
    )


def _create_tabled() -> None:
    op.create_table(
        "tableddecisions",
        *[sa.Column(name, sa.String(), primary_key=True) for name in ("team", "decision")],
        *_string_columns("meeting", "item"),
        sa.Column("agreed", sa.Boolean(), nullable=False),
        *_string_columns("presiding"),
        _reference_meeting("tableddecisions"),
        sa.ForeignKeyConstraint(
            ["team", "decision"], ["decisions.team", "decisions.id"], name=op.f("fk_tableddecisions_team_decision")
        ),
        sa.ForeignKeyConstraint(
            ["team", "item"], ["agendaitems.team", "agendaitems.id"], name=op.f("fk_tableddecisions_team_item")
        ),
    )
    op.create_index("ix_tableddecisions_team_meeting", "tableddecisions", ["team", "meeting"])


def _create_actions() -> None:
    op.create_table(
        "actionpoints",
        *[sa.Column(name, sa.String(), primary_key=True) for name in ("team", "id")],
        *_string_columns("body", "meeting", "item"),
        *_text_columns("words"),
        *_string_columns("owner", "due", "entered_by"),
        sa.Column("entered_at", MOMENT, nullable=False),
        sa.Column("done_at", MOMENT, nullable=True),
        _reference_meeting("actionpoints"),
        _reference_body("actionpoints"),
    )
    op.create_index("ix_actionpoints_team_body", "actionpoints", ["team", "body"])
    op.create_index("ix_actionpoints_team_owner", "actionpoints", ["team", "owner"])


def _create_corrections() -> None:
    _create_numbered_table("corrections", *_string_columns("person"), *_text_columns("words"))

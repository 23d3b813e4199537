"""Add members' joint requests (petitions) and their backers."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0059"
down_revision = "0056"
branch_labels = None
depends_on = None


def upgrade() -> None:
    _create_petitions()
    _create_backings()


def _create_petitions() -> None:
    op.create_table(
        "petitions",
        *_string_columns("team", "id", "body", "wants"),
        sa.Column("title", sa.Text(), nullable=False),
        *_string_columns("asked_by"),
        sa.Column("asked_at", MOMENT, nullable=False),
        sa.Column("decision", sa.String(), nullable=True),
        sa.Column("form", sa.Text(), nullable=True),
        *(sa.Column(name, MOMENT, nullable=True) for name in ("enough_at", "answered_at")),
        *_string_columns("became"),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_petitions")),
        _reference_table("petitions", "bodies", "body"),
        _reference_table("petitions", "decisions", "decision"),
        sa.CheckConstraint("wants IN ('meeting', 'vote', 'stop')", name=op.f("ck_petitions_wants")),
    )
    op.create_index(op.f("ix_petitions_team_decision"), "petitions", ["team", "decision"])
    only = sa.text("answered_at IS NULL")
    op.create_index("ix_petitions_open", "petitions", ["team", "body"], sqlite_where=only, postgresql_where=only)


def _create_backings() -> None:
    op.create_table(
        "backings",
        *_string_columns("team", "id", "body", "petition", "seat", "person"),
        sa.Column("at", MOMENT, nullable=False),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_backings")),
        _reference_table("backings", "bodies", "body"),
        _reference_table("backings", "petitions", "petition"),
    )
    op.create_index("ix_backings_once", "backings", ["team", "petition", "seat"], unique=True)


def _string_columns(*names: str) -> tuple[sa.Column[str], ...]:
    return tuple(sa.Column(name, sa.String(), nullable=False) for name in names)


def _reference_table(table: str, owner: str, name: str) -> sa.ForeignKeyConstraint:
    return sa.ForeignKeyConstraint(
        ["team", name], [f"{owner}.team", f"{owner}.id"], name=op.f(f"fk_{table}_team_{name}")
    )

"""Add risks, matters for attention and sub-groups."""

from typing import Any

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0035"
down_revision = "0034"
branch_labels = None
depends_on = None


def upgrade() -> None:
    _create_table(
        "marks",
        *_build_columns(("item", "calls", "person", "marked_by"), ("title", "whom", "note"), "closed"),
        sa.CheckConstraint("calls IN ('risk', 'attention')", name=op.f("ck_marks_calls")),
        sa.CheckConstraint("(closed_at IS NULL) = (closed_by IS NULL)", name=op.f("ck_marks_closed")),
    )
    _create_table(
        "subgroups",
        *_build_columns(("ends_on", "set_up_by"), ("name", "purpose", "members"), "ended"),
        sa.CheckConstraint("(ended_at IS NULL) = (ended_by IS NULL)", name=op.f("ck_subgroups_ended")),
    )


def _build_columns(short: tuple[str, ...], long: tuple[str, ...], prefix: str) -> tuple[sa.Column[Any], ...]:
    return (
        *(sa.Column(name, sa.String(), nullable=False) for name in short),
        *(sa.Column(name, sa.Text(), nullable=False) for name in long),
        sa.Column("at", MOMENT, nullable=False),
        sa.Column(f"{prefix}_by", sa.String(), nullable=True),
        sa.Column(f"{prefix}_at", MOMENT, nullable=True),
    )


def _create_table(name: str, *parts: sa.Column[Any] | sa.CheckConstraint) -> None:
    op.create_table(
        name,
        *(sa.Column(column, sa.String(), nullable=False) for column in ("team", "id", "body")),
        *parts,
        sa.PrimaryKeyConstraint("team", "id", name=op.f(f"pk_{name}")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f(f"fk_{name}_team_body")),
    )
    op.create_index(f"ix_{name}_team_body", name, ["team", "body"])

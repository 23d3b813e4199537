"""Let a body name its parent, and send reports, plans and minutes to it."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0027"
down_revision = "0026"
branch_labels = None
depends_on = None

SAME = "number = NEW.number OR (team = NEW.team AND id = NEW.id)"
"""Matches an existing row that SQLite's REPLACE would overwrite."""


def upgrade() -> None:
    """Create the tables with no backfill, so existing bodies keep the parent that their terms name."""
    _create_parents()
    _create_sent_ups()
    op.add_column("drafts", sa.Column("above", sa.Text(), nullable=False, server_default="{}"))


def _create_parents() -> None:
    op.create_table(
        "parents",
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body", "parent")),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("name", "email")),
        sa.Column("named_by", sa.String(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_parents_team_body")),
        sa.UniqueConstraint("team", "id", name=op.f("uq_parents_team_id")),
        sa.CheckConstraint("parent <> '' OR name <> ''", name=op.f("ck_parents_named")),
    )
    op.create_index("ix_parents_team_body", "parents", ["team", "body"])
    added_only.keep("parents", SAME)


def _create_sent_ups() -> None:
    short, long = ("team", "id", "body", "parent"), ("title", "words")
    op.create_table(
        "sentups",
        *(sa.Column(name, sa.String(), nullable=False) for name in short),
        *(sa.Column(name, sa.Text(), nullable=False) for name in long),
        sa.Column("asks", sa.String(), nullable=False),
        sa.Column("duty", sa.Text(), nullable=False),
        sa.Column("sent_by", sa.String(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.Column("item", sa.String(), nullable=False),
        sa.Column("became", sa.String(), nullable=True),
        sa.Column("became_at", MOMENT, nullable=True),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_sentups")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_sentups_team_body")),
        sa.CheckConstraint("asks IN ('approve', 'note', 'nothing', 'review')", name=op.f("ck_sentups_asks")),
        sa.CheckConstraint(
            "became IN ('approved', 'not-approved', 'noted', 'discussed', 'reviewed')", name=op.f("ck_sentups_became")
        ),
        sa.CheckConstraint("(became IS NULL) = (became_at IS NULL)", name=op.f("ck_sentups_settled")),
    )
    op.create_index("ix_sentups_team_body", "sentups", ["team", "body"])
    op.create_index("ix_sentups_team_parent", "sentups", ["team", "parent"])

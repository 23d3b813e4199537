"""Add audit log checkpoints with verification codes, and allow free text to be erased from any table."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.added_only import keep, let_erase
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0044"
down_revision = "0043"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Create the tables empty. A log gets its first checkpoint with later activity."""
    op.create_table(
        "checkpoints",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "body")),
        sa.Column("size", NUMBER, nullable=False),
        sa.Column("root", sa.String(), nullable=False),
        sa.Column("peaks", sa.Text(), nullable=False),
        sa.Column("words", sa.String(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.Column("closes", sa.String(), nullable=True),
        sa.PrimaryKeyConstraint("team", "body", "size", name=op.f("pk_checkpoints")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_checkpoints_team_body")),
        sa.ForeignKeyConstraint(
            ["team", "closes"], ["decisions.team", "decisions.id"], name=op.f("fk_checkpoints_team_closes")
        ),
        sa.CheckConstraint("size >= 1", name=op.f("ck_checkpoints_size")),
    )
    op.create_index(op.f("ix_checkpoints_team_closes"), "checkpoints", ["team", "closes"])
    keep("checkpoints", "team = NEW.team AND body = NEW.body AND size = NEW.size")
    op.create_table(
        "witnesses",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "body")),
        sa.Column("size", NUMBER, nullable=False),
        sa.Column("person", sa.String(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.PrimaryKeyConstraint("team", "body", "size", "person", name=op.f("pk_witnesses")),
        sa.ForeignKeyConstraint(
            ["team", "body", "size"],
            ["checkpoints.team", "checkpoints.body", "checkpoints.size"],
            name=op.f("fk_witnesses_team_body_size"),
        ),
    )
    keep("witnesses", "team = NEW.team AND body = NEW.body AND size = NEW.size AND person = NEW.person")
    op.create_table(
        "erasing",
        sa.Column("team", sa.String(), nullable=False),
        sa.PrimaryKeyConstraint("team", name=op.f("pk_erasing")),
    )
    let_erase()

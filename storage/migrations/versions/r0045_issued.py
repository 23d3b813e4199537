"""Record every file that is issued."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.added_only import keep
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0045"
down_revision = "0044"
branch_labels = None
depends_on = None

NAMED = ("team", "id", "body", "document", "about", "language", "tree", "form", "sha256", "person")


def upgrade() -> None:
    op.create_table(
        "issued",
        *(sa.Column(name, sa.String(), nullable=False) for name in NAMED),
        sa.Column("version", NUMBER, nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_issued")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_issued_team_body")),
    )
    op.create_index("ix_issued_document", "issued", ["team", "body", "document", "about"])
    keep("issued")

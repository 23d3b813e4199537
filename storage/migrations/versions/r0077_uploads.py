"""Add papers that are uploaded for agenda items."""

import sqlalchemy as sa
from alembic import op

from storage.columns import Instant

revision = "0077"
down_revision = "0076"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "uploads",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body", "meeting", "item")),
        sa.Column("title", sa.Text(), nullable=False),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("mark", "ending")),
        *(sa.Column(name, sa.Integer(), nullable=False) for name in ("size", "pages")),
        sa.Column("added_at", Instant(), nullable=False),
        sa.PrimaryKeyConstraint("team", "id", name="pk_uploads"),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name="fk_uploads_team_body"),
    )
    op.create_index("ix_uploads_team_body", "uploads", ["team", "body"])
    op.create_table(
        "uploadfiles",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id")),
        sa.Column("data", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("team", "id", name="pk_uploadfiles"),
    )
    op.add_column("agendaitems", sa.Column("uploads", sa.String(), nullable=False, server_default=sa.text("''")))

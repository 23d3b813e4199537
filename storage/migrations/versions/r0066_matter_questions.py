"""Keep the questions about whether a new proposal or agenda item is the same business as an earlier one."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0066"
down_revision = "0065"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "matterquestions",
        *(
            sa.Column(name, sa.String(), nullable=False)
            for name in ("team", "id", "body", "earlier", "later", "typed_by")
        ),
        sa.Column("typed_at", MOMENT, nullable=False),
        sa.Column("denied", sa.Boolean(), nullable=False),
        sa.Column("conflicted", sa.Boolean(), nullable=False),
        sa.Column("asked", sa.String(), nullable=False),
        sa.Column("form", sa.Text(), nullable=True),
        sa.Column("same", sa.Boolean(), nullable=True),
        sa.Column("answered_by", sa.String(), nullable=True),
        sa.Column("answered_at", MOMENT, nullable=True),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_matterquestions")),
        sa.ForeignKeyConstraint(
            ["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_matterquestions_team_body")
        ),
    )
    op.create_index("ix_matterquestions_team_body_later", "matterquestions", ["team", "body", "later"])

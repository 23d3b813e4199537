"""Keep the interview and the cases that a version of a body's terms came from."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.added_only import keep
from storage.migrations.first.columns import NUMBER

revision = "0083"
down_revision = "0082"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "interviews",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "body")),
        sa.Column("version", NUMBER, nullable=False),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("interview", "cases")),
        sa.PrimaryKeyConstraint("team", "body", "version", name=op.f("pk_interviews")),
        sa.ForeignKeyConstraint(
            ["team", "body", "version"],
            ["versions.team", "versions.body", "versions.version"],
            name=op.f("fk_interviews_team_body_version"),
        ),
    )
    keep("interviews", "team = NEW.team AND body = NEW.body AND version = NEW.version")

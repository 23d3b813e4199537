"""Add practice votes and translations of proposals."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.added_only import keep
from storage.migrations.first.columns import MOMENT

revision = "0042"
down_revision = "0041"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "practices",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body", "begun_by")),
        sa.Column("ends_at", MOMENT, nullable=False),
        sa.Column("answers", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_practices")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_practices_team_body")),
        sa.UniqueConstraint("team", "body", name=op.f("uq_practices_team_body")),
    )
    op.create_table(
        "translations",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "source", "language")),
        sa.Column("words", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("team", "id", name=op.f("pk_translations")),
    )
    keep("translations")
    op.add_column("decisions", sa.Column("translated", sa.Text(), nullable=True))

"""Store what was entered about each absence's cover. An earlier absence has no such row, so it calls no deputy."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0145"
down_revision = "0144"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "coverchoices",
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body", "member", "subject")),
        sa.Column("answer", sa.String(20), nullable=False),
        sa.Column("deputy", sa.String(), nullable=True),
        sa.Column("authority", sa.Boolean(), nullable=True),
        sa.Column("said_by", sa.String(), nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.UniqueConstraint("team", "id", name=op.f("uq_coverchoices_team_id")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_coverchoices_team_body")),
    )
    op.create_index("ix_coverchoices_team_subject", "coverchoices", ["team", "subject"])
    for name in ("called_for", "item", "exceptions"):
        op.add_column("mandates", sa.Column(name, sa.String(), nullable=True))
    op.add_column("mandates", sa.Column("takes_over", sa.Boolean(), nullable=True))

"""Add OAuth installations for multiple workspaces, with encrypted tokens."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0051"
down_revision = "0050"
branch_labels = None
depends_on = None

TEXTS = ("name", "sealed", "scopes")
NAMED = ("team", "organisation", "bot", "installed_by")
ENDS = ("expires_at", "renewed_until", "ended_at")


def upgrade() -> None:
    op.create_table(
        "installations",
        *(sa.Column(name, sa.String(), nullable=False) for name in NAMED),
        *(sa.Column(name, sa.Text(), nullable=False) for name in TEXTS),
        sa.Column("installed_at", MOMENT, nullable=False),
        *(sa.Column(name, MOMENT, nullable=True) for name in ENDS),
        sa.PrimaryKeyConstraint("team", name=op.f("pk_installations")),
    )
    op.create_index(op.f("ix_installations_organisation"), "installations", ["organisation"])
    op.create_table(
        "installstates",
        sa.Column("state", sa.String(), nullable=False),
        sa.Column("until", MOMENT, nullable=False),
        sa.PrimaryKeyConstraint("state", name=op.f("pk_installstates")),
    )

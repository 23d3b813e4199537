"""List the committees that an earlier release set up, so that their officers can be asked once to check them."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0157"
down_revision = "0156"
branch_labels = None
depends_on = None

TABLE = "uncheckedbodies"


def upgrade() -> None:
    unchecked = op.create_table(
        TABLE,
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "body")),
        sa.PrimaryKeyConstraint("team", "body", name=op.f(f"pk_{TABLE}")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f(f"fk_{TABLE}_team_body")),
    )
    bodies = sa.table("bodies", sa.column("team"), sa.column("id"))
    op.execute(unchecked.insert().from_select(["team", "body"], sa.select(bodies.c.team, bodies.c.id)))

"""Store people's former names, so that past announcements keep the name that was used at the time."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0032"
down_revision = "0031"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Create the table empty, because earlier changes of name are unknown."""
    op.create_table(
        "formernames",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "person")),
        sa.Column("until", MOMENT, nullable=False),
        sa.Column("name", sa.String(), nullable=False),
        sa.PrimaryKeyConstraint("team", "person", "until", name=op.f("pk_formernames")),
    )

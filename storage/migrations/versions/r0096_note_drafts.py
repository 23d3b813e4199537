"""Keep the notes that someone is typing in "Run meeting", until they are saved."""

import sqlalchemy as sa
from alembic import op

revision = "0096"
down_revision = "0095"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "notedrafts",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "person", "meeting", "item", "stamp")),
        *(sa.Column(name, sa.Text(), nullable=False) for name in ("shown", "typed")),
        sa.PrimaryKeyConstraint("team", "person", "meeting", "item", name=op.f("pk_notedrafts")),
    )
